package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a node campaign when the scenario says so, using only inputs that any replica may receive:
 * its clock ticks until it starts a pre-vote, and then all other nodes appear to grant it. A
 * pre-vote changes no promise, so a false grant can disturb the cluster but not break agreement.
 * The grant could also have been true a moment before.
 */
final class Campaign {

  /** Longer than the longest back-off, in election timeouts. */
  private static final int MAX_ELECTION_TIMEOUTS = 20;

  private Campaign() {}

  /**
   * Makes the node campaign and delivers all messages. Fails if the node does not lead in the end.
   */
  static void elect(ScriptedCluster cluster, ScriptedNode node) {
    campaign(cluster, node);
    cluster.stabilize();
    for (int tick = 0;
        tick < cluster.settings().timing().electionTicks() && !node.isLeading();
        tick++) {
      node.pass(1); // it may have to fetch missing decrees first
      cluster.stabilize();
    }
    if (!node.isLeading()) {
      throw new UsageException(
          "node " + node.id() + " did not become the leader; `campaign` and `stabilize` show why");
    }
  }

  /** Makes the node campaign. Its pre-vote requests are neither printed nor sent. */
  static void campaign(ScriptedCluster cluster, ScriptedNode node) {
    if (node.isLeading()) {
      throw new UsageException("node " + node.id() + " leads already");
    }
    Ballot before = node.core().promised();
    int maxTicks = MAX_ELECTION_TIMEOUTS * cluster.settings().timing().electionTicks();
    for (int ticks = 0; ticks < maxTicks; ticks++) {
      List<Message> unsent =
          node.step(List.of(node.passing(1)), message -> !(message instanceof PreVoteRequest));
      if (!unsent.isEmpty()) {
        node.step(support((PreVoteRequest) unsent.get(0), cluster, node));
      }
      if (isOwn(node.core().promised(), before, node.id())) {
        return;
      }
    }
    throw new UsageException("node " + node.id() + " does not campaign");
  }

  private static boolean isOwn(Ballot promised, Ballot before, NodeId node) {
    return promised.isAbove(before) && promised.node().equals(node);
  }

  private static List<Event> support(
      PreVoteRequest preVote, ScriptedCluster cluster, ScriptedNode node) {
    List<Event> answers = new ArrayList<>();
    for (ScriptedNode other : cluster.nodes()) {
      if (other != node && node.core().configuration().isVoter(other.id())) {
        Message yes = new PreVoteResponse(preVote.ballot(), preVote.attempt(), true, Ballot.NONE);
        answers.add(new Event.Received(other.id(), yes));
      }
    }
    return answers;
  }
}
