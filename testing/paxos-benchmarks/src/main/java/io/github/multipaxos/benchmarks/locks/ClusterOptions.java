package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that {@code locks} and {@code commit} share. */
public final class ClusterOptions {

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory for the files of the servers, on the disk to measure. The files are deleted"
              + " at the end. Default: the directory for temporary files.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  /** Returns the directory in which the servers get theirs. */
  public Path directory() {
    return directory;
  }

  /** Splits JVM options that are separated by spaces. */
  public static List<String> words(String jvm) {
    return jvm.isBlank() ? List.of() : List.of(jvm.strip().split("\\s+"));
  }

  /** Starts the servers of a service. */
  LockCluster start(LockService service, String jvm)
      throws IOException, InterruptedException, FailedRunException {
    return LockCluster.start(service, words(jvm), directory);
  }

  /** Returns the value of an option in seconds, which must be in the given range. */
  public Duration duration(String option, double seconds, double least, int most) {
    require(
        seconds >= least && seconds <= most,
        option + " must be " + least + " to " + most + " seconds, was " + seconds);
    return Duration.ofNanos(Math.round(seconds * 1e9));
  }

  public void requireCount(String option, int count, int least, long most) {
    require(
        count >= least && count <= most,
        option + " must be " + least + " to " + most + ", was " + count);
  }

  void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  /** Prints a line of progress. */
  public void say(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }

  public static String machine(String jvm) {
    return Runtime.getRuntime().availableProcessors()
        + " processors, java "
        + Runtime.version().feature()
        + ", "
        + jvm;
  }
}
