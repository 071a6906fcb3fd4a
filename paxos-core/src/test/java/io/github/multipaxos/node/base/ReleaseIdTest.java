package io.github.multipaxos.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule L21: which changes of the classes make another release. */
class ReleaseIdTest {
  private static final String MACHINE = Machine.class.getName().replace('.', '/') + ".class";

  @TempDir Path directory;

  private static final class Machine {}

  static class Base {}

  static final class Proxy extends Base {}

  private static Map<String, byte[]> build(String file, int content) throws IOException {
    try (InputStream in = Machine.class.getResourceAsStream("/" + MACHINE)) {
      return new HashMap<>(Map.of(MACHINE, in.readAllBytes(), file, new byte[] {(byte) content}));
    }
  }

  private long sumOfJar(Map<String, byte[]> files) throws Exception {
    Path jar = Files.createTempFile(directory, "a release", ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (var file : files.entrySet()) {
        out.putNextEntry(new JarEntry(file.getKey()));
        out.write(file.getValue());
      }
    }
    return sumOf(jar);
  }

  private long sumOfDirectory(Map<String, byte[]> files) throws Exception {
    Path classes = Files.createTempDirectory(directory, "a release");
    for (var file : files.entrySet()) {
      Files.createDirectories(classes.resolve(file.getKey()).getParent());
      Files.write(classes.resolve(file.getKey()), file.getValue());
    }
    return sumOf(classes);
  }

  private static long sumOf(Path place) throws Exception {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {place.toUri().toURL()}, null)) {
      return ReleaseId.classesBeside(loader.loadClass(Machine.class.getName()));
    }
  }

  @Test
  void coversEveryClassOfTheTopLevelPackageInAJarAndInADirectory() throws Exception {
    long first = sumOfJar(build("io/fees/Fee.class", 1));

    assertThat(sumOfDirectory(build("io/fees/Fee.class", 1))).isEqualTo(first);
    assertThat(sumOfJar(build("io/fees/Fee.class", 2))).isNotEqualTo(first);
    assertThat(sumOfDirectory(build("io/fees/Fee.class", 2))).isNotEqualTo(first);
  }

  @Test
  void looksBehindAGeneratedSubclass() throws Exception {
    byte[] code;
    try (InputStream in = Base.class.getResourceAsStream("ReleaseIdTest$Proxy.class")) {
      code = in.readAllBytes();
    }
    Class<?> generated = MethodHandles.lookup().defineHiddenClass(code, true).lookupClass();

    assertThat(ReleaseId.compiledClassOf(generated.getDeclaredConstructor().newInstance()))
        .isEqualTo(Base.class);
  }

  @Test
  void leavesOutResourcesAndOtherPackages() throws Exception {
    long first = sumOfJar(build("io/member.properties", 1));

    assertThat(sumOfDirectory(build("io/member.properties", 2))).isEqualTo(first);
    assertThat(sumOfJar(build("org/Other.class", 2))).isEqualTo(first);
    assertThat(sumOfDirectory(build("org/Other.class", 2))).isEqualTo(first);
  }
}
