package io.github.multipaxos.cli.file;

import io.github.multipaxos.operations.text.OptionFiles;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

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
   * Adds {@code recover}, {@code migrate}, {@code adopt}, {@code restore}, {@code export} and
   * {@code log}, and installs the error handlers. Add all other subcommands first, because the
   * handlers apply only to those already added.
   *
   * @param json writes maps, lists, strings, numbers and booleans as JSON
   */
  public static CommandLine addTo(CommandLine paxos, Function<Object, String> json) {
    return addTo(paxos, json, Decoders.NONE);
  }

  /** Adds the subcommands likewise, with decoders for the data that they show. */
  public static CommandLine addTo(
      CommandLine paxos, Function<Object, String> json, Decoders decoders) {
    return paxos
        .addSubcommand(new RecoverCommand(new JsonOption(json)))
        .addSubcommand(new MigrateCommand(new JsonOption(json)))
        .addSubcommand(new AdoptCommand(new JsonOption(json)))
        .addSubcommand(new RestoreCommand(new JsonOption(json)))
        .addSubcommand(new ExportCommand(new JsonOption(json), decoders))
        .addSubcommand(LogCommand.commandLine(json, decoders))
        .registerConverter(Long.class, FileCommands::number)
        .setExecutionExceptionHandler((error, command, result) -> report(command, error))
        .setParameterExceptionHandler(
            (error, arguments) -> {
              PrintWriter err = error.getCommandLine().getErr();
              err.println(Secret.removeFrom(error.getMessage()) + "; see --help");
              return USAGE;
            });
  }

  private static long number(String text) {
    try {
      return Values.number(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  private static int report(CommandLine command, Throwable error) {
    if (error instanceof Failure failure) {
      command.getErr().println(failure.getMessage());
      return failure.exitCode();
    }
    if ((error instanceof UncheckedIOException ? error.getCause() : error)
        instanceof IOException io) {
      command.getErr().println(describe(io));
      return NO_FILE;
    }
    command.getErr().println("internal error, please report it:");
    error.printStackTrace(command.getErr());
    return INTERNAL_ERROR;
  }

  /** Adds the cause to those messages of the JDK that are nothing but a path. */
  private static String describe(IOException error) {
    if (!(error instanceof FileSystemException failed) || failed.getReason() != null) {
      return error.getMessage() == null ? error.toString() : error.getMessage();
    }
    if (error instanceof AccessDeniedException) {
      return failed.getFile() + ": permission denied";
    }
    if (error instanceof NoSuchFileException) {
      return failed.getFile() + " does not exist";
    }
    if (error instanceof FileAlreadyExistsException) {
      return failed.getFile() + " exists already; choose another name";
    }
    return error instanceof NotDirectoryException
        ? failed.getFile() + " is not a directory"
        : error.toString();
  }

  /** Runs the command and returns its exit code. */
  public static int execute(CommandLine command, String... arguments) {
    try {
      List<String> words = OptionFiles.expand(List.of(arguments));
      return command.setExpandAtFiles(false).execute(words.toArray(String[]::new));
    } catch (IOException e) {
      return report(command, e);
    } catch (Throwable internalError) {
      return report(command, new IllegalStateException(internalError));
    } finally {
      command.getOut().flush();
    }
  }
}
