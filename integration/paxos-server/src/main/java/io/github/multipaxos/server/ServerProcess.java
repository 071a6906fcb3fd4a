package io.github.multipaxos.server;

import ch.qos.logback.classic.LoggerContext;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.client.port.OpenPorts;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.jvm.NameCache;
import io.github.multipaxos.operations.text.OptionFiles;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Runs one node as a process: reads its command line, starts it with its status page, reports
 * errors in one line and by an exit code, and stops it at a signal.
 */
public final class ServerProcess {

  /** The last line of the help. */
  public static final String EXIT_CODES =
      "%nExit codes: 0 or 143 stopped normally, 1 failed to start, 2 invalid options, 3 stopped"
          + " after a failure.%n";

  private static final int CANNOT_START = 1;
  private static final int BAD_OPTIONS = 2;
  private static final int FAILED = 3;

  private final CommandLine commandLine;
  private final ServerInput input;
  private final PaxosConfig defaults;
  private volatile @Nullable RunningServer running;
  private volatile Optional<InetSocketAddress> served = Optional.empty();
  private Runnable closeEarlyStatus = () -> {};

  /** Starts the node of an application, and its server for clients. */
  public interface Starter {
    /** Starts both. Throws if either cannot start, and then leaves nothing running. */
    RunningServer start() throws IOException;
  }

  /** Reads the settings of an application. */
  public interface Application {
    /** Checks the settings, and returns what starts the server. Stores nothing. */
    Starter prepare(ServerOptions options) throws IOException;
  }

  /**
   * Prepares the command line.
   *
   * @param command a command of picocli that calls {@link #serve}
   * @param flags what the server has beside the flags of every server
   * @param prefix begins the server's variables {@code _BOOTSTRAP} and {@code _PASSWORD}
   * @param defaults the configuration that the settings change
   */
  public ServerProcess(Object command, List<Flag> flags, String prefix, PaxosConfig defaults) {
    this.defaults = defaults;
    commandLine = new CommandLine(command).setExpandAtFiles(false);
    input = new ServerInput(commandLine.getCommandSpec(), flags, prefix);
    commandLine
        .setParameterExceptionHandler(
            (e, args) -> printError(Secret.removeFrom(message(e)) + advice(e), BAD_OPTIONS))
        .setExecutionExceptionHandler((e, line, parsed) -> printError(message(e), CANNOT_START))
        .getCommandSpec()
        .preprocessor(
            (stack, spec, option, info) -> {
              expandOptionFiles(stack);
              return false;
            });
  }

  private static String advice(ParameterException e) {
    if (!(e instanceof UnmatchedArgumentException unmatched)) {
      return "";
    }
    return unmatched.getUnmatched().stream().anyMatch(word -> word.startsWith("@"))
        ? "; the option file does not exist or cannot be read"
        : "; see --help. A setting without a flag takes --set KEY=VALUE, and a value with spaces goes in quotes";
  }

  /** Replaces the option files among the arguments, which picocli keeps in reverse order. */
  private void expandOptionFiles(List<String> stack) {
    List<String> words = new ArrayList<>(stack);
    Collections.reverse(words);
    try {
      words = new ArrayList<>(OptionFiles.expand(words));
    } catch (IOException e) {
      throw new ParameterException(commandLine, e.getMessage(), e);
    }
    Collections.reverse(words);
    stack.clear();
    stack.addAll(words);
  }

  /** Returns the command line parser. Executing it runs the server and returns the exit code. */
  public CommandLine commandLine() {
    return commandLine;
  }

  /** Runs a node until the process receives a signal or the node fails, and exits. */
  public void run(String[] args) {
    NameCache.disable();
    ServerAppender.startThread();
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "server-shutdown"));
    System.exit(commandLine.execute(args));
  }

  /**
   * Closes the node, and then writes the buffered log lines. One hook does both, because the JVM
   * runs all hooks at the same time, and an operator needs the last lines most.
   */
  private void stop() {
    RunningServer started = running;
    if (started != null) {
      served.ifPresent(OpenPorts::remove);
      started.close();
    }
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      logging.stop();
    }
  }

  /** Returns the options of the parsed command line and of the environment. */
  public ServerOptions options(Map<String, String> environment) throws IOException {
    return new ServerOptions(input.read(commandLine.getParseResult(), environment), defaults);
  }

  /** Starts the server, prints that it is ready, and returns the exit code if it fails. */
  public int serve(Application application) throws IOException {
    Settings settings = Settings.of(Map.of());
    ServerOptions options;
    Starter starter;
    try {
      settings = input.read(commandLine.getParseResult(), System.getenv());
      options = new ServerOptions(settings, defaults);
      starter = application.prepare(options);
    } catch (IllegalArgumentException | IOException e) {
      return printError(sourcesOf(message(e), settings) + message(e), BAD_OPTIONS);
    }
    Optional<OperationsOptions> status = options.status();
    status.ifPresent(
        it ->
            options.setBeforeStart(
                node -> closeEarlyStatus = OperationsServer.whileStarting(node, it)));
    try (RunningServer started = starter.start()) {
      running = started;
      // The server may have another protocol, and then does not note its port itself.
      served =
          settings
              .get("serve.listen", Values::address)
              .filter(it -> !it.isUnresolved() && it.getPort() == started.port());
      served.ifPresent(OpenPorts::add);
      String page = status.isEmpty() ? "" : " status=" + started.serveStatus(status.get());
      closeEarlyStatus.run(); // With port 0, the final server has not taken its place.
      // Scripts wait for the line below, which therefore keeps its word.
      AsyncLogger.of(ServerProcess.class)
          .info(
              "accepts connections, and serves them once the cluster has a leader; a new cluster"
                  + " first waits for all its members");
      commandLine
          .getOut()
          .println("ready id=" + options.self().id() + " port=" + started.port() + page);
      commandLine.getOut().flush();
      return printError(started.failure().join(), FAILED);
    } catch (IllegalArgumentException e) {
      // A host checks the size of its fleet only when it starts.
      return printError(message(e), options.isFleet() ? BAD_OPTIONS : CANNOT_START);
    } finally {
      served.ifPresent(OpenPorts::remove);
      closeEarlyStatus.run();
    }
  }

  /** Returns the flag or variable behind the setting that a message of the library begins with. */
  private static String sourcesOf(String message, Settings settings) {
    return settings.givenKeys().stream()
        .filter(key -> message.toLowerCase(Locale.ROOT).startsWith(key.replace("-", "") + " must"))
        .map(key -> settings.nameOf(key) + ": ")
        .collect(Collectors.joining());
  }

  private int printError(String message, int exitCode) {
    PrintWriter err = commandLine.getErr();
    err.println(commandLine.getCommandName() + ": " + String.join(" ", message.lines().toList()));
    err.flush();
    return exitCode;
  }

  private static String message(Exception e) {
    return Objects.requireNonNullElse(e.getMessage(), e.toString());
  }
}
