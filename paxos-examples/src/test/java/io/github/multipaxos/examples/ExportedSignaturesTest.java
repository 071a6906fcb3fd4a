package io.github.multipaxos.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the API does not mention internal types. The compiler's check for this is off,
 * because it also reports the nullness annotations. Only this module depends on all published ones.
 */
class ExportedSignaturesTest {

  private static final List<Class<?>> ONE_OF_EACH_MODULE =
      List.of(
          PaxosNode.class,
          FileLog.class,
          NettyTransport.class,
          CborCodec.class,
          Simulation.class,
          OperationsServer.class);
  private static final Pattern OWN_PACKAGE =
      Pattern.compile("io\\.github\\.multipaxos(\\.[a-z]+)*");

  private final Set<String> exported = new HashSet<>();
  private final List<String> signatures = new ArrayList<>();

  @Test
  void mentionOnlyExportedPackages() throws Exception {
    for (Class<?> type : ONE_OF_EACH_MODULE) {
      Path location = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
      addModule(ModuleFinder.of(location).findAll().iterator().next());
    }

    assertThat(signatures)
        .hasSizeGreaterThan(1_000)
        .filteredOn(
            it ->
                OWN_PACKAGE
                    .matcher(it)
                    .results()
                    .anyMatch(name -> !exported.contains(name.group())))
        .isEmpty();
  }

  private void addModule(ModuleReference module) throws IOException, ClassNotFoundException {
    module.descriptor().exports().stream()
        .filter(it -> !it.isQualified())
        .map(Exports::source)
        .forEach(exported::add);
    try (ModuleReader reader = module.open()) {
      for (String file : reader.list().filter(it -> it.matches(".+/\\w+\\.class")).toList()) {
        String name = file.replace(".class", "").replace('/', '.');
        if (exported.contains(name.substring(0, name.lastIndexOf('.')))) {
          addType(Class.forName(name, false, getClass().getClassLoader()));
        }
      }
    }
  }

  private void addType(Class<?> type) {
    if (!isVisible(type.getModifiers())) {
      return;
    }
    signatures.add(
        type + " extends " + type.getGenericSuperclass() + List.of(type.getGenericInterfaces()));
    Stream.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(it -> isVisible(it.getModifiers()))
        .forEach(it -> signatures.add(it.toGenericString()));
    Stream.of(type.getDeclaredFields())
        .filter(it -> isVisible(it.getModifiers()))
        .forEach(it -> signatures.add(it.toGenericString()));
    Stream.of(type.getDeclaredClasses()).forEach(this::addType);
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
