package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.apply.ReplayCheck;
import io.github.multipaxos.node.guard.Guards;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.epoch.HashPart;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Has a state that rests compared with those of the other replicas, stores their hash, and reports
 * what is not compared (rule L10). Called by the protocol thread.
 */
final class StateChecks {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final Applier<?, ?> applier;
  private final Guards<?> guards;
  private final LongConsumer onConfirmed;
  private final int patienceTicks;
  private long slot = -1;
  private long restingTick;
  private boolean isHashed;
  private long comparedTick;
  private long rememberTick;
  private long awaitedSlot;
  private long awaitedTick;
  private volatile boolean isOverdue;
  private volatile Set<HashPart> uncompared = Set.of();
  private volatile Set<NodeId> otherOrders = Set.of();

  StateChecks(
      Applier<?, ?> applier, Guards<?> guards, LongConsumer onConfirmed, int patienceTicks) {
    this.applier = applier;
    this.guards = guards;
    this.onConfirmed = onConfirmed;
    this.patienceTicks = patienceTicks;
  }

  /**
   * Does the work of a tick.
   *
   * @param mayRemember false while a sole member could store the hash of a release that fails
   */
  void onTick(ProtocolCore core, long tick, boolean mayRemember) {
    if (slot != applier.appliedThrough()) {
      slot = applier.appliedThrough();
      restingTick = tick;
      isHashed = false;
    } else if (!isHashed && tick - restingTick >= patienceTicks) {
      isHashed = true;
      if (!core.isNew()) { // a cluster that waits to be founded has no peer to compare with
        applier.hashSoon();
      }
    }
    if (mayRemember && tick >= rememberTick && applier.replayCheck().remember(core.agreed())) {
      rememberTick = tick + patienceTicks;
    }
    applier.replayCheck().rememberKeys();
    applier.replayCheck().rememberValues(guards.values());
    if (Math.max(core.comparedSlot(), core.confirmedSlot()) >= awaitedSlot) {
      awaitedSlot = core.hashedSlot();
      awaitedTick = tick;
    }
    isOverdue = tick - awaitedTick >= 2L * patienceTicks;
    onConfirmed.accept(core.confirmedSlot());
    Set<HashPart> parts = core.uncompared();
    if (parts.isEmpty()) {
      comparedTick = tick;
    }
    // A majority for one part may come a little later than that for another.
    uncompared = tick - comparedTick >= patienceTicks ? parts : Set.of();
    guards.setResultsUncompared(uncompared.contains(HashPart.RESULTS));
    boolean wasAlike = otherOrders.isEmpty();
    otherOrders = core.otherOrders();
    if (wasAlike) {
      otherOrder().ifPresent(it -> LOG.warn("{}", it.message()));
    }
  }

  /**
   * Returns whether a hash of this node has long waited for a majority. A follower learns of a tie
   * in no other way, and its own state may then be the wrong one. Called by any thread.
   */
  boolean isOverdue() {
    return isOverdue;
  }

  /** Called by any thread. */
  List<NodeWarning> warnings(boolean isDigestSampled, long snapshotSlot) {
    return Stream.of(
            applier.replayCheck().warning(snapshotSlot), otherOrder(), uncompared(isDigestSampled))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<NodeWarning> otherOrder() {
    Set<NodeId> others = otherOrders;
    if (others.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        NodeWarning.of(
            NodeWarning.UNSAFE_STATE,
            "the maps or sets in the state of this replica have another order than those of "
                + (others.contains(NodeId.NOBODY) ? "the leader" : "the members " + others)
                + ". "
                + ReplayCheck.ORDER_ADVICE));
  }

  private Optional<NodeWarning> uncompared(boolean isDigestSampled) {
    List<HashPart> parts =
        uncompared.stream().filter(it -> it != HashPart.DIGEST || !isDigestSampled).toList();
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        NodeWarning.of(
            NodeWarning.NOT_COMPARED,
            "this node cannot compare "
                + parts.stream().map(HashPart::text).collect(Collectors.joining(" and "))
                + " with a majority, because the releases differ in digestVersion() or in their"
                + " types. The warning ends within 64 slots once all members run the same release"));
  }
}
