package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.exhaustive.LocalStates.DurableVote;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the chosen decrees in the durable votes of one cluster state, which has at most one stop
 * sign. Counts the votes of each ballot with the quorums of its epoch.
 */
final class ChosenDecrees {

  private static final Comparator<SlotInBallot> BY_SLOT =
      Comparator.comparingLong(SlotInBallot::slot).thenComparing(SlotInBallot::ballot);

  private final Membership first;
  private final Map<SlotInBallot, DecreeVotes> tallies = new TreeMap<>(BY_SLOT);
  private final Map<Long, Ballot> ballots = new HashMap<>();
  private final Map<Long, Decree> decrees = new HashMap<>();

  private record SlotInBallot(long slot, Ballot ballot) {}

  private record DecreeVotes(Decree decree, Set<NodeId> voters) {}

  ChosenDecrees(Membership first) {
    this.first = first;
  }

  /** Counts a vote. Returns false if its ballot has another decree in that slot. */
  boolean count(NodeId voter, DurableVote vote) {
    DecreeVotes tally =
        tallies.computeIfAbsent(
            new SlotInBallot(vote.slot(), vote.ballot()),
            key -> new DecreeVotes(vote.decree(), new TreeSet<>()));
    tally.voters.add(voter);
    return tally.decree.equals(vote.decree());
  }

  /** Evaluates the counted votes in the order of their slots. Returns a rule violation, or null. */
  @Nullable String choose() {
    long stopSlot = Long.MAX_VALUE;
    Membership next = first;
    for (var entry : tallies.entrySet()) {
      long slot = entry.getKey().slot();
      Ballot ballot = entry.getKey().ballot();
      DecreeVotes tally = entry.getValue();
      boolean isFirstEpoch = ballot.epoch() == 0;
      if (!isFirstEpoch && slot <= stopSlot) {
        return "slot " + slot + " has a vote in " + ballot + ", but follows no chosen stop sign";
      }
      if (!isMajority(tally.voters, isFirstEpoch ? first : next)) {
        continue;
      }
      if (isFirstEpoch && slot > stopSlot) {
        return "slot " + slot + " is chosen in " + ballot + ", above the stop sign of that epoch";
      }
      Decree other = decrees.put(slot, tally.decree);
      if (other != null && !other.equals(tally.decree)) {
        return "slot " + slot + " has two chosen decrees";
      }
      ballots.putIfAbsent(slot, ballot);
      if (tally.decree instanceof Decree.StopSign sign) {
        stopSlot = slot;
        next = sign.next().membership();
      }
    }
    return null;
  }

  /** Returns whether the nodes are a quorum, without relying on the quorum code under test. */
  private static boolean isMajority(Set<NodeId> nodes, Membership epoch) {
    return 2 * nodes.stream().filter(epoch.voters()::contains).count() > epoch.voters().size();
  }

  /** Returns the lowest ballot in which each slot is chosen. */
  Map<Long, Ballot> ballots() {
    return ballots;
  }

  Map<Long, Decree> decrees() {
    return decrees;
  }

  /** Returns whether a decree is chosen in the epoch that follows the chosen stop sign. */
  boolean isAnyInNextEpoch() {
    return ballots.values().stream().anyMatch(ballot -> ballot.epoch() > 0);
  }
}
