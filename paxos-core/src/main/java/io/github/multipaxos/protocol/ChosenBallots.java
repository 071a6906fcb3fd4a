package io.github.multipaxos.protocol;

import io.github.multipaxos.model.Ballot;

/**
 * Records the last slot that was chosen in the latest ballot, and the last slot that was chosen in
 * any lower ballot (rule L12). Includes a slot only if this node can prove the ballot in which its
 * decree was chosen: the node voted in that ballot, and the leader of that ballot has counted a
 * quorum or announced the slot as chosen.
 */
final class ChosenBallots {

  private Ballot latest = Ballot.NONE;
  private long throughInLatest;
  private long throughBefore;

  /** Returns an independent copy. */
  ChosenBallots copy() {
    ChosenBallots copy = new ChosenBallots();
    copy.latest = latest;
    copy.throughInLatest = throughInLatest;
    copy.throughBefore = throughBefore;
    return copy;
  }

  /** Records that the decree of this slot was chosen in this ballot. */
  void add(Ballot ballot, long slot) {
    if (ballot.isAbove(latest)) {
      throughBefore = Math.max(throughBefore, throughInLatest);
      latest = ballot;
      throughInLatest = slot;
    } else if (ballot.equals(latest)) {
      throughInLatest = Math.max(throughInLatest, slot);
    } else {
      throughBefore = Math.max(throughBefore, slot);
    }
  }

  /** Removes the slots up to this one. */
  void removeThrough(long slot) {
    throughInLatest = throughInLatest > slot ? throughInLatest : 0;
    throughBefore = throughBefore > slot ? throughBefore : 0;
  }

  /** Returns the last slot known to be chosen in a ballot below this one; 0 if none is. */
  long throughBelow(Ballot ballot) {
    if (ballot.isAbove(latest)) {
      return Math.max(throughBefore, throughInLatest);
    }
    return ballot.equals(latest) ? throughBefore : 0;
  }
}
