package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells an accept that is probably still on a slow line, or waits in a busy node, from one that is
 * lost (rule P11). Accepts are sent in slot order, so a vote in a later slot shows a loss, and one
 * in an earlier slot shows that the line works. Heartbeats wait in the same queues, and show how
 * long an answer takes.
 */
final class AcceptsInTransit {

  /** A voter answers each accept, so about this much at most lies between two of its votes. */
  private static final long MAX_SILENT_BYTES = 1L << 20;

  /** The longest round trip that is measured, in retransmission timeouts. */
  private static final int MAX_TRIP_TIMEOUTS = 4;

  private final ProtocolTiming timing;
  private final TreeMap<Long, Long> roundTicks = new TreeMap<>(); // the first round of each tick
  private final TreeMap<NodeId, Progress> voters = new TreeMap<>();

  private static final class Progress {
    private long highestSlot;
    private long tick;
    private long round;
    private long tripTicks;
  }

  AcceptsInTransit(ProtocolTiming timing) {
    this.timing = timing;
  }

  void onVote(NodeId voter, long slot, long tick) {
    Progress progress = voters.computeIfAbsent(voter, key -> new Progress());
    if (slot > progress.highestSlot) {
      progress.highestSlot = slot;
      progress.tick = tick;
    }
  }

  /** Records when a heartbeat round is sent. */
  void onRound(long round, long tick) {
    if (roundTicks.isEmpty() || roundTicks.lastEntry().getValue() < tick) {
      roundTicks.put(round, tick);
      while (tick - roundTicks.firstEntry().getValue() > maxTripTicks()) {
        roundTicks.pollFirstEntry();
      }
    }
  }

  /** Measures a round trip. Unlike an accept, a round is sent only once. */
  void onAck(NodeId voter, long round, long tick) {
    Progress progress = voters.computeIfAbsent(voter, key -> new Progress());
    if (round > progress.round) {
      Map.Entry<Long, Long> sent = roundTicks.floorEntry(round);
      progress.round = round;
      progress.tripTicks = sent == null ? maxTripTicks() : tick - sent.getValue();
    }
  }

  private long maxTripTicks() {
    return (long) MAX_TRIP_TIMEOUTS * timing.retransmitTicks();
  }

  /**
   * Returns whether the accept of a slot may still be on its way to the voter.
   *
   * @param sentTick when it was first sent
   * @param sentBytes the size of all decrees that are sent and not chosen
   */
  boolean contains(NodeId voter, long slot, long sentTick, long sentBytes, long tick) {
    Progress progress = voters.getOrDefault(voter, new Progress());
    long lineTicks = timing.slowLineTicks(Math.min(sentBytes, MAX_SILENT_BYTES));
    long answerTicks = Math.max(timing.retransmitTicks() / 2, 2 * progress.tripTicks);
    long patience = Math.max(lineTicks, answerTicks);
    return progress.highestSlot < slot && tick - Math.max(sentTick, progress.tick) < patience;
  }
}
