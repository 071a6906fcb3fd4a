package io.github.multipaxos.testkit.check.cli;

import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.check.Budget;
import io.github.multipaxos.testkit.check.history.HistoryModel;
import io.github.multipaxos.testkit.check.history.HistoryReader;
import io.github.multipaxos.testkit.check.history.MalformedHistoryException;
import io.github.multipaxos.testkit.check.history.RecordedHistory;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Tells whether a history in a file is linearizable. */
@Command(
    name = "linearizability",
    mixinStandardHelpOptions = true,
    version = "linearizability 1",
    description = {
      "Checks whether a history is linearizable. A history has one event per line, such as",
      "",
      "  {\"process\":3,\"type\":\"invoke\",\"op\":\"write\",\"key\":\"k\",\"value\":1,\"time\":120}",
      "  {\"process\":3,\"type\":\"ok\",\"op\":\"write\",\"key\":\"k\",\"time\":340}",
      "",
      "with the types invoke, ok, fail (certainly not applied) and info (outcome unknown).",
      "docs/contribute/histories.md describes the format and the models.",
      ""
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:linearizable",
      "1:not linearizable; the output names the operation that does not fit",
      "2:unknown: out of time or memory",
      "64:invalid arguments",
      "65:the file is not a valid history of that model, or has nothing to check",
      "66:the file cannot be read",
      "70:internal error"
    })
public final class LinearizabilityCommand implements Callable<Integer> {

  private static final int UNKNOWN = 2;
  private static final int USAGE = 64;
  private static final int INVALID_HISTORY = 65;
  private static final int NO_INPUT = 66;
  private static final int INTERNAL_ERROR = 70;
  private static final long MEBIBYTE = 1L << 20;
  private static final long YEAR_SECONDS = 365 * 24 * 3600;
  private static final long PEBIBYTE_MEBIBYTES = 1L << 30;

  private final Duration progressEvery;

  @Spec private CommandSpec spec;

  @Option(
      names = "--model",
      required = true,
      paramLabel = "MODEL",
      description =
          "register (read, write, cas), list-append (append, read) or counter (add, read).")
  private String model;

  @Option(
      names = "--budget",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "Maximum time of the search, after the file has been read; ${DEFAULT-VALUE} by default. "
              + "list-append needs no search.")
  private long budgetSeconds;

  @Option(
      names = "--memory",
      paramLabel = "MEBIBYTES",
      description =
          "Maximum memory of the search, in addition to the history; a quarter of the heap by"
              + " default. java -Xmx sets the size of the heap.")
  private Long memoryMebibytes;

  @Parameters(paramLabel = "FILE", description = "The history file; - for the standard input.")
  private String file;

  private LinearizabilityCommand(Duration progressEvery) {
    this.progressEvery = progressEvery;
  }

  /** Runs the command and ends the process. */
  public static void main(String[] arguments) {
    System.exit(execute(commandLine(Duration.ofSeconds(5)), arguments));
  }

  /**
   * Executes the command. Any exception ends in exit code 70, never in the exit code of a verdict.
   */
  static int execute(CommandLine command, String... arguments) {
    try {
      return command.execute(arguments);
    } catch (Throwable thrown) {
      return internalError(command, thrown);
    }
  }

  private static int internalError(CommandLine command, Throwable thrown) {
    command.getErr().println("internal error, please report it:");
    thrown.printStackTrace(command.getErr());
    return INTERNAL_ERROR;
  }

  /** Returns the command, ready to be executed. */
  static CommandLine commandLine(Duration progressEvery) {
    return new CommandLine(new LinearizabilityCommand(progressEvery))
        .setExecutionExceptionHandler((error, command, result) -> internalError(command, error))
        .setParameterExceptionHandler(
            (error, arguments) -> {
              PrintWriter err = error.getCommandLine().getErr();
              err.println(error.getMessage() + "; see --help");
              return USAGE;
            });
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    HistoryModel check = check();
    Budget budget = budget(); // reports invalid options before the file is read
    try (Progress progress = Progress.every(progressEvery, err::println)) {
      return answer(check, budget, progress);
    } catch (MalformedHistoryException e) {
      err.println(e.getMessage());
      return INVALID_HISTORY;
    } catch (OutOfMemoryError e) {
      long heapMebibytes = Runtime.getRuntime().maxMemory() / MEBIBYTE;
      answer(
          "unknown: the check needs more than the heap of "
              + heapMebibytes
              + " MiB; increase java -Xmx");
      return UNKNOWN;
    }
  }

  private HistoryModel check() {
    for (HistoryModel check : HistoryModel.values()) {
      if (check.modelName().equals(model)) {
        return check;
      }
    }
    String names =
        Arrays.stream(HistoryModel.values())
            .map(HistoryModel::modelName)
            .collect(Collectors.joining(", "));
    throw usageError("unknown model '" + model + "'; use one of " + names);
  }

  private Budget budget() {
    if (budgetSeconds < 1 || budgetSeconds > YEAR_SECONDS) {
      throw usageError("--budget must be from 1 to " + YEAR_SECONDS + " seconds");
    }
    Budget defaults = Budget.defaults();
    long memoBytes = defaults.memoBytes();
    if (memoryMebibytes != null) {
      if (memoryMebibytes < 1 || memoryMebibytes > PEBIBYTE_MEBIBYTES) {
        throw usageError("--memory must be from 1 to " + PEBIBYTE_MEBIBYTES + " mebibytes");
      }
      memoBytes = memoryMebibytes * MEBIBYTE;
    }
    return new Budget(Duration.ofSeconds(budgetSeconds), defaults.steps(), memoBytes);
  }

  private CommandLine.ParameterException usageError(String what) {
    return new CommandLine.ParameterException(spec.commandLine(), what);
  }

  private int answer(HistoryModel check, Budget budget, Progress progress) throws IOException {
    RecordedHistory history;
    try (Reader reader = open()) {
      HistoryReader lines = new HistoryReader(reader, file);
      progress.setActivity(() -> "reading line " + lines.line());
      history = RecordedHistory.read(lines);
    } catch (MalformedHistoryException e) {
      throw e;
    } catch (IOException e) {
      return cannotRead(e);
    }
    int operations = history.operations().size();
    progress.setActivity(() -> "checking " + operations + " operations");
    Optional<String> inputError = check.inputErrorIn(history);
    if (inputError.isPresent()) {
      spec.commandLine().getErr().println(file + ": " + inputError.get());
      return INVALID_HISTORY;
    }
    return answer(check.check(history, budget), operations);
  }

  private Reader open() throws IOException {
    InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file));
    // a decoder reports malformed input, whereas a charset would replace it
    return new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder());
  }

  private int cannotRead(IOException error) {
    String why = String.valueOf(error.getMessage());
    if (error instanceof NoSuchFileException) {
      why = "no such file";
    } else if (error instanceof AccessDeniedException) {
      why = "permission denied";
    }
    spec.commandLine().getErr().println(file + ": cannot be read: " + why);
    return NO_INPUT;
  }

  private int answer(HistoryModel.Result result, int operations) {
    answer(
        switch (result.linearizable()) {
          case YES -> "linearizable: " + operations + " operations";
          case NO -> result.why();
          case UNKNOWN -> "unknown: " + result.why();
        });
    return result.linearizable().ordinal();
  }

  private void answer(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
