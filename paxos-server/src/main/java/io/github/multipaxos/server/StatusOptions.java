package io.github.multipaxos.server;

import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.text.Secret;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options of the status page. picocli sets the fields. */
public final class StatusOptions {

  /** A command line would show the password to every user of the machine. */
  static final String PASSWORD = "PAXOS_STATUS_PASSWORD";

  @Option(
      names = "--status-port",
      paramLabel = "PORT",
      description =
          "Serve a status page for browsers on this port, with the probes /live and /ready, and"
              + " /metrics for Prometheus; 0 selects a free port. The command paxos expects 8081."
              + " Default: off.")
  private @Nullable Integer port;

  @Option(
      names = "--status-bind",
      defaultValue = "127.0.0.1",
      paramLabel = "ADDRESS",
      description =
          "The address to listen on for the status page. Other machines need the password in the"
              + " environment variable "
              + PASSWORD
              + " to see it, which only --status-tls encrypts. Default: ${DEFAULT-VALUE}.")
  private String bind = "";

  @Option(
      names = "--status-changes",
      description =
          "Let the command paxos change the members, transfer the leadership, and take snapshots and"
              + " backups through the status page. Without a password, every program on this machine"
              + " can do so too.")
  private boolean allowsChanges;

  /**
   * Returns the settings of the page; empty if it is off.
   *
   * @param data the data directory
   * @param tls encrypts the connections, if it is present
   */
  Optional<OperationsOptions> settings(Path data, Optional<Supplier<SSLContext>> tls) {
    if (port == null) {
      return Optional.empty();
    }
    ListenOptions.requirePort("--status-port", port);
    ListenOptions.requireNoPort("--status-bind", bind, "--status-port");
    return Optional.of(
        new OperationsOptions(
            new InetSocketAddress(bind, port),
            TlsOptions.secret(null, PASSWORD, System.getenv()).map(Secret::revealSource),
            Optional.of(data),
            Optional.empty(),
            allowsChanges,
            tls));
  }
}
