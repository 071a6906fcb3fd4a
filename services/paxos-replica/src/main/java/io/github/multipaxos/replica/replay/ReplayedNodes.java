package io.github.multipaxos.replica.replay;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.run.ReplayPlan;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.store.Backing;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.cluster.PausingClock;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The replicas of a {@link TestCluster} that continues a replay, at the time of its last slot.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public final class ReplayedNodes<S, C, R> extends ClusterFixture<Replica<S, C, R>> {

  /**
   * No snapshot may replace the log of a test, because {@link TestCluster#saveRelease} needs it.
   */
  public static final PaxosConfig WITHOUT_SNAPSHOTS =
      CONFIG.with(Settings.of(Map.of("snapshot-bytes", "0")));

  /** The command version of the data stays until the test raises it. */
  public static final PaxosConfig WITHOUT_UPGRADES =
      WITHOUT_SNAPSHOTS.with(Settings.of(Map.of("upgrade-delay", "0s")));

  private final Supplier<? extends ReplicaMachine<S, C, R>> machines;
  private final SessionLimits limits;
  private final PausingClock clock;

  private ReplayedNodes(
      Supplier<? extends ReplicaMachine<S, C, R>> machines, SessionLimits limits, Instant begin) {
    super("memory", null);
    this.machines = machines;
    this.limits = limits;
    this.clock = new PausingClock(begin.toEpochMilli());
  }

  public static <S, C, R> ClusterFixture<Replica<S, C, R>> start(
      Replayer.Outcome<S> from,
      Supplier<? extends ReplicaMachine<S, C, R>> machines,
      ReplayPlan options) {
    Instant time = from.replay().time(); // data without any command has none
    Instant begin = time.equals(Instant.EPOCH) ? Instant.now() : time;
    ReplayedNodes<S, C, R> nodes = new ReplayedNodes<>(machines, options.limits(), begin);
    nodes.own(from.files());
    try {
      nodes.foundOn(from.disks());
      return nodes;
    } catch (RuntimeException | Error e) {
      nodes.close();
      throw e;
    }
  }

  @Override
  protected Replica<S, C, R> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    var served = new PausingMachine<>(machines.get(), clock);
    served.moveToTemporaryFiles(Backing.BATCH_BYTES);
    return ReplicaHandle.startInTest(
        served, limits, place.andThen(node -> clock.attach(node.config(WITHOUT_UPGRADES))));
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Replica<S, C, R> member) {
    return member.node();
  }

  @Override
  protected Instant now() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }
}
