package io.github.multipaxos.log.tool;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the surviving members have in the slots after a chosen prefix: decrees that one of them
 * knows to be chosen, and votes. A vote counts only in the epoch of its ballot (rules M1 and M6).
 */
final class SurvivingSlots {

  private final NavigableMap<Long, Decree> chosen = new TreeMap<>();
  private final NavigableMap<Long, Map<NodeId, Vote>> votes = new TreeMap<>();

  SurvivingSlots(List<Survivor> survivors, long after) throws IOException {
    for (Survivor survivor : survivors) {
      NodeId node = survivor.identity().node();
      chosen.putAll(survivor.chosenAfter(after));
      survivor
          .votesAfter(after)
          .forEach(
              (slot, vote) -> votes.computeIfAbsent(slot, it -> new TreeMap<>()).put(node, vote));
    }
  }

  /** Returns the decree that a survivor knows to be chosen in a slot. */
  Optional<Decree> knownChosen(long slot) {
    return Optional.ofNullable(chosen.get(slot));
  }

  /** Returns the decree for which an accept quorum has voted in one ballot (rule P7). */
  Optional<Decree> votedByQuorum(long slot, ClusterConfiguration members) {
    return votesIn(slot).values().stream()
        .filter(vote -> vote.ballot().epoch() == members.epoch())
        .filter(vote -> members.membership().isAcceptQuorum(voters(slot, vote.ballot())))
        .map(Vote::decree)
        .findFirst();
  }

  private Set<NodeId> voters(long slot, Ballot ballot) {
    return votesIn(slot).entrySet().stream()
        .filter(it -> it.getValue().ballot().equals(ballot))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private Map<NodeId, Vote> votesIn(long slot) {
    return votes.getOrDefault(slot, Collections.emptyMap());
  }

  /** Returns the vote of the highest ballot in a slot, unless it is from before {@code epoch}. */
  Optional<Vote> highestVote(long slot, long epoch) {
    return votesIn(slot).values().stream()
        .filter(vote -> vote.ballot().epoch() >= epoch)
        .max(Comparator.comparing(Vote::ballot));
  }

  /**
   * Returns whether a later slot has a vote of a higher ballot of the same epoch. A stop sign was
   * not chosen in {@code ballot} then (rule M4). Decrees that are known to be chosen are no such
   * evidence, because they may belong to the next epoch.
   */
  boolean isOutvotedAfter(long slot, Ballot ballot) {
    return votes.tailMap(slot, false).values().stream()
        .flatMap(it -> it.values().stream())
        .map(Vote::ballot)
        .anyMatch(later -> later.epoch() == ballot.epoch() && later.isAbove(ballot));
  }

  /** Returns the decrees after a slot that are chosen, or may be in this or a later epoch. */
  NavigableMap<Long, Decree> after(long slot, long epoch) {
    NavigableMap<Long, Decree> decrees = new TreeMap<>();
    for (long later : votes.tailMap(slot, false).keySet()) {
      highestVote(later, epoch).ifPresent(vote -> decrees.put(later, vote.decree()));
    }
    decrees.putAll(chosen.tailMap(slot, false));
    return decrees;
  }
}
