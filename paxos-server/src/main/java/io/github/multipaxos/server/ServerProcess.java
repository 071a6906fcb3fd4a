package io.github.multipaxos.server;

import ch.qos.logback.classic.LoggerContext;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.text.OptionFiles;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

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
  private final String bootstrap;
  private volatile @Nullable RunningServer running;

  /** Starts the node of an application, and its server for clients. */
  public interface Starter {
    /** Starts both. Throws if either cannot start, and then leaves nothing running. */
    RunningServer start(DurableLog log, Transport transport) throws IOException;
  }

  /**
   * Prepares the command line.
   *
   * @param command a command of picocli that calls {@link #serve}
   * @param bootstrap the environment variable that lets a first member found a cluster
   */
  public ServerProcess(Object command, String bootstrap) {
    this.bootstrap = bootstrap;
    commandLine = new CommandLine(command).setExpandAtFiles(false);
    commandLine
        .setParameterExceptionHandler(
            (e, args) -> printError(Secret.removeFrom(String.valueOf(e.getMessage())), BAD_OPTIONS))
        .setExecutionExceptionHandler((e, line, parsed) -> printError(message(e), CANNOT_START))
        .getCommandSpec()
        .preprocessor(
            (stack, spec, option, info) -> {
              expandOptionFiles(stack);
              return false;
            });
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
      started.close();
    }
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      logging.stop();
    }
  }

  /** Starts the server, prints that it is ready, and returns the exit code if it fails. */
  public int serve(NodeOptions node, TlsOptions tls, StatusOptions statusPage, Starter starter)
      throws IOException {
    Optional<OperationsOptions> status =
        checked(() -> statusPage.settings(node.data(), tls.statusTls()));
    int id = checked(node::id);
    try (RunningServer started = start(node, tls, starter)) {
      running = started;
      String page = status.isEmpty() ? "" : " status=" + started.serveStatus(status.get());
      commandLine.getOut().println("ready id=" + id + " port=" + started.port() + page);
      commandLine.getOut().flush();
      return printError(started.failure().join(), FAILED);
    }
  }

  /** Starts the server with the log and the transport that the options describe. */
  public RunningServer start(NodeOptions node, TlsOptions tls, Starter starter) throws IOException {
    return starter.start(
        FileLog.in(node.data(), checked(node::log)),
        NettyTransport.create(checked(() -> tls.secure(node.transport()))));
  }

  /** Reads options, and reports an {@link IllegalArgumentException} as an invalid option. */
  public <T> T checked(Supplier<T> read) {
    try {
      return read.get();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine, message(e), e);
    }
  }

  private int printError(String message, int exitCode) {
    PrintWriter err = commandLine.getErr();
    err.println(commandLine.getCommandName() + ": " + String.join(" ", message.lines().toList()));
    err.flush();
    return exitCode;
  }

  private String message(Exception e) {
    String message = e.getMessage();
    return message == null ? e.toString() : withOptionNames(message);
  }

  /** Replaces the names of settings of the library by those of the options that set them. */
  private String withOptionNames(String message) {
    String text =
        message
            .replace(
                "add withTls(Tls.fromPem(...)) to the NettyOptions, or onTrustedNetwork()",
                "set --tls-cert-file, --tls-key-file and --tls-ca-cert-file, or --trusted-network")
            .replace(
                "leave out existing() or --existing",
                "leave out --existing, and set " + bootstrap + "=true")
            .replace("existing() or --existing", "--existing")
            .replace("the password of the operations endpoint", StatusOptions.PASSWORD)
            .replace("the operations endpoint needs a password", "the status page needs a password")
            .replace(
                "; set one, or listen on", "; set " + StatusOptions.PASSWORD + ", or listen on");
    for (String[] names :
        new String[][] {
          {"segmentBytes", "--segment-size"},
          {"snapshotBytes", "--snapshot-every"},
          {"operationTimeout", "--timeout"},
          {"leaseDuration", "--lease"}
        }) {
      text = text.replaceAll("\\b" + names[0] + "\\b", names[1]);
    }
    return text.replaceAll("PT([0-9.]+)S", "$1s");
  }
}
