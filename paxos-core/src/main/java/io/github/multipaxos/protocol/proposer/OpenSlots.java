package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks a leader's slots in flight (proposed but not yet chosen), and counts their votes. */
final class OpenSlots {

  /**
   * The approximate limit on the bytes retransmitted to one peer per tick. It keeps retransmissions
   * to a slow peer from delaying the other peers.
   */
  private static final long RESEND_BYTES = 1L << 20;

  /**
   * The longest time between two retransmissions of a slot's decree, as a multiple of the
   * retransmission timeout. The interval doubles after each retransmission, up to this limit.
   * Without this backoff, a slow network would be flooded with retransmissions.
   */
  private static final int MAX_TIMEOUTS = 4;

  private final Membership membership;
  private final long maxSentBytes;
  private final AcceptsInTransit inTransit;
  private final TreeMap<Long, OpenSlot> slots = new TreeMap<>();
  private long bytes;
  private long sentBytes;

  /**
   * Creates a tracker with no slots in flight.
   *
   * @param maxSentBytes the limit on bytes in flight; may be exceeded by at most one decree
   */
  OpenSlots(Membership membership, long maxSentBytes, AcceptsInTransit inTransit) {
    this.inTransit = inTransit;
    this.membership = membership;
    this.maxSentBytes = maxSentBytes;
  }

  /** A slot in flight: its decree, the nodes that accepted it, and its retransmission timer. */
  private static final class OpenSlot {
    private long firstSentTick;
    private final Decree decree;
    private final Set<NodeId> voters = new TreeSet<>();
    private long sentTick;
    private int timeouts; // until the next retransmission; 0 while the decree was never sent

    private OpenSlot(Decree decree) {
      this.decree = decree;
    }

    private boolean isSent() {
      return timeouts > 0;
    }

    private void onSent(long tick) {
      firstSentTick = isSent() ? firstSentTick : tick;
      sentTick = tick;
      timeouts = isSent() ? Math.min(2 * timeouts, MAX_TIMEOUTS) : 1;
    }
  }

  /**
   * A decree to send to one voter: a retransmission, or a first transmission that was deferred
   * because too many bytes were in flight.
   *
   * @param to the voter that has not responded
   * @param slot the slot
   * @param decree its decree
   */
  record Resend(NodeId to, long slot, Decree decree) {}

  /**
   * Starts tracking a proposed slot; a leader proposes in each slot only once (rule P6). Returns
   * whether its decree is to be sent now. If too many bytes are in flight, sending is deferred
   * until {@link #due} returns the decree. A new leader needs this limit, because it may re-propose
   * far more decrees than the log and the network can handle at once.
   */
  boolean open(long slot, Decree decree, long tick) {
    OpenSlot open = new OpenSlot(decree);
    if (slots.putIfAbsent(slot, open) != null) {
      throw new SafetyViolation("slot " + slot + " was proposed twice in one ballot");
    }
    boolean isSent = bytes < maxSentBytes;
    bytes += decree.bytes();
    if (isSent) {
      sentBytes += decree.bytes();
      open.onSent(tick);
    }
    return isSent;
  }

  /**
   * Counts a vote, and returns the decree if this vote makes it chosen; otherwise null (rule P7).
   */
  @Nullable Decree onVote(NodeId from, long slot) {
    OpenSlot open = slots.get(slot);
    if (open == null) {
      return null;
    }
    open.voters.add(from);
    if (!membership.isAcceptQuorum(open.voters)) {
      return null;
    }
    slots.remove(slot);
    bytes -= open.decree.bytes();
    sentBytes -= open.isSent() ? open.decree.bytes() : 0;
    return open.decree;
  }

  /**
   * Returns the decrees to send now, lowest slot first, and marks them as sent. These are
   * retransmissions after a timeout (rule P11), and first transmissions that {@link #open}
   * deferred. Retransmissions skip this node's own acceptor, because local delivery is reliable.
   */
  List<Resend> due(NodeId self, long tick, int retransmitTicks) {
    List<Resend> due = new ArrayList<>();
    long budget = RESEND_BYTES;
    for (var entry : slots.entrySet()) {
      OpenSlot open = entry.getValue();
      boolean isFirst = !open.isSent();
      if (budget <= 0 || (isFirst && sentBytes >= maxSentBytes)) {
        break;
      }
      if (isFirst || tick - open.sentTick >= (long) open.timeouts * retransmitTicks) {
        Set<NodeId> targets =
            isFirst ? membership.voters() : lostBy(self, entry.getKey(), open, tick);
        for (NodeId voter : targets) {
          due.add(new Resend(voter, entry.getKey(), open.decree));
        }
        if (!targets.isEmpty()) {
          open.onSent(tick);
          budget -= open.decree.bytes();
          sentBytes += isFirst ? open.decree.bytes() : 0;
        }
      }
    }
    return due;
  }

  /**
   * Returns the voters to which an accept is sent again: none while the copies in transit can still
   * make a quorum. Repeating it to a dead voter meanwhile would also use up the short intervals.
   */
  private Set<NodeId> lostBy(NodeId self, long slot, OpenSlot open, long tick) {
    Set<NodeId> lost = new TreeSet<>();
    Set<NodeId> expected = new TreeSet<>();
    boolean isInTransit = false;
    for (NodeId voter : membership.voters()) {
      if (voter.equals(self) || open.voters.contains(voter)) {
        expected.add(voter);
      } else if (inTransit.contains(voter, slot, open.firstSentTick, sentBytes, tick)) {
        expected.add(voter);
        isInTransit = true;
      } else {
        lost.add(voter);
      }
    }
    if (isInTransit && membership.isAcceptQuorum(expected)) {
      lost.clear();
    }
    return lost;
  }

  /** Delays the retransmissions, because the votes may be waiting for this node (rule E11). */
  void onHeldUp(long ticks) {
    for (OpenSlot open : slots.values()) {
      open.sentTick += ticks;
    }
  }

  /** Returns the decree proposed in a slot that is not chosen yet, or null. */
  @Nullable Decree decree(long slot) {
    OpenSlot open = slots.get(slot);
    return open == null ? null : open.decree;
  }

  /** Returns the lowest slot in flight; {@link Long#MAX_VALUE} if there is none. */
  long firstSlot() {
    return slots.isEmpty() ? Long.MAX_VALUE : slots.firstKey();
  }

  boolean isEmpty() {
    return slots.isEmpty();
  }

  int size() {
    return slots.size();
  }

  long bytes() {
    return bytes;
  }
}
