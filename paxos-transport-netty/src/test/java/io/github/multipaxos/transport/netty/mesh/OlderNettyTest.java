package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/** Runs with the oldest Netty that is supported; the pom replaces the jars. */
@EnabledIfSystemProperty(named = "netty.expected", matches = ".+")
class OlderNettyTest {

  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;

  @Test
  void runsAnEventLoop() throws Exception {
    EventLoops loops = EventLoops.open("older", Duration.ofMillis(1), error -> {});
    try {
      assertThat(placeOf(EventLoop.class).toString())
          .contains(System.getProperty("netty.expected"));
      assertThat(loops.loop().submit(() -> Thread.currentThread().getName()).get())
          .isEqualTo("older");
    } finally {
      loops.close();
    }
  }

  @Test
  void hasEveryClassAndMemberThatTheTransportUses() throws Exception {
    Set<String> found = new TreeSet<>();
    Set<String> missing = new TreeSet<>();
    List<Path> classes;
    try (Stream<Path> files = Files.walk(placeOf(NettyTransport.class))) {
      classes =
          files
              .filter(file -> file.toString().endsWith(".class"))
              .filter(file -> !file.endsWith("LoopFactory$Netty42.class"))
              .toList();
    }

    for (Path file : classes) {
      link(file, found, missing);
    }

    assertThat(missing).isEmpty();
    assertThat(found).anyMatch(member -> member.contains("NioEventLoopGroup.<init>"));
  }

  /** Looks up what the constant pool of a class file names in Netty. */
  private static void link(Path file, Set<String> found, Set<String> missing) throws IOException {
    ClassReader pool = new ClassReader(Files.readAllBytes(file));
    char[] buffer = new char[pool.getMaxStringLength()];
    for (int item = 1; item < pool.getItemCount(); item++) {
      int at = pool.getItem(item);
      int tag = at == 0 ? 0 : pool.readByte(at - 1);
      if (tag == CLASS && pool.readUTF8(at, buffer).startsWith("io/netty/")) {
        String name = pool.readUTF8(at, buffer);
        (members(name).findAny().isPresent() ? found : missing).add(name);
      } else if (tag == FIELD || tag == METHOD || tag == INTERFACE_METHOD) {
        String owner = pool.readClass(at, buffer);
        int nameAndType = pool.getItem(pool.readUnsignedShort(at + 2));
        String member = pool.readUTF8(nameAndType, buffer) + pool.readUTF8(nameAndType + 2, buffer);
        if (owner.startsWith("io/netty/")) {
          (members(owner).anyMatch(member::equals) ? found : missing).add(owner + "." + member);
        }
      }
    }
  }

  /** Returns the name and descriptor of each member of a class; nothing if it is absent. */
  private static Stream<String> members(String name) {
    try {
      Class<?> type =
          Class.forName(name.replace('/', '.'), false, EventLoop.class.getClassLoader());
      return Stream.concat(
          Arrays.stream(type.getDeclaredConstructors())
              .map(it -> "<init>" + Type.getConstructorDescriptor(it)),
          Stream.of(type, Object.class).flatMap(OlderNettyTest::inherited));
    } catch (ClassNotFoundException e) {
      return Stream.empty();
    }
  }

  private static Stream<String> inherited(Class<?> type) {
    return Stream.of(
            Arrays.stream(type.getDeclaredFields())
                .map(it -> it.getName() + Type.getDescriptor(it.getType())),
            Arrays.stream(type.getDeclaredMethods())
                .map(it -> it.getName() + Type.getMethodDescriptor(it)),
            Stream.<Class<?>>ofNullable(type.getSuperclass()).flatMap(OlderNettyTest::inherited),
            Arrays.stream(type.getInterfaces()).flatMap(OlderNettyTest::inherited))
        .flatMap(members -> members);
  }

  private static Path placeOf(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }
}
