package io.github.multipaxos.log.tool;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.util.function.Function;
import picocli.CommandLine;

/**
 * The subcommands of {@code paxos} that work on files. Also defines the exit codes and the error
 * handling shared by all subcommands.
 */
public final class FileCommands {

  /** The exit code for invalid arguments. */
  public static final int USAGE = 64;

  /** The exit code if a file or directory does not exist, or cannot be read or written. */
  public static final int NO_FILE = 66;

  /**
   * The exit code for a bug in the command itself. It differs from all exit codes that report an
   * expected outcome.
   */
  public static final int INTERNAL_ERROR = 70;

  private FileCommands() {}

  /**
   * An exception that ends the command with a specific exit code. Its message is for the operator.
   */
  public static final class Failure extends Exception {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /** Creates a failure with a message that says what happened and what to do. */
    public Failure(int exitCode, String message) {
      super(message);
      this.exitCode = exitCode;
    }

    /** Returns the exit code of the command. */
    public int exitCode() {
      return exitCode;
    }
  }

  /**
   * Adds {@code recover}, {@code migrate}, {@code restore} and {@code log}, and installs the error
   * handlers. Add all other subcommands first, because the handlers apply only to those already
   * added.
   *
   * @param json writes maps, lists, strings, numbers and booleans as JSON
   */
  public static CommandLine addTo(CommandLine paxos, Function<Object, String> json) {
    return paxos
        .addSubcommand(new RecoverCommand(new JsonOption(json)))
        .addSubcommand(new MigrateCommand(new JsonOption(json)))
        .addSubcommand(new RestoreCommand(new JsonOption(json)))
        .addSubcommand(LogCommand.commandLine(json))
        .setExecutionExceptionHandler((error, command, result) -> report(command, error))
        .setParameterExceptionHandler(
            (error, arguments) -> {
              PrintWriter err = error.getCommandLine().getErr();
              err.println(error.getMessage() + "; see --help");
              return USAGE;
            });
  }

  private static int report(CommandLine command, Throwable error) {
    if (error instanceof Failure failure) {
      command.getErr().println(failure.getMessage());
      return failure.exitCode();
    }
    if (error instanceof AccessDeniedException denied) { // its message is nothing but the path
      command.getErr().println(denied.getFile() + ": permission denied");
      return NO_FILE;
    }
    if (error instanceof IOException) {
      command.getErr().println(error.getMessage());
      return NO_FILE;
    }
    command.getErr().println("internal error, please report it:");
    error.printStackTrace(command.getErr());
    return INTERNAL_ERROR;
  }

  /** Runs the command and returns its exit code. */
  public static int execute(CommandLine command, String... arguments) {
    try {
      return command.execute(arguments);
    } catch (Throwable internalError) {
      return report(command, new IllegalStateException(internalError));
    } finally {
      command.getOut().flush();
    }
  }
}
