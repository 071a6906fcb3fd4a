package io.github.multipaxos.protocol;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;

/**
 * Tracks which leader this node follows and when the last message from this leader arrived, and
 * determines when this node campaigns. Safety does not depend on these times.
 */
final class ElectionTimer {

  /** The maximum number of times that backoff doubles the election timeout's jitter. */
  private static final int BACKOFF_DOUBLINGS = 3;

  private final int electionTicks;
  private final boolean isOnlyVoter;
  private final Jitter jitter;
  private Ballot leader = Ballot.NONE;
  private Ballot resigned = Ballot.NONE;
  private Ballot promised = Ballot.NONE;
  private long promisedTick;
  private long promisedFrom;
  private long barrierSlot;
  private long lastContactTick;
  private long campaignTick;
  private int failures;

  /** Creates the timer of a node that knows no leader yet. */
  ElectionTimer(ProtocolConfig config, long tick) {
    this.electionTicks = config.timing().electionTicks();
    this.isOnlyVoter = config.membership().voters().size() == 1;
    this.jitter = new Jitter(config.seed());
    reset(tick);
  }

  /** Returns the ballot of the leader followed, or {@link Ballot#NONE}. */
  Ballot leader() {
    return leader;
  }

  /** Returns the slot of the leader's barrier; 0 while it is not known. */
  long barrierSlot() {
    return barrierSlot;
  }

  /**
   * Records a message from the leader of that ballot. Returns whether the leader's ballot has
   * changed.
   */
  boolean onLeader(Ballot ballot, long tick) {
    boolean isNew = !ballot.equals(leader);
    if (isNew) {
      leader = ballot;
      barrierSlot = 0;
    }
    failures = 0;
    lastContactTick = tick;
    reset(tick);
    return isNew;
  }

  /**
   * Returns whether the leadership of that ballot has ended: this node follows a later leader, or
   * the leader of that ballot has reported that it no longer leads.
   */
  boolean isStale(Ballot ballot) {
    return ballot.isBelow(leader) || !ballot.isAbove(resigned);
  }

  /** Records that the leader of that ballot has reported that it no longer leads. */
  void onLeaderResigned(Ballot ballot) {
    if (resigned.isBelow(ballot)) {
      resigned = ballot;
    }
    if (!leader.isAbove(resigned)) {
      clearLeader();
    }
  }

  /**
   * Records that this node has promised the ballot of another node, and gives that candidate time
   * to win the election.
   *
   * @param firstSlot the first slot for which the candidate requested votes. If it is higher than
   *     in the previous request, the candidate is making progress
   */
  void onPromised(Ballot ballot, long firstSlot, long tick) {
    boolean isNextPage = promised.equals(ballot) && firstSlot > promisedFrom;
    if (promised.isBelow(ballot) || isNextPage) {
      promised = ballot;
      promisedFrom = firstSlot;
      promisedTick = tick;
      reset(tick);
    }
  }

  /** Records the barrier of the leader that this node follows. */
  void onBarrier(long slot) {
    barrierSlot = Math.max(barrierSlot, slot);
  }

  /** Stops following the leader. The time of the next campaign does not change. */
  void clearLeader() {
    leader = Ballot.NONE;
    barrierSlot = 0;
  }

  /**
   * Stops following the leader, and does not campaign for at least an election timeout, so that
   * another candidate has time to win.
   */
  void loseLeader(long tick) {
    clearLeader();
    reset(tick);
  }

  /**
   * Returns whether this node must refuse the pre-vote of a candidate (rule E2): another node
   * leads, or this node has promised a ballot of another node so recently that the other node may
   * be about to lead.
   */
  boolean rejectsPreVote(long tick, NodeId candidate) {
    return isRecent(leader, lastContactTick, candidate, tick)
        || isRecent(promised, promisedTick, candidate, tick);
  }

  private boolean isRecent(Ballot ballot, long sinceTick, NodeId candidate, long tick) {
    return !ballot.equals(Ballot.NONE)
        && !ballot.node().equals(candidate)
        && tick - sinceTick < electionTicks;
  }

  boolean isLeaderTimedOut(long tick) {
    return !leader.equals(Ballot.NONE) && tick - lastContactTick >= electionTicks;
  }

  /** Returns whether it is time to campaign. */
  boolean isExpired(long tick) {
    return tick >= campaignTick;
  }

  /** Doubles the election timeout's jitter after a failed attempt (rule E3). */
  void backOff(long tick) {
    failures = Math.min(failures + 1, BACKOFF_DOUBLINGS);
    reset(tick);
  }

  /**
   * Schedules an early campaign, because this node was the leader and no other node will campaign
   * for a while (rule E3).
   */
  void campaignSoon(long tick) {
    campaignTick = tick + 1 + jitter.below(Math.max(1, electionTicks / 4));
  }

  /**
   * Draws the next campaign time at random, so that two nodes rarely campaign together (rule E3).
   */
  private void reset(long tick) {
    campaignTick =
        isOnlyVoter
            ? tick + 1 // no other node can campaign
            : tick + electionTicks + jitter.below(electionTicks << failures);
  }
}
