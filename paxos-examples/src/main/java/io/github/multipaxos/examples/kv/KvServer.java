package io.github.multipaxos.examples.kv;

import ch.qos.logback.classic.LoggerContext;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** The main class of the key-value server. Each process runs one node. */
@Command(
    name = "kv-server",
    sortOptions = false,
    description = "Runs one node of a linearizable key-value store for Redis clients.",
    footerHeading =
        "%nExit codes: 0 or 143 stopped normally, 1 failed to start, 2 invalid options, 3 stopped"
            + " after a failure.%n")
public final class KvServer implements Callable<Integer> {

  private static final int CANNOT_START = 1;
  private static final int BAD_OPTIONS = 2;
  private static final int FAILED = 3;

  @Mixin private final Options options = new Options();
  @Mixin private final SecurityOptions security = new SecurityOptions();
  @Mixin private final StatusOptions statusPage = new StatusOptions();

  @CommandLine.Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  private final CommandLine commandLine = new CommandLine(this);
  private volatile @Nullable ServerLifecycle running;

  private KvServer() {
    commandLine
        .setParameterExceptionHandler(
            (e, args) -> printError(Secret.removeFrom(e.getMessage()), BAD_OPTIONS))
        .setExecutionExceptionHandler((e, line, parsed) -> printError(message(e), CANNOT_START));
  }

  /** Runs a node until the process receives a signal or the node fails. */
  public static void main(String[] args) {
    NameCache.disable();
    KvServer server = new KvServer();
    Runtime.getRuntime().addShutdownHook(new Thread(server::stop, "kv-shutdown"));
    System.exit(server.commandLine.execute(args));
  }

  /**
   * Closes the node, and then writes the buffered log lines. One hook does both, because the JVM
   * runs all hooks at the same time, and an operator needs the last lines most.
   */
  private void stop() {
    ServerLifecycle started = running;
    if (started != null) {
      started.close();
    }
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      logging.stop();
    }
  }

  /** Returns the command line parser. Executing it runs the server and returns the exit code. */
  static CommandLine commandLine() {
    return new KvServer().commandLine;
  }

  private int printError(String message, int exitCode) {
    PrintWriter err = commandLine.getErr();
    err.println("kv-server: " + String.join(" ", message.lines().toList()));
    err.flush();
    return exitCode;
  }

  private static String message(Exception e) {
    String message = e.getMessage();
    return message == null ? e.toString() : withOptionNames(message);
  }

  @Override
  public Integer call() throws IOException {
    Optional<OperationsOptions> status =
        checked(() -> statusPage.settings(options.data(), security.statusTls()));
    try (ServerLifecycle started = start()) {
      running = started;
      String page = status.isEmpty() ? "" : " status=" + started.serveStatus(status.get());
      System.out.println("ready id=" + settings().id() + " port=" + started.port() + page);
      String reason = started.failure().join();
      return printError(reason, FAILED);
    }
  }

  private ServerLifecycle start() throws IOException {
    return ServerLifecycle.start(
        settings(),
        FileLog.in(options.data(), checked(options::log)),
        NettyTransport.create(checked(() -> security.secure(options.transport()))),
        checked(this::clients));
  }

  private ClientOptions clients() {
    ClientOptions clients = options.clients(FileDescriptors.ofThisProcess());
    return clients.with(security.clients(clients.host(), System.getenv()));
  }

  private KvNode.Settings settings() {
    return checked(() -> options.settings(System.getenv()));
  }

  private <T> T checked(Supplier<T> read) {
    try {
      return read.get();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(commandLine, withOptionNames(e.getMessage()), e);
    }
  }

  /** Replaces the names of settings of the library by those of the options that set them. */
  static String withOptionNames(String message) {
    String text =
        message
            .replace(
                "add withTls(Tls.fromPem(...)) to the NettyOptions, or onTrustedNetwork()",
                "set --tls-cert-file, --tls-key-file and --tls-ca-cert-file, or --trusted-network")
            .replace(
                "leave out existing() or --existing",
                "leave out --existing, and set KV_BOOTSTRAP=true")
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
