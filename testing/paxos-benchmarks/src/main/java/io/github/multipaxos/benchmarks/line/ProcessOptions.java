package io.github.multipaxos.benchmarks.line;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that the commands share which start processes, and the check of their own. */
public final class ProcessOptions {

  @Option(
      names = "--jvm",
      paramLabel = "OPTIONS",
      description = "The JVM options of each process, in one argument. Default: ${DEFAULT-VALUE}.")
  private String jvm;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory for the members, on the disk to measure. Their files are deleted at the"
              + " end. Default: the directory for temporary files.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  /** Creates the options, with the default of {@code --jvm}. */
  public ProcessOptions(String jvm) {
    this.jvm = jvm;
  }

  /** Returns the JVM options of each process. */
  public List<String> jvm() {
    return jvm.isBlank() ? List.of() : List.of(jvm.strip().split("\\s+"));
  }

  /** Returns whether {@code --jvm} is on the command line. */
  public boolean hasJvm() {
    return command.commandLine().getParseResult().hasMatchedOption("--jvm");
  }

  /** Returns the parent directory for the files of the processes. */
  public Path directory() {
    return directory;
  }

  /** Refuses the command line with this message, unless the condition holds. */
  public void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), message);
    }
  }

  /** Refuses the command line unless the value of an option is within bounds. */
  public void requireRange(String option, Number value, int least, int most) {
    require(
        value.doubleValue() >= least && value.doubleValue() <= most,
        option + " must be " + least + " to " + most + ", was " + value);
  }
}
