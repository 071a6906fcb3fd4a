package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A data directory, and the cluster to which it belongs. */
final class Directory {

  private static final FileLogOptions OPTIONS =
      new FileLogOptions(16 << 10, SimulatedDirectory.SECTOR_BYTES, Durability.FSYNC, 1L << 30);

  private final RandomSource random;
  private final SimulatedDirectory files;
  private final @Nullable Cluster founded;
  private final boolean isUsurper;
  private @Nullable Cluster owner;
  private long incarnation;
  private boolean knowsMembership;

  private Directory(Machines site, @Nullable Cluster founded, boolean isUsurper) {
    this.random = site.random().fork();
    this.files = new SimulatedDirectory("/data", random.fork()::nextLong);
    this.founded = founded;
    this.owner = founded;
    this.isUsurper = isUsurper;
  }

  /** Returns the directory of a first member. */
  static Directory founding(Machines site, Cluster cluster) {
    return new Directory(site, cluster, false);
  }

  /**
   * Returns the directory of a new node. It will belong to the first cluster that gives it state.
   */
  static Directory joining(Machines site) {
    return new Directory(site, null, false);
  }

  /** Returns a directory that exists by mistake, and on which no cluster may count. */
  static Directory usurping(Machines site) {
    return new Directory(site, null, true);
  }

  DurableLog log(TimelineThreads threads) {
    return SimulatedLog.in(files, OPTIONS, threads, random::nextLong);
  }

  /** Ends the process that uses the directory. What was not synced may be lost. */
  void crash() {
    if (random.chance(0.5)) {
      files.restartMachine();
    } else {
      files.killProcess();
    }
  }

  boolean isFounderOf(Cluster cluster) {
    return cluster.equals(founded);
  }

  boolean isUsurper() {
    return isUsurper;
  }

  /** Returns the cluster whose state the directory holds. */
  Optional<Cluster> owner() {
    return Optional.ofNullable(owner);
  }

  boolean belongsTo(Cluster cluster) {
    return cluster.equals(owner);
  }

  void setOwner(@Nullable Cluster cluster) {
    owner = cluster;
  }

  /** Returns whether the node has known a configuration of its cluster that has it as a member. */
  boolean knowsMembership() {
    return knowsMembership;
  }

  void onMemberOf(ClusterConfiguration known) {
    knowsMembership = knowsMembership || (owner != null && owner.hasHad(known));
  }

  /** Returns the incarnation; 0 before the first start. */
  long incarnation() {
    return incarnation;
  }

  void onOpened(long drawn) {
    incarnation = drawn;
  }
}
