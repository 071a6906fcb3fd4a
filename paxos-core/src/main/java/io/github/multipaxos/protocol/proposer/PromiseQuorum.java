package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the complete promises for a candidate's ballot, and finds slots for which too many
 * acceptors have lost their votes (rule A8).
 */
final class PromiseQuorum {

  private final Membership membership;
  private final SortedMap<NodeId, PromisePages> promises = new TreeMap<>();
  private long faultyThrough;

  PromiseQuorum(Membership membership) {
    this.membership = membership;
  }

  void add(NodeId node, PromisePages promise) {
    promises.put(node, promise);
    faultyThrough = Math.max(faultyThrough, promise.faultyThrough());
  }

  Set<NodeId> all() {
    return Collections.unmodifiableSet(promises.keySet());
  }

  /**
   * Returns the first slot above {@code chosenThrough} for which the acceptors with intact votes do
   * not form a prepare quorum; 0 if there is none (rule A8).
   */
  long firstUnknown(long chosenThrough) {
    for (long slot = chosenThrough + 1; slot <= faultyThrough; slot++) {
      Set<NodeId> known = new TreeSet<>(promises.keySet());
      known.removeAll(lostBy(slot));
      if (!membership.isPrepareQuorum(known)) {
        return slot;
      }
      if (isQuorumIntactFrom(slot)) {
        return 0;
      }
    }
    return 0;
  }

  /**
   * Returns whether the acceptors that have lost no vote at or above {@code slot} form a prepare
   * quorum. If these acceptors form a quorum, {@link #firstUnknown} can stop early instead of
   * checking a very large range slot by slot.
   */
  private boolean isQuorumIntactFrom(long slot) {
    Set<NodeId> intact = new TreeSet<>();
    promises.forEach(
        (node, promise) -> {
          if (promise.faultyThrough() < slot) {
            intact.add(node);
          }
        });
    return membership.isPrepareQuorum(intact);
  }

  /** Returns the nodes that have promised and may have lost a vote in the slot. */
  Set<NodeId> lostBy(long slot) {
    Set<NodeId> faulty = new TreeSet<>();
    promises.forEach(
        (node, promise) -> {
          if (promise.isFaulty(slot)) {
            faulty.add(node);
          }
        });
    return faulty;
  }
}
