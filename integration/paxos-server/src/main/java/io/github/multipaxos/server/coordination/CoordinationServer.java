package io.github.multipaxos.server.coordination;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.server.Flag;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.server.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The main class of the coordination server. Each process runs one member.
 *
 * <p>A heap of 1,536 MiB is enough even if clients reach all the default limits at once. The
 * estimates in MiB are 180 for configuration entries, 64 for holders and waiters, 104 for sessions,
 * 320 for data that changes while a snapshot is written, 32 for events, 360 for connections and
 * their requests, and 256 for internal queues. Replies that clients have not read also take up to
 * 96 MiB of direct memory. Until the lock service has command version 2, the results in sessions
 * may take 192 MB in place of 16 MiB.
 */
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

  private static final List<Flag> FLAGS =
      List.of(
          // Unlike that of kv-server, whose commands would stop every member.
          Flag.cluster(CoordinationService.SERVICE.name()),
          Flag.of(
              "--port PORT",
              "port",
              "The port for clients; 0 selects a free port. Default: 7101, or the port in --members plus 100 if members share a host."),
          Flag.of(
              "--bind ADDRESS",
              "bind",
              "The address to listen on for clients. Default: all interfaces if clients use TLS, unless the address in --members is a loopback address. Otherwise with --trusted-network the address in --listen or --members, and without it the loopback interface."),
          Flag.of(
              "--advertise ADDRESSES",
              "serve.addresses",
              "Where clients reach the members: id=host:port,id=host:port,..., or in a fleet a template such as lock-{}.example.com:7101. Needed if their ports for clients differ, or behind NAT. Default: the host of each member with --port; if members share a host, with a port that is as far from its port in --members as here."),
          Flag.of(
              "--password-file FILE",
              "serve.password-file",
              "A file whose first line is the password that clients need. Without the --client-tls-... options, the certificate of this node then encrypts their connections, if it has one. Default: the environment variable PAXOS_PASSWORD."),
          Flag.of(
              "--client-tls-cert-file FILE",
              "serve.tls.cert-file",
              "Encrypt the connections of clients with this certificate, which names the host that they dial. Without a password, each client needs a certificate too. Requires --client-tls-key-file and --client-tls-ca-cert-file."),
          Flag.of(
              "--client-tls-key-file FILE",
              "serve.tls.key-file",
              "The private key of that certificate, not encrypted."),
          Flag.of(
              "--client-tls-ca-cert-file FILE",
              "serve.tls.ca-cert-file",
              "The authorities of that certificate and of the clients. They must not be those of the members, whose certificates open the whole log."));

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this help and exit.")
  @SuppressWarnings("UnusedVariable") // picocli acts on it
  private boolean helpRequested;

  private final ServerProcess process =
      new ServerProcess(this, FLAGS, "PAXOS", PaxosConfig.defaults());

  private CoordinationServer() {}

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
    return process.serve(CoordinationServer::prepare);
  }

  ServerOptions options(Map<String, String> environment) throws IOException {
    return process.options(environment);
  }

  /** Checks all options before anything touches the data directory. */
  static ServerProcess.Starter prepare(ServerOptions options) throws IOException {
    ClientPort clients = new ClientPort(options);
    if (!options.isWitness()) {
      return () -> RunningMember.start(options.place(), clients);
    }
    // No refusal, because all nodes of a cluster may share one file of options.
    options
        .settings()
        .warn(
            key -> key.matches("port|bind|serve\\..*"),
            "has no effect, because a witness serves no clients",
            LoggerFactory.getLogger(CoordinationServer.class)::warn);
    return () -> RunningMember.witness(options.place());
  }
}
