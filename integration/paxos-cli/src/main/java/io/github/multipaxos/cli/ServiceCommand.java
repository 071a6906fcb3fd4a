package io.github.multipaxos.cli;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.text.TerminalText;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** A subcommand that is a client of coordination servers. */
abstract class ServiceCommand implements Callable<Integer> {

  /** The exit code if there is no such entry, or no leader. */
  static final int ABSENT = 1;

  /** The exit code if somebody else holds the lock, or has changed the entry. */
  static final int CONFLICT = 73;

  /** The exit code if a lock is lost, or may be. */
  static final int LOST = 74;

  private static final char UNDECODABLE = 0xFFFD;

  @Spec private @Nullable CommandSpec spec;
  @Mixin final Servers servers = new Servers();

  /** Does the work and returns the exit code. Throws IllegalArgumentException for bad input. */
  abstract int run(Coordination cluster, Termination termination) throws Failure, IOException;

  /** Returns the options of the session. */
  ClientOptions session(ClientOptions options) {
    return options;
  }

  @Override
  public final Integer call() throws IOException {
    try (Termination termination = new Termination()) {
      return termination.exit(connectAndRun(termination));
    }
  }

  /** Prints its own failures, because after a signal the JVM ends as soon as this returns. */
  private int connectAndRun(Termination termination) throws IOException {
    try {
      requireDecoded();
      try (Coordination cluster = servers.connect(session(servers.options()))) {
        return run(cluster, termination);
      }
    } catch (IllegalArgumentException e) {
      say(e.getMessage() + "; see --help");
      return FileCommands.USAGE;
    } catch (Failure e) {
      report(e);
      return e.exitCode();
    } finally {
      out().flush();
    }
  }

  private void report(Failure failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure.getCause() instanceof PaxosException coded
        && commandLine().getParseResult().hasMatchedOption("--json")) {
      err().println(Json.of(new TreeMap<>(Map.of("code", coded.code(), "message", message))));
      err().flush();
    } else {
      say(message);
    }
  }

  /** Without a locale, as under cron, a name would silently become that of another lock. */
  private void requireDecoded() {
    for (String word : commandLine().getParseResult().originalArgs()) {
      if (word.indexOf(UNDECODABLE) >= 0) {
        throw new IllegalArgumentException(
            "an argument is not text in the encoding of the locale; set LC_ALL=C.UTF-8");
      }
    }
  }

  /** Without the dashes, this command would take options of the user's command for its own. */
  void requireAfterDashes(List<String> command) {
    List<String> words = commandLine().getParseResult().originalArgs();
    int dashes = words.indexOf("--");
    if (command.size() > (dashes < 0 ? 0 : words.size() - dashes - 1)) {
      throw new IllegalArgumentException("write -- before the command, and one name before that");
    }
  }

  private CommandLine commandLine() {
    return Objects.requireNonNull(spec).commandLine();
  }

  PrintWriter out() {
    return commandLine().getOut();
  }

  PrintWriter err() {
    return commandLine().getErr();
  }

  /** Prints an error or progress, marked because the user's command writes to the same stream. */
  void say(String message) {
    err().println("paxos: " + TerminalText.line(message));
    err().flush();
  }

  /** Prints a line at once, and returns false if nobody reads any more. */
  boolean print(String line) {
    out().println(line);
    return !out().checkError();
  }

  /** Fails if output was lost, so that a script does not go on with half a file. */
  void requirePrinted() throws Failure {
    if (out().checkError()) {
      throw new Failure(
          FileCommands.NO_FILE, "cannot write to the standard output; check where it leads");
    }
  }

  /** Reads a duration such as 4s. */
  static final class Time implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return Values.duration(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Ends a watch that is refused, and reports any other failure, after which it goes on. */
  final void onWatchFailure(Throwable failure, CompletableFuture<?> end) {
    if (failure instanceof RefusedException) {
      end.completeExceptionally(failure);
    } else {
      say("the watch is interrupted, and will catch up: " + failure.getMessage());
    }
  }
}
