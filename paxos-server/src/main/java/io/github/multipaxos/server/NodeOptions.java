package io.github.multipaxos.server;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.Values;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options of a node: who it is, and where it stores. picocli sets the fields. */
public final class NodeOptions {

  @Option(names = "--id", required = true, paramLabel = "ID", description = "The id of this node.")
  private int id;

  @Option(
      names = "--members",
      paramLabel = "MEMBERS",
      converter = Converters.MembersConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "All members and their peer addresses: id=host:port,id=host:port,…"
              + " Required, except with --join-as.")
  private @Nullable Members members;

  @Option(
      names = "--join-as",
      paramLabel = "HOST:PORT",
      description =
          "Join a cluster that exists, without --members. The members connect to this node at this"
              + " address after 'paxos members add' or 'replace'.")
  private @Nullable String joinAddress;

  @Option(
      names = "--join",
      description =
          "Join a cluster that exists. --members contains this node and some of the present"
              + " members. The node votes after 'paxos members add' or 'replace'.")
  private boolean isJoining;

  @Option(
      names = "--witness",
      description =
          "Join a cluster that exists as a witness, which votes but stores no state and never leads."
              + " The node votes after 'paxos members witness'.")
  private boolean isWitness;

  @Option(
      names = "--existing",
      description =
          "Refuse to start if the data directory is missing or empty, and so never found a cluster."
              + " Give it to a first member at every start but the very first. The environment"
              + " variable PAXOS_BOOTSTRAP=false does the same, except for a node that joins.")
  private boolean isExisting;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description =
          "The data directory of this node. It is created if it does not exist, except with --existing.")
  private @Nullable Path data;

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS",
      converter = Converters.AddressConverter.class,
      description =
          "The address to listen on for the other members, for example 10.0.0.1 or 10.0.0.1:7001."
              + " Default: the port in --members, on all interfaces, or on the loopback interface if"
              + " the address in --members is a loopback address.")
  private @Nullable InetSocketAddress listen;

  @Option(
      names = "--cluster",
      defaultValue = "default",
      paramLabel = "NAME",
      converter = Converters.ClusterConverter.class,
      description =
          "The name of the cluster. Nodes of other clusters are refused. Default:"
              + " ${DEFAULT-VALUE}.")
  private @Nullable ClusterId cluster;

  @Option(
      names = "--durability",
      defaultValue = "fsync",
      paramLabel = "MODE",
      converter = Converters.DurabilityOption.class,
      description =
          "fsync, or unsafe-no-sync, which may lose acknowledged writes in a power failure."
              + " Default: ${DEFAULT-VALUE}.")
  private Durability durability = Durability.FSYNC;

  @Option(
      names = "--snapshot-every",
      defaultValue = "256MiB",
      paramLabel = "SIZE",
      converter = Converters.SizeConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "The log size after which the node takes a snapshot and deletes older log segments, for"
              + " example 256MiB; at least the size of the last snapshot. Default: ${DEFAULT-VALUE}.")
  private long snapshotBytes;

  @Option(
      names = "--segment-size",
      paramLabel = "SIZE",
      converter = Converters.SizeConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "The size of a log segment file, at most 1GiB. Default: 64MiB, or half of"
              + " --snapshot-every if that is less.")
  private @Nullable Long segmentBytes;

  @Option(
      names = "--upgrade-delay",
      defaultValue = "300s",
      paramLabel = "TIME",
      converter = Converters.DurationConverter.class,
      preprocessor = Converters.SeveralWords.class,
      description =
          "For how long all members must have run a newer release before the cluster uses what it"
              + " adds, after which none can go back; 0s waits for 'paxos members upgrade'. Default:"
              + " ${DEFAULT-VALUE}.")
  private Duration upgradeDelay = Duration.ZERO;

  /** Returns the id of the node, which is one of {@link #members}. */
  public int id() {
    Members members = members();
    if (id < 1 || members.get(NodeId.of(id)).isEmpty()) {
      throw new IllegalArgumentException("--id " + id + " is not one of --members " + members);
    }
    return id;
  }

  /** Returns the members that the node knows at its first start. */
  public Members members() {
    if (members != null && joinAddress == null) {
      return members;
    }
    if (members != null || joinAddress == null) {
      throw new IllegalArgumentException(
          "give either --members, or --join-as with the address of this node if it is a new member");
    }
    return Members.of(List.of(Member.parse(NodeId.of(id), joinAddress)));
  }

  /** Returns the name of the cluster. */
  public String cluster() {
    return parsed(cluster).name();
  }

  /** Returns the data directory. */
  public Path data() {
    return parsed(data);
  }

  private static <T> T parsed(@Nullable T value) {
    if (value == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    return value;
  }

  /** Returns whether the node joins a cluster that exists, as a witness always does. */
  public boolean isJoining() {
    return isJoining || isWitness || joinAddress != null;
  }

  /** Returns whether the node votes without a state machine. */
  public boolean isWitness() {
    return isWitness;
  }

  /**
   * Returns whether the node refuses to start with an empty data directory.
   *
   * @param variable the environment variable that forbids a first member to found a cluster
   */
  public boolean isExisting(String variable, Map<String, String> environment) {
    try {
      boolean mayFound = Values.bool(environment.getOrDefault(variable, "true"));
      return isExisting || (!mayFound && !isJoining());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the environment variable " + variable + ": " + e.getMessage(), e);
    }
  }

  /** Returns the configuration as far as these options set it. */
  public PaxosConfig.Builder config() {
    if (segmentBytes != null && (segmentBytes < 32 << 10 || segmentBytes > 1 << 30)) {
      throw new IllegalArgumentException(
          "--segment-size must be from 32KiB to 1GiB, was " + segmentBytes + " bytes");
    }
    if (snapshotBytes < 1 << 10) {
      throw new IllegalArgumentException(
          "--snapshot-every must be at least 1KiB, was "
              + snapshotBytes
              + " bytes; add a unit, as in 256MiB");
    }
    return PaxosConfig.builder().snapshotBytes(snapshotBytes).upgradeDelay(upgradeDelay);
  }

  NettyOptions transport() {
    NettyOptions.Builder options = NettyOptions.builder();
    return (listen == null ? options : options.listen(listen)).build();
  }

  FileLogOptions log() {
    FileLogOptions options = FileLogOptions.DEFAULT.withDurability(durability);
    long bytes = segmentBytes == null ? defaultSegmentBytes(options) : segmentBytes;
    return options.withSegmentBytes(bytes / options.blockBytes() * options.blockBytes());
  }

  /**
   * Returns a segment size of at most half of {@code --snapshot-every}. The log deletes whole
   * segments only, so larger segments would keep more log than configured.
   */
  private long defaultSegmentBytes(FileLogOptions options) {
    return Math.max(1 << 20, Math.min(options.segmentBytes(), snapshotBytes / 2));
  }
}
