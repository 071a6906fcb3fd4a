package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.TreeMap;

/**
 * Tells an accept that is probably still on a slow line from one that is lost (rule P11). Accepts
 * are sent in slot order, so a vote in a later slot shows a loss, and one in an earlier slot shows
 * that the line works.
 */
final class AcceptsInTransit {

  /** A voter answers each accept, so about this much at most lies between two of its votes. */
  private static final long MAX_SILENT_BYTES = 1L << 20;

  private final ProtocolTiming timing;
  private final TreeMap<NodeId, Progress> voters = new TreeMap<>();

  private static final class Progress {
    private long highestSlot;
    private long tick;
  }

  AcceptsInTransit(ProtocolTiming timing) {
    this.timing = timing;
  }

  /** Records a vote, unless the decrees that are not chosen are too small to be held up. */
  void onVote(NodeId voter, long slot, long openBytes, long tick) {
    if (timing.slowLineTicks(openBytes) > 0) {
      Progress progress = voters.computeIfAbsent(voter, key -> new Progress());
      progress.highestSlot = Math.max(progress.highestSlot, slot);
      progress.tick = tick;
    }
  }

  /**
   * Returns whether the accept of a slot may still be on its way to the voter.
   *
   * @param sentTick when it was first sent
   * @param sentBytes the size of all decrees that are sent and not chosen
   */
  boolean contains(NodeId voter, long slot, long sentTick, long sentBytes, long tick) {
    Progress progress = voters.getOrDefault(voter, new Progress());
    long patience = timing.slowLineTicks(Math.min(sentBytes, MAX_SILENT_BYTES));
    return progress.highestSlot < slot && tick - Math.max(sentTick, progress.tick) < patience;
  }
}
