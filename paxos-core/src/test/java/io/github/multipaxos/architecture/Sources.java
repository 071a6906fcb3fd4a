package io.github.multipaxos.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The source files of the project. Tests run in the folder of their module, beside the others. */
final class Sources {

  static final Path MAIN = Path.of("src", "main", "java");
  static final Path TEST = Path.of("src", "test", "java");
  static final Path IT = Path.of("src", "it", "java");

  private Sources() {}

  static List<Path> of(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot list " + folder.toAbsolutePath() + "; run the tests in the module's folder", e);
    }
  }

  /** Returns the folders of all modules, including those below {@code paxos-examples}. */
  static List<Path> modules() {
    return Stream.of("", "services", "integration", "testing", "paxos-examples")
        .flatMap(parent -> list(Path.of("..", parent)).stream())
        .filter(it -> Files.exists(it.resolve("pom.xml")))
        .toList();
  }

  /**
   * Returns the source files of all modules.
   *
   * @param part {@link #MAIN}, {@link #TEST} or {@link #IT}
   */
  static List<Path> ofAllModules(Path part) {
    return modules().stream()
        .map(module -> module.resolve(part))
        .filter(Files::isDirectory)
        .flatMap(folder -> of(folder).stream())
        .toList();
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + folder.toAbsolutePath(), e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file.toAbsolutePath(), e);
    }
  }
}
