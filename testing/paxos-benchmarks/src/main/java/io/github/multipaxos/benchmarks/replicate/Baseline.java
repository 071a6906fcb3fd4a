package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.paxos.Paxos;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A system whose processes run the benchmarks' jar of another build. The drivers of this build
 * would not link against another version of the API.
 */
public final class Baseline extends Paxos {

  static final String NAME = "baseline";

  static final String PLAIN = "paxos";
  public static final String TABLES = "paxos-replica";

  private final Path jar;
  private final String of;

  /**
   * Creates the system.
   *
   * @throws IllegalArgumentException if the jar is no file
   */
  public Baseline(Path jar, String of) {
    if (!Files.isRegularFile(jar)) {
      throw new IllegalArgumentException(
          "--baseline "
              + jar
              + " is no file; name the benchmarks.jar that mvn -Pquick package has built in another"
              + " checkout");
    }
    this.jar = jar.toAbsolutePath();
    this.of = of;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String settings() {
    return "as " + of + ", with " + jar;
  }

  /** Returns the class path of its processes. */
  public String classPath() {
    return jar.toString();
  }

  /** Returns the system that it is compared with, and that its processes run. */
  String of() {
    return of;
  }
}
