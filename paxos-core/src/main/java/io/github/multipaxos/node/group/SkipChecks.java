package io.github.multipaxos.node.group;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.state.skip.BadCommands;
import java.time.Duration;
import java.util.Optional;

/**
 * Collects and stores the evidence that keeps an applied command from being skipped (rule L18).
 * Called by the protocol thread, unless a method says otherwise.
 */
final class SkipChecks {

  private static final Duration LEAST_MARK_INTERVAL = Duration.ofMillis(100);

  /** For how many election timeouts a skip waits for members that are still being restarted. */
  private static final int PATIENCE = 30;

  private final BadCommands<?> bad;
  private final Applier<?, ?> applier;
  private final Runnable handOver;
  private final int markTicks;
  private final int listeningTicks;
  private final long patienceTicks;
  private long listenedTick = Long.MAX_VALUE;
  private Optional<NodeId> leader = Optional.empty();
  private boolean hasMet;
  private boolean hasHandedOver;

  SkipChecks(
      BadCommands<?> bad,
      Applier<?, ?> applier,
      PaxosConfig config,
      Ticks ticks,
      Runnable handOver) {
    this.bad = bad;
    this.applier = applier;
    this.handOver = handOver;
    markTicks = Math.max(ticks.of(LEAST_MARK_INTERVAL), ticks.of(config.heartbeat()));
    patienceTicks = (long) PATIENCE * ticks.of(config.electionTimeout());
    listeningTicks = 2 * ticks.of(config.electionTimeout()); // a state at rest is hashed after one
  }

  /** Called by the threads of the transport. */
  void onMessage(NodeId from, Message message) {
    if (message instanceof Message.Heartbeat heartbeat) {
      bad.mark().onPeer(from, heartbeat.agreed());
    } else if (message instanceof Message.HeartbeatAck ack) {
      bad.mark().onPeer(from, ack.state());
    }
  }

  void onTick(StatusView status, long tick) {
    StatusView.View view = status.view();
    bad.mark().onTick(tick, markTicks);
    boolean awaitsMember =
        tick < patienceTicks && bad.nextNamedSlot() > 0 && !status.absent().isEmpty();
    boolean isNewLeader = !view.leaderNode().equals(leader);
    leader = view.leaderNode();
    hasMet |= tick >= patienceTicks || (!awaitsMember && leader.isPresent());
    // Peers that have heard an objection may stop at the command, and leave no quorum.
    boolean hasObjected = hasMet && applier.isObjecting();
    if (!hasObjected && (awaitsMember || isNewLeader)) {
      listenedTick = Long.MAX_VALUE;
    }
    // A recovered member is alone, and leads only after its replay.
    if (hasObjected || leader.isPresent() || applier.awaitsJump()) {
      if (tick >= listenedTick) {
        applier.onListened();
      }
      if (tick >= listenedTick || listenedTick == Long.MAX_VALUE) {
        listenedTick = tick + listeningTicks;
      }
    }
    // Followers hear only of a majority's hash. A new leader hears that of this node alone.
    if (!hasHandedOver
        && view.role() == Role.LEADER
        && (applier.isObjecting() || bad.hasRefused())) {
      hasHandedOver = true;
      handOver.run();
    }
  }

  /** Stores the final mark. Called by the thread that shuts the node down. */
  void close() {
    bad.mark().saveFinal();
  }
}
