package io.github.multipaxos.server.coordination;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.server.NodeOptions;
import io.github.multipaxos.server.RunningServer;
import io.github.multipaxos.server.ServerProcess;
import io.github.multipaxos.server.StatusOptions;
import io.github.multipaxos.server.TlsOptions;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The main class of the coordination server. Each process runs one member. */
@Command(
    name = "coordination-server",
    sortOptions = false,
    abbreviateSynopsis = true,
    description = {
      "Runs one member of a service for locks, elections and configuration. Its clients are"
          + " 'paxos lock', 'paxos elect', 'paxos config' and RemoteClient.",
      "",
      "On one machine, for each ID from 1 to 3 (clients use the ports 7101 to 7103):",
      "  java -jar coordination-server.jar --id ID --data data/ID \\",
      "    --members 1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003",
      ""
    },
    footerHeading = ServerProcess.EXIT_CODES)
public final class CoordinationServer implements Callable<Integer> {

  static final String BOOTSTRAP = "PAXOS_BOOTSTRAP";

  @Mixin private final NodeOptions node = new NodeOptions();
  @Mixin private final TlsOptions tls = new TlsOptions();
  @Mixin private final ClientPortOptions port = new ClientPortOptions();
  @Mixin private final ClientAccessOptions access = new ClientAccessOptions();
  @Mixin private final StatusOptions statusPage = new StatusOptions();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this help and exit.")
  @SuppressWarnings("UnusedVariable") // picocli acts on it
  private boolean helpRequested;

  private final ServerProcess process = new ServerProcess(this, BOOTSTRAP);

  private CoordinationServer() {
    // Unlike that of kv-server, whose commands would stop every member.
    String cluster = CoordinationService.SERVICE.name();
    process
        .commandLine()
        .setDefaultValueProvider(
            it ->
                it instanceof OptionSpec option && option.longestName().equals("--cluster")
                    ? cluster
                    : null);
  }

  /** Runs a member until the process receives a signal or the node fails. */
  public static void main(String[] args) {
    new CoordinationServer().process.run(args);
  }

  /** Returns the command line parser. Executing it runs the server and returns the exit code. */
  static CommandLine commandLine() {
    return new CoordinationServer().process.commandLine();
  }

  @Override
  public Integer call() throws IOException {
    return process.serve(node, tls, statusPage, process.checked(() -> starter(System.getenv())));
  }

  /** Checks all options before anything touches the data directory. */
  private ServerProcess.Starter starter(Map<String, String> environment) {
    NodeId id = NodeId.of(node.id());
    PaxosConfig config = node.config().build();
    boolean isExisting = node.isExisting(BOOTSTRAP, environment);
    Member self = node.members().get(id).orElseThrow();
    ClientAccessOptions.Access allowed = access.read(tls, environment);
    Consumer<ClientServer.Builder<?>> clients =
        port.settings(self, node.members(), allowed.mayBeReachable()).andThen(allowed::applyTo);
    return (log, transport) -> {
      Consumer<PaxosNode.Builder<?, ?>> options =
          builder -> {
            builder.cluster(node.cluster()).self(id.value()).members(node.members());
            builder.config(config).log(log).transport(transport);
            if (isExisting) {
              builder.existing();
            }
            if (node.isJoining()) {
              builder.joins();
            }
          };
      return node.isWitness()
          ? RunningMember.witness(options)
          : RunningMember.start(options, clients);
    };
  }

  /** Starts the member without its status page. */
  RunningServer start(Map<String, String> environment) throws IOException {
    return process.start(node, tls, starter(environment));
  }
}
