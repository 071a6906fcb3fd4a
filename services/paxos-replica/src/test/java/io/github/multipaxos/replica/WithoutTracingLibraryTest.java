package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.client.PaxosClient;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Frameworks reflect on our classes. Like an application, this module gets no Micrometer. */
class WithoutTracingLibraryTest {

  @ParameterizedTest
  @ValueSource(classes = {PaxosClient.class, Replica.class})
  void onlyThePackageForTracingNamesMicrometer(Class<?> ofModule) throws Exception {
    assertThatThrownBy(() -> Class.forName("io.micrometer.observation.ObservationRegistry"))
        .isInstanceOf(ClassNotFoundException.class);
    List<String> names = classesBeside(ofModule);

    assertThat(names).contains(ofModule.getName());
    for (String name : names) {
      if (!name.startsWith("io.github.multipaxos.client.tracing.")) {
        assertThatCode(() -> reflectOn(name)).as(name).doesNotThrowAnyException();
      }
    }
  }

  private static List<Object> reflectOn(String name) throws ClassNotFoundException {
    Class<?> type = Class.forName(name, false, Replica.class.getClassLoader());
    return List.of(
        type.getMethods(),
        type.getDeclaredMethods(),
        type.getDeclaredFields(),
        type.getDeclaredConstructors());
  }

  private static List<String> classesBeside(Class<?> type) throws Exception {
    Path place = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place)) {
      Path root = jar == null ? place : jar.getPath("/");
      try (Stream<Path> files = Files.walk(root.resolve("io"))) {
        return files
            .map(it -> root.relativize(it).toString().replaceAll("[/\\\\]", "."))
            .filter(it -> it.endsWith(".class"))
            .map(it -> it.substring(0, it.length() - ".class".length()))
            .toList();
      }
    }
  }
}
