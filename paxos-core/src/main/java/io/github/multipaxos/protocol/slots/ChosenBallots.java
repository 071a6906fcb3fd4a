package io.github.multipaxos.protocol.slots;

import io.github.multipaxos.model.Ballot;

/**
 * Helps to detect a new leader that lacks committed entries (rule L12). Tracks the highest slot
 * committed by the latest leader, and the highest slot committed by any earlier leader. A slot is
 * tracked only if this node is certain of the ballot that committed it: this node voted in that
 * ballot, and the ballot's leader counted a quorum or announced the commit.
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

  /** Stops tracking the slots up to and including {@code slot}. */
  void removeThrough(long slot) {
    throughInLatest = throughInLatest > slot ? throughInLatest : 0;
    throughBefore = throughBefore > slot ? throughBefore : 0;
  }

  /**
   * Returns the last slot known to be chosen in a ballot lower than {@code ballot}; 0 if there is
   * none. Also returns 0 if a ballot above {@code ballot} has already committed a slot, because
   * this class does not keep enough history to answer for older ballots.
   */
  long throughBelow(Ballot ballot) {
    if (ballot.isAbove(latest)) {
      return Math.max(throughBefore, throughInLatest);
    }
    return ballot.equals(latest) ? throughBefore : 0;
  }
}
