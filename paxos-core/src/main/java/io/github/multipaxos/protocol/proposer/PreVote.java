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

  private final Membership membership;
  private final PreVoteRequest request;
  private final long endTick;
  private final Set<NodeId> supporters = new TreeSet<>();

  PreVote(ProtocolConfig config, Ballot ballot, long attempt, long tick) {
    this.membership = config.membership();
    this.request = new PreVoteRequest(ballot, attempt);
    this.endTick = tick + config.timing().electionTicks();
    supporters.add(config.self());
  }

  PreVoteRequest request() {
    return request;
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
    return membership.isPrepareQuorum(supporters);
  }

  boolean isExpired(long tick) {
    return tick >= endTick;
  }
}
