package io.github.multipaxos.server;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A flag of a server, which is a short form of {@code --set key=value}.
 *
 * @param label what the help calls the value; empty for a switch
 * @param shownDefault what the help shows as the default
 */
public record Flag(
    String name, String label, String key, @Nullable String shownDefault, String description) {

  /** The flags of every server. */
  static final List<Flag> COMMON =
      List.of(
          of("--id ID", "id", "The id of this node. Required, except in a fleet."),
          of(
              "--members MEMBERS",
              "members",
              "All members and their peer addresses: id=host:port,id=host:port,… Required, except with --join-as or in a fleet."),
          of(
              "--fleet-address TEMPLATE",
              "fleet.address",
              "Run as a fleet, which replaces a member that has lost its volume, and follows its size. The peer address of every member, with {} for its ordinal: kv-{}.kv.shop.svc:7001. Requires --fleet-self, a size, and the file .volume in a new data directory. Replaces --id, --members, --join and --existing."),
          of(
              "--fleet-self NAME",
              "fleet.self",
              "The ordinal of this member of a fleet, from 0, its host name as in --fleet-address, or the name of its pod: kv-2 is the member with the id 3."),
          of("--fleet-size COUNT", "fleet.size", "How many members the fleet has."),
          of(
              "--fleet-size-file FILE",
              "fleet.size-file",
              "A file with that number, in place of --fleet-size. A change needs no restart."),
          of(
              "--join-as HOST:PORT",
              "join-as",
              "Join a cluster that exists, without --members. The members connect to this node at this address after 'paxos members add' or 'replace'."),
          of(
              "--join",
              "join",
              "Join a cluster that exists. --members contains this node and some of the present members. The node votes after 'paxos members add' or 'replace'."),
          of(
              "--witness",
              "witness",
              "Join a cluster that exists as a witness, which votes and stores the log and the snapshots, but applies no command and never leads. The node votes after 'paxos members witness'."),
          of(
              "--existing",
              "existing",
              "Refuse to start if the data directory is missing or empty, and so never found a cluster. Otherwise a new cluster waits for the file new-cluster in one data directory, unless all members are on loopback. The environment variable PAXOS_BOOTSTRAP=false does the same, except for a node that joins."),
          of(
              "--skip-commands NAMES",
              "skip-commands",
              "Skip the commands that stop every member. Copy the value from their error."),
          of(
              "--data DIR",
              "data",
              "The data directory of this node. Required. It is created if it does not exist, except with --existing or in a fleet."),
          of(
              "--listen ADDRESS",
              "listen",
              "The address to listen on for the other members, for example 10.0.0.1 or 10.0.0.1:7001. Default: the address in --members; with TLS, its port on all interfaces, unless it is a loopback address."),
          of(
              "--durability MODE=fsync",
              "durability",
              "fsync, or unsafe-no-sync, which may lose acknowledged writes in a power failure."),
          of(
              "--snapshot-every SIZE=256MiB",
              "snapshot-bytes",
              "The log size after which the node takes a snapshot and deletes older log segments; at least the size of the last snapshot."),
          of(
              "--segment-size SIZE",
              "segment-bytes",
              "The size of a log segment file, at most 1GiB. Default: 64MiB, or half of --snapshot-every if that is less."),
          of(
              "--upgrade-delay TIME=300s",
              "upgrade-delay",
              "For how long all members must have run a newer release before the cluster uses what it adds, after which none can go back; 0s waits for 'paxos members upgrade'."),
          of(
              "--tls-cert-file FILE",
              "tls.cert-file",
              "Encrypt the connections between members, and let only members with a certificate join. The certificate of this node in PEM format, with the URI paxos://CLUSTER/ID or the host in --members. Requires --tls-key-file and --tls-ca-cert-file. Default: no TLS."),
          of(
              "--tls-key-file FILE",
              "tls.key-file",
              "The private key of the certificate, not encrypted. It may be in the same file."),
          of(
              "--tls-ca-cert-file FILE",
              "tls.ca-cert-file",
              "The certificates of the authorities whose certificates are accepted."),
          of(
              "--tls-key-store FILE",
              "tls.key-store",
              "A PKCS #12 key store, in place of --tls-cert-file and --tls-key-file."),
          of(
              "--tls-key-store-password-file FILE",
              "tls.key-store-password-file",
              "A file whose first line is the password of the key store. Default: the environment variable PAXOS_TLS_KEY_STORE_PASSWORD."),
          of(
              "--trusted-network",
              "trusted-network",
              "Allow connections from other machines without encryption and authentication. Only for networks that no one else can reach."),
          of(
              "--status-port PORT",
              "status-port",
              "Serve a status page for browsers on this port, with the probes /live and /ready, and /metrics for Prometheus; 0 selects a free port. The command paxos expects 8081. Default: off."),
          of(
              "--status-bind ADDRESS=127.0.0.1",
              "status-bind",
              "The address to listen on for the status page. Other machines need the password in the environment variable PAXOS_STATUS_PASSWORD to see it, which only --status-tls encrypts."),
          of(
              "--status-tls",
              "status.tls",
              "Encrypt the status page with the certificate of this node. Without a password, clients then need a certificate with a URI such as paxos://CLUSTER/operator."),
          of(
              "--status-changes",
              "status.changes",
              "Let the command paxos change the members, transfer the leadership, and take snapshots and backups through the status page. Without a password, every program on this machine can do so too."),
          of(
              "--max-clients COUNT",
              "serve.max-connections",
              "The maximum number of connected clients; further clients are refused. Default: 10000, or fewer if the open file limit of the process is too low."));

  /**
   * Returns a flag.
   *
   * @param usage {@code --name}, {@code --name LABEL} or {@code --name LABEL=default}
   */
  public static Flag of(String usage, String key, String description) {
    String[] parts = usage.split("[ =]", 3);
    return new Flag(
        parts[0],
        parts.length > 1 ? parts[1] : "",
        key,
        parts.length > 2 ? parts[2] : null,
        description);
  }

  /** Returns {@code --cluster}, whose default keeps the nodes of different servers apart. */
  public static Flag cluster(String name) {
    return of(
        "--cluster NAME=" + name,
        "cluster",
        "The name of the cluster. Nodes of other clusters are refused.");
  }

  OptionSpec option() {
    OptionSpec.Builder option =
        OptionSpec.builder(name)
            .description(description + (shownDefault == null ? "" : " Default: ${DEFAULT-VALUE}."))
            .defaultValue(shownDefault);
    return (label.isEmpty()
            ? option.type(boolean.class)
            : option.type(String.class).paramLabel(label))
        .build();
  }
}
