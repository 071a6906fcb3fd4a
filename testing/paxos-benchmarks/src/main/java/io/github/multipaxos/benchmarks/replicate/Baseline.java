package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.paxos.Paxos;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A system with the jars of another build of the library, and the same driver. */
public final class Baseline extends Paxos {

  static final String NAME = "baseline";

  static final String PLAIN = "paxos";
  public static final String TABLES = "paxos-replica";

  private static final int DEPTH = 3; // MODULE/target/JAR

  private final String jars;
  private final String of;

  /** Has the libraries that only the other build needs. It need not exist. */
  private final Path dependencies;

  /**
   * Finds the jars in a built checkout, or in a directory of jars.
   *
   * @throws IllegalArgumentException if one is missing or ambiguous
   */
  public Baseline(Path directory, String of) {
    this.of = of;
    dependencies = directory.resolve("paxos-examples/target/kv-server.jar").toAbsolutePath();
    Stream<String> above =
        of.equals(TABLES)
            ? Stream.of("paxos-codec", "paxos-client", "paxos-host", "paxos-replica")
            : Stream.empty();
    jars =
        Stream.concat(Stream.of("paxos-core", "paxos-log", "paxos-transport-netty"), above)
            .map(module -> jar(directory, module).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
  }

  private static Path jar(Path directory, String module) {
    String name = module + "-[0-9.]+(-SNAPSHOT)?\\.jar";
    try (Stream<Path> files = Files.walk(directory, DEPTH, FileVisitOption.FOLLOW_LINKS)) {
      List<Path> found = files.filter(it -> it.toFile().getName().matches(name)).toList();
      if (found.size() != 1) {
        throw new IllegalArgumentException(
            "--baseline needs one "
                + module
                + "-VERSION.jar in "
                + directory
                + ", found "
                + found.size()
                + "; run mvn -Pquick clean package there");
      }
      return found.get(0);
    } catch (IOException | UncheckedIOException e) {
      throw new IllegalArgumentException(
          "--baseline cannot read " + e.getMessage() + "; name a built checkout of the library", e);
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String settings() {
    return "as " + of + ", with " + jars;
  }

  /** Returns the class path of its processes, on which its jars hide the classes of this build. */
  public String classPath() {
    return String.join(
        File.pathSeparator, jars, System.getProperty("java.class.path"), dependencies.toString());
  }

  /** Returns the system that it is compared with, and that its processes run. */
  String of() {
    return of;
  }
}
