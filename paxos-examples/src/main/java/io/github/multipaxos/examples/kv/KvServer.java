package io.github.multipaxos.examples.kv;

import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.server.FileDescriptors;
import io.github.multipaxos.server.ServerProcess;
import io.github.multipaxos.server.StatusOptions;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The main class of the key-value server. Each process runs one node. */
@Command(
    name = "kv-server",
    sortOptions = false,
    description = "Runs one node of a linearizable key-value store for Redis clients.",
    resourceBundle = "io.github.multipaxos.examples.kv.help",
    footerHeading = ServerProcess.EXIT_CODES)
public final class KvServer implements Callable<Integer> {

  @Mixin private final Options options = new Options();
  @Mixin private final SecurityOptions security = new SecurityOptions();
  @Mixin private final StatusOptions statusPage = new StatusOptions();

  @CommandLine.Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  private final ServerProcess process = new ServerProcess(this, Options.BOOTSTRAP);

  private KvServer() {}

  /** Runs a node until the process receives a signal or the node fails. */
  public static void main(String[] args) {
    new KvServer().process.run(args);
  }

  /** Returns the command line parser. Executing it runs the server and returns the exit code. */
  static CommandLine commandLine() {
    return new KvServer().process.commandLine();
  }

  @Override
  public Integer call() throws IOException {
    KvNode.Settings settings = process.checked(() -> options.settings(System.getenv()));
    return process.serve(
        options.node(),
        security.tls(),
        statusPage,
        (log, transport) ->
            ServerLifecycle.start(settings, log, transport, process.checked(this::clients)));
  }

  private ClientOptions clients() {
    ClientOptions clients = options.clients(FileDescriptors.ofThisProcess());
    return clients.with(security.clients(clients.host(), System.getenv()));
  }
}
