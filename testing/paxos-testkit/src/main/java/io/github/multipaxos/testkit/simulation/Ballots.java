package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records what all nodes have done about one slot: which decree was proposed in which ballot, and
 * which nodes have a durable vote for it. No single node knows this.
 */
final class Ballots {

  private final long slot;
  private final EpochHistory epochs;
  private final List<BallotVotes> ballots = new ArrayList<>(1);
  private @Nullable BallotVotes chosen;

  /** The decree of one ballot, and the nodes with a durable vote for it. */
  private static final class BallotVotes {
    private final Ballot ballot;
    private final Decree decree;
    private long voters;

    BallotVotes(Ballot ballot, Decree decree) {
      this.ballot = ballot;
      this.decree = decree;
    }
  }

  Ballots(long slot, EpochHistory epochs) {
    this.slot = slot;
    this.epochs = epochs;
  }

  /** Returns the chosen decree, or null if there is none. */
  @Nullable Decree chosen() {
    return chosen == null ? null : chosen.decree;
  }

  /** Returns whether the node has a durable vote in that ballot. */
  boolean hasVoted(NodeId node, Ballot ballot) {
    for (BallotVotes votes : ballots) {
      if (votes.ballot.equals(ballot)) {
        return (votes.voters & EpochHistory.bit(node)) != 0;
      }
    }
    return false;
  }

  /** Records a proposal. Checks invariants I2 and I5. */
  void propose(Ballot ballot, Decree decree) {
    votesIn(ballot, decree);
  }

  /**
   * Records a vote that has become durable. Checks invariant I1. Returns whether the decree is
   * chosen by this vote.
   */
  boolean vote(NodeId node, Ballot ballot, Decree decree) {
    BallotVotes votes = votesIn(ballot, decree);
    votes.voters |= EpochHistory.bit(node);
    if (!epochs.isQuorum(ballot, votes.voters) || votes == chosen) {
      return false;
    }
    if (chosen != null) {
      requireSame("I1", chosen, votes);
      return false;
    }
    chosen = votes;
    for (BallotVotes other : ballots) {
      if (other.ballot.isAbove(ballot)) {
        requireSame("I2", chosen, other);
      }
    }
    return true;
  }

  private BallotVotes votesIn(Ballot ballot, Decree decree) {
    for (BallotVotes votes : ballots) {
      if (votes.ballot.equals(ballot)) {
        require(
            votes.decree == decree || votes.decree.equals(decree),
            "I5",
            "slot %s has two decrees in ballot %s",
            slot,
            ballot);
        return votes;
      }
    }
    BallotVotes votes = new BallotVotes(ballot, decree);
    ballots.add(votes);
    if (chosen != null && ballot.isAbove(chosen.ballot)) {
      requireSame("I2", chosen, votes);
    }
    return votes;
  }

  private void requireSame(String invariant, BallotVotes one, BallotVotes other) {
    require(
        one.decree == other.decree || one.decree.equals(other.decree),
        invariant,
        invariant.equals("I1")
            ? "slot %s has two chosen decrees, of ballots %s and %s"
            : "slot %s is chosen in ballot %s, and ballot %s proposes another decree",
        slot,
        one.ballot,
        other.ballot);
  }
}
