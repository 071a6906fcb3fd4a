package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pre-vote state: checks that a prepare quorum would promise a new ballot before this node
 * starts phase 1 with it (rule E1). A node that cannot reach a quorum therefore does not raise its
 * ballot, and does not disrupt the leader when the partition heals.
 */
final class PreVote implements ProposerState {

  /**
   * An early pre-vote is repeated after this fraction of its age, because the voters that refuse it
   * or are not connected yet will probably grant it a moment later.
   */
  private static final int EARLY_REPEAT_DIVISOR = 8;

  private final Membership membership;
  private final PreVoteCause cause;
  private final int retransmitTicks;
  private final long startTick;
  private final PreVoteRequest request;
  private final Set<NodeId> supporters = new TreeSet<>();
  private long endTick;
  private long sentTick;

  PreVote(ProtocolConfig config, Ballot ballot, long attempt, PreVoteCause cause, long tick) {
    this.cause = cause;
    this.retransmitTicks = config.timing().retransmitTicks();
    this.startTick = tick;
    this.sentTick = tick;
    this.membership = config.membership();
    this.request = new PreVoteRequest(ballot, attempt);
    this.endTick = tick + config.timing().electionTicks();
    supporters.add(config.self());
  }

  PreVoteRequest request() {
    return request;
  }

  PreVoteCause cause() {
    return cause;
  }

  void onPreVoteResponse(NodeId from, PreVoteResponse answer) {
    if (answer.granted()
        && answer.attempt() == request.attempt()
        && answer.ballot().equals(request.ballot())) {
      supporters.add(from);
    }
  }

  boolean isSupportedBy(NodeId node) {
    return supporters.contains(node);
  }

  boolean isSupported() {
    if (cause == PreVoteCause.RESTART) {
      return supporters.containsAll(membership.voters());
    }
    // A hint may concern only one link, so a voter that is a quorum alone needs a second opinion.
    boolean isConfirmed = cause == PreVoteCause.TIMEOUT || supporters.size() > 1;
    return isConfirmed && membership.isPrepareQuorum(supporters);
  }

  /** Returns whether it is time to send the request again, and if so, restarts that time. */
  boolean isDue(long tick) {
    long early = Math.max(1, (tick - startTick) / EARLY_REPEAT_DIVISOR);
    long interval =
        cause == PreVoteCause.TIMEOUT ? retransmitTicks : Math.min(early, retransmitTicks);
    boolean isDue = tick - sentTick >= interval;
    if (isDue) {
      sentTick = tick;
    }
    return isDue;
  }

  void onHeldUp(long ticks) {
    endTick += ticks;
  }

  /** An early pre-vote does not fail: the one after the election timeout replaces it. */
  boolean isExpired(long tick) {
    return cause == PreVoteCause.TIMEOUT && tick >= endTick;
  }
}
