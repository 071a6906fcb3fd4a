package io.github.multipaxos.protocol.election;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;

/**
 * Tracks which leader this node follows and when the last message from this leader arrived, and
 * determines when this node campaigns. Safety does not depend on this timer.
 */
final class ElectionTimer {

  /** The maximum number of times that backoff doubles the election timeout's jitter. */
  private static final int BACKOFF_DOUBLINGS = 3;

  private final int electionTicks;
  private final boolean isOnlyVoter;
  private final Jitter jitter;
  private Ballot leader = Ballot.NONE;
  private Ballot resigned = Ballot.NONE;
  private Ballot gone = Ballot.NONE; // the former leader, while a hint says that it has ended
  private Ballot promised = Ballot.NONE;
  private long promisedTick;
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

  /**
   * Returns the slot of the barrier, the no-op after the recovered slots; 0 while it is not known.
   */
  long barrierSlot() {
    return barrierSlot;
  }

  /**
   * Records {@code ballot} as the current leader's ballot, and resets the election timeout. Called
   * for a message from that leader. Returns whether the leader's ballot has changed.
   */
  boolean onLeader(Ballot ballot, long tick) {
    boolean isNew = !ballot.equals(leader);
    if (isNew) {
      leader = ballot;
      barrierSlot = 0;
    }
    gone = Ballot.NONE;
    failures = 0;
    lastContactTick = tick;
    reset(tick);
    return isNew;
  }

  /**
   * Returns whether {@code ballot} is outdated: this node follows a later leader, or the leader of
   * that ballot or a higher one has reported that it no longer leads.
   */
  boolean isStale(Ballot ballot) {
    return ballot.isBelow(leader) || !ballot.isAbove(resigned);
  }

  /** Records that the leader of {@code ballot} has reported that it no longer leads. */
  void onLeaderResigned(Ballot ballot) {
    if (resigned.isBelow(ballot)) {
      resigned = ballot;
    }
    if (!leader.isAbove(resigned)) {
      clearLeader();
    }
  }

  /**
   * Records that this node has promised another node's ballot. If the ballot is new or its
   * candidate is still asking, resets the election timeout so that the candidate has time to win.
   *
   * @param isAsked whether the prepare was for that ballot. A candidate repeats it while the disk
   *     of this node is slow, and for each page of a large promise
   */
  void onPromised(Ballot ballot, boolean isAsked, long tick) {
    if (promised.isBelow(ballot) || isAsked) {
      promised = ballot;
      promisedTick = tick;
      reset(tick);
    }
  }

  /** Forgets the leader because of a hint, without resetting the election timeout (rule E9). */
  void onLeaderGone() {
    gone = leader;
    clearLeader();
  }

  /** Returns whether a hint has made this node forget that node as its leader. */
  boolean isGone(NodeId node) {
    return gone.node().equals(node);
  }

  /**
   * Undoes {@link #onLeaderGone}. Returns whether this node follows that leader again, which it
   * does unless it would have stopped following it in any case.
   */
  boolean revokeHint(Ballot promised, long tick) {
    boolean follows =
        !gone.isBelow(promised) && !isStale(gone) && tick - lastContactTick < electionTicks;
    if (follows) {
      leader = gone;
    }
    gone = Ballot.NONE;
    return follows;
  }

  /** Takes ticks in which this node could read no message out of the silence (rule E11). */
  void onHeldUp(long ticks) {
    lastContactTick += ticks;
    promisedTick += ticks;
    campaignTick += isOnlyVoter ? 0 : ticks;
  }

  /** Records the slot of the current leader's barrier. */
  void onBarrier(long slot) {
    barrierSlot = Math.max(barrierSlot, slot);
  }

  /** Clears the known leader without resetting the election timeout. */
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
   * Returns whether this node must refuse the pre-vote of a candidate (rule E2). This node refuses
   * the pre-vote if, within the last election timeout, it has received a message from a leader or
   * has promised a ballot. Messages from {@code candidate} itself and promises to it do not count.
   *
   * @param isSuspected whether the leader is unusually silent (rule E12)
   */
  boolean rejectsPreVote(long tick, NodeId candidate, boolean isSuspected) {
    boolean isVoid = isGone(promised.node()) || (isSuspected && promised.equals(leader));
    return (!isSuspected && isRecent(leader, lastContactTick, candidate, tick))
        || (!isVoid && isRecent(promised, promisedTick, candidate, tick));
  }

  private boolean isRecent(Ballot ballot, long sinceTick, NodeId candidate, long tick) {
    return !ballot.equals(Ballot.NONE)
        && !ballot.node().equals(candidate)
        && tick - sinceTick < electionTicks;
  }

  boolean isLeaderTimedOut(long tick) {
    return !leader.equals(Ballot.NONE) && tick - lastContactTick >= electionTicks;
  }

  /** Returns the tick at which the election timeout expires. */
  long campaignTick() {
    return campaignTick;
  }

  /** Returns whether the election timeout has expired. */
  boolean isExpired(long tick) {
    return tick >= campaignTick;
  }

  /**
   * Restarts the election timeout after a failed election, and doubles the range of its random
   * part, up to a limit (rule E3).
   */
  void backOff(long tick) {
    failures = Math.min(failures + 1, BACKOFF_DOUBLINGS);
    reset(tick);
  }

  /**
   * Makes a deposed leader campaign again after a short random delay (rule E3). Otherwise the
   * cluster could be without a leader until a former follower times out.
   */
  void campaignSoon(long tick) {
    campaignTick = tick + 1 + jitter.below(Math.max(1, electionTicks / 4));
  }

  /**
   * Restarts the election timeout with a random duration, so that two nodes rarely start elections
   * at the same time (rule E3).
   */
  private void reset(long tick) {
    campaignTick =
        isOnlyVoter
            ? tick + 1 // no other node can campaign
            : tick + electionTicks + jitter.below(electionTicks << failures);
  }
}
