package io.github.multipaxos.examples.kv;

import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.server.ServerProcess;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The main class of the key-value server. Each process runs one node. */
@Command(
    name = "kv-server",
    sortOptions = false,
    description = "Runs one node of a linearizable key-value store for Redis clients.",
    resourceBundle = "io.github.multipaxos.examples.kv.help",
    footerHeading = ServerProcess.EXIT_CODES)
public final class KvServer implements Callable<Integer> {

  @CommandLine.Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  private final ServerProcess process =
      new ServerProcess(this, Options.FLAGS, "KV", Options.DEFAULTS);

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
    return process.serve(KvServer::prepare);
  }

  ServerOptions options(Map<String, String> environment) throws IOException {
    return process.options(environment);
  }

  static ServerProcess.Starter prepare(ServerOptions options) {
    ClientOptions clients = Options.clients(options);
    return () -> ServerLifecycle.start(options, clients);
  }
}
