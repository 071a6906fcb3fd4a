package io.github.multipaxos.node.base;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.wrapper.DiskTables;
import io.github.multipaxos.wrapper.MachineParts;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The settings and components with which a node is started.
 *
 * @param <C> the command type
 * @param <R> the result type
 * @param cluster the id of the cluster
 * @param self the id of this node
 * @param members all members, including this node. After the first configuration change, the log
 *     defines the membership, and this list only supplies addresses
 * @param isJoining whether this node joins an existing cluster, rather than being one of its
 *     initial members
 * @param machine the application's state machine
 * @param codec encodes the application's commands
 * @param log stores the node's records and snapshots durably
 * @param transport exchanges messages with the other members
 * @param config the configuration
 * @param listener receives the events of the node
 * @param time the clocks of the node
 * @param levels the feature levels of the library at which the node serves
 * @param isExisting whether the node refuses to start with an empty log
 * @param attachments the deadlines and feeds of the state machine
 * @param suspectsSilence whether an unusual silence of the leader starts an election (rule E12)
 */
public record NodeSettings<C, R>(
    ClusterId cluster,
    NodeId self,
    Members members,
    boolean isJoining,
    StateMachine<C, R> machine,
    Codec<C> codec,
    DurableLog log,
    Transport transport,
    PaxosConfig config,
    NodeListener listener,
    TimeSource time,
    Levels levels,
    boolean isExisting,
    Attachments<C> attachments,
    boolean suspectsSilence) {

  /** A JVM may pause for nearly this long at any time, however short the heartbeat is. */
  private static final Duration SHORTEST_SUSPICION = Duration.ofMillis(300);

  /**
   * The maximum snapshot transfer rate, in bytes per tick. The cap only prevents {@code long}
   * overflow, and is too high to slow down a transfer.
   */
  private static final long MAX_BYTES_PER_TICK = 1L << 30;

  /** Checks that the members include this node. */
  public NodeSettings {
    if (members.get(self).isEmpty()) {
      throw new IllegalArgumentException("node " + self + " is not among the members " + members);
    }
  }

  /**
   * Creates the settings of a node of the newest level, without attachments, that may found a
   * cluster.
   */
  public NodeSettings(
      ClusterId cluster,
      NodeId self,
      Members members,
      boolean isJoining,
      StateMachine<C, R> machine,
      Codec<C> codec,
      DurableLog log,
      Transport transport,
      PaxosConfig config,
      NodeListener listener,
      TimeSource time) {
    this(
        cluster,
        self,
        members,
        isJoining,
        machine,
        codec,
        log,
        transport,
        config,
        listener,
        time,
        Levels.OWN,
        false,
        Attachments.none(),
        suspectsSilenceByDefault(config));
  }

  /** Returns these settings on a test's clock. A wall clock that the application has set stays. */
  public NodeSettings<C, R> on(TimeSource clock) {
    TimeSource wall = time.equals(TimeSource.SYSTEM) ? clock : time;
    TimeSource both =
        new TimeSource() {
          @Override
          public long nanos() {
            return clock.nanos();
          }

          @Override
          public long wallMillis() {
            return wall.wallMillis();
          }
        };
    return with(both, levels);
  }

  /** Returns the settings of a test's node that stands in for another release. */
  public NodeSettings<C, R> at(Levels others) {
    return with(time, others);
  }

  private NodeSettings<C, R> with(TimeSource clock, Levels others) {
    return new NodeSettings<>(
        cluster,
        self,
        members,
        isJoining,
        machine,
        codec,
        log,
        transport,
        config,
        listener,
        clock,
        others,
        isExisting,
        attachments,
        suspectsSilence);
  }

  /** Returns the newest feature level and command version that this node supports. */
  public Versions supported() {
    int commands = machine.newestCommandVersion();
    if (commands == Versions.ANY_COMMANDS && !isWitness()) {
      throw new IllegalArgumentException(
          "newestCommandVersion() returns "
              + commands
              + ", which is reserved for witnesses; return the newest version that apply() implements");
    }
    return Versions.supported(levels.newest(), commands);
  }

  /** Returns the oldest command version whose code the state machine has (rule RL10). */
  public int oldestCommandVersion() {
    int oldest = machine.innermost().oldestCommandVersion();
    if (oldest < 1 || oldest > machine.newestCommandVersion()) {
      throw new IllegalArgumentException(
          "oldestCommandVersion() returns %d, and newestCommandVersion() returns %d; the oldest version must be from 1 to the newest, so correct one of the two"
              .formatted(oldest, machine.newestCommandVersion()));
    }
    return oldest;
  }

  /** Returns why this node is too old for a cluster that uses these versions, if it is. */
  public Optional<String> whyTooOld(Versions used) {
    boolean mayLackMigration =
        levels.newest() >= used.level()
            && tables().map(MachineParts.Tables::migrations).isPresent();
    String advice =
        ". If this release has deleted a migration, override oldestCommandVersion(), and return the"
            + " version of that migration";
    return supported().whyTooOld(self, used).map(it -> mayLackMigration ? it + advice : it);
  }

  /**
   * Checks that a required setting of the node builder is not null, and returns it.
   *
   * @throws IllegalArgumentException if {@code value} is null
   */
  public static <T> T required(@Nullable T value, String what) {
    if (value == null) {
      throw new IllegalArgumentException(
          "the node builder needs " + what + ", which is missing or null");
    }
    return value;
  }

  /**
   * Returns the ids of the cluster's initial members; empty if this node joins an existing cluster.
   */
  public SortedSet<NodeId> firstVoters() {
    return isJoining ? Collections.emptySortedSet() : new TreeSet<>(members.ids());
  }

  /** Returns whether this node is the only member of a cluster in development (rule RL12). */
  public boolean isDevelopment() {
    return Development.isOf(cluster);
  }

  /** Returns whether this node is a witness, which has no state machine. */
  public boolean isWitness() {
    return machine instanceof NoStateMachine;
  }

  /**
   * Checks that this node has a state machine if it is an initial member of the cluster.
   *
   * @throws IOException if this node is a witness and was not started with {@code joins()}
   */
  public void requireStateMachine() throws IOException {
    if (isWitness() && !isJoining) {
      throw new IOException(
          "node "
              + self
              + " is a witness, but the first members of a cluster need a state machine; start it"
              + " with the setting join-as (joins() of the builder), a new id and an empty directory, and add it with"
              + " changeMembers(to -> to.addWitness(…))");
    }
  }

  /**
   * Checks that this node supports the cluster's active feature level and command version,
   * according to the node's log and snapshots.
   *
   * @throws IOException if the node does not support them, for example after a downgrade
   */
  public void requireSupport(Optional<ClusterConfiguration> recovered) throws IOException {
    Optional<String> problem = recovered.flatMap(it -> whyTooOld(it.versions()));
    if (problem.isPresent()) {
      throw new StartRefusedException(new Stop(Stop.Kind.TOO_OLD, problem.get()));
    }
  }

  /**
   * Returns the cluster's initial configuration; {@link ClusterConfiguration#UNKNOWN} if this node
   * joins an existing cluster.
   */
  public ClusterConfiguration firstConfiguration() {
    return isJoining ? ClusterConfiguration.UNKNOWN : ClusterConfiguration.first(startingIds());
  }

  /** The open log's first voters come before the member list, which may name later members. */
  private SortedSet<NodeId> startingIds() {
    SortedSet<NodeId> recorded = log.firstEpoch().voters();
    return new TreeSet<>(isJoining || recorded.isEmpty() ? members.ids() : recorded);
  }

  /**
   * Returns the membership from the startup settings, which this node uses until it learns a
   * configuration from the log. If this node is joining an existing cluster, the result excludes
   * this node, and is empty if the settings list no other member.
   */
  public Membership initialMembership() {
    SortedSet<NodeId> ids = startingIds();
    if (isJoining) {
      ids.remove(self);
    }
    return Membership.majorityOf(ids);
  }

  /** Returns the part of these settings that the protocol needs. */
  public ProtocolConfig protocolConfig(Identity identity, Ticks ticks) {
    return new ProtocolConfig(
        self,
        identity.boot(),
        initialMembership(),
        timing(ticks),
        new ProtocolLimits(
            config.windowSlots(),
            config.windowBytes(),
            config.batchBytes(),
            config.maxPendingBytes(),
            transferBytesPerTick()),
        identity.incarnation() ^ identity.boot() << 32 ^ self.value(),
        new UpgradeTerms(
            supported(),
            upgradeTicks(ticks),
            (upgradeTicks(ticks) > 0 || oldestCommandVersion() > 1)
                && !log.firstEpoch().voters().isEmpty(),
            Math.max(oldestCommandVersion(), machine.innermost().foundingCommandVersion()),
            ticks.within(transport.redialTime()),
            isDevelopment(),
            levels.lowest()));
  }

  /** Whoever has raised the election timeout has asked for patience. */
  public static boolean suspectsSilenceByDefault(PaxosConfig config) {
    return config.electionTimeout().compareTo(PaxosConfig.defaults().electionTimeout()) <= 0;
  }

  private ProtocolTiming timing(Ticks ticks) {
    int heartbeatTicks = ticks.of(config.heartbeat());
    return new ProtocolTiming(
        heartbeatTicks,
        Math.max(ticks.of(config.electionTimeout()), heartbeatTicks + 1),
        ticks.of(config.retransmit()),
        LeaseTerms.of(
            config.leaseDuration().toMillis(), config.clockDrift(), config.tick().toNanos()),
        suspectsSilence ? Math.max(3 * heartbeatTicks, ticks.of(SHORTEST_SUSPICION)) : 0);
  }

  private long upgradeTicks(Ticks ticks) {
    return config.upgradeDelay().isZero() ? 0 : Math.max(1, ticks.within(config.upgradeDelay()));
  }

  private long transferBytesPerTick() {
    double seconds = config.tick().toNanos() / 1e9;
    double bytes = config.transferBytesPerSecond() * seconds; // as a long it could overflow
    return (long) Math.max(1, Math.min(bytes, MAX_BYTES_PER_TICK));
  }

  /** Returns the name of one of this node's threads. */
  public String threadName(String threadRole) {
    return "paxos-" + cluster + "-" + self + "-" + threadRole;
  }

  /** Returns the parts of the state machine. */
  public MachineParts parts() {
    return MachineParts.inside(machine);
  }

  /** Returns the parts of the state machine's tables, if it has any. */
  public Optional<MachineParts.Tables> tables() {
    return Optional.ofNullable(parts().tables());
  }

  /** Returns the tables if they are on disk, which is settled once the log is open. */
  public Optional<DiskTables> diskTables() {
    return tables().map(MachineParts.Tables::place).map(DiskTables.Place::disk);
  }
}
