package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks invariant I31: a higher ballot gives a leader task a higher token. Terms are ordered by
 * their ballots and not by true time, because a deposed leader may begin its term late.
 */
final class LeaderTokens {

  private final TreeMap<Long, Ballot> ballots = new TreeMap<>();

  /** Records that a node begins a term. */
  void onTerm(NodeId node, Ballot ballot, long token) {
    Map.Entry<Long, Ballot> below = ballots.floorEntry(token);
    Map.Entry<Long, Ballot> above = ballots.ceilingEntry(token);
    require(
        (below == null || ballot.isAbove(below.getValue()))
            && (above == null || above.getValue().isAbove(ballot)),
        "I31",
        "node %s leads in ballot %s with token %s; the nearest tokens and their ballots are %s and"
            + " %s",
        node,
        ballot,
        token,
        below,
        above);
    ballots.put(token, ballot);
  }
}
