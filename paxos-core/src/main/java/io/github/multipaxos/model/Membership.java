package io.github.multipaxos.model;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.collection.SortedSets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members of one configuration and their quorums. All code that counts votes uses this class.
 *
 * @param voters the voters, in the order of their ids. Empty on a joining node that knows no
 *     members yet; no set of nodes is a quorum then
 * @param quorums the quorum sizes
 * @param learners the members that learn what is chosen but do not vote
 * @param settings each voter's settings; no entry for a voter with {@link VoterSettings#DEFAULT}
 */
public record Membership(
    SortedSet<NodeId> voters,
    Quorums quorums,
    SortedSet<NodeId> learners,
    SortedMap<NodeId, VoterSettings> settings) {

  /** Creates a membership without learners, in which every voter has weight 1. */
  public Membership(SortedSet<NodeId> voters, Quorums quorums) {
    this(voters, quorums, SortedSets.empty(), SortedMaps.empty());
  }

  /** Copies the sets and checks that the quorum sizes match the voters' total weight. */
  public Membership {
    voters = SortedSets.copyOf(voters);
    learners = SortedSets.copyOf(learners);
    settings = SortedMaps.copyOf(settings);
    int votes = 0;
    for (NodeId voter : voters) {
      votes += settings.getOrDefault(voter, VoterSettings.DEFAULT).weight();
    }
    if (quorums.votes() != Math.max(1, votes)) {
      throw new IllegalArgumentException(
          "quorums for " + quorums.votes() + " votes, but " + voters + " have " + votes);
    }
    if (voters.contains(NodeId.NOBODY)) {
      throw new IllegalArgumentException("node id 0 is reserved, voters were " + voters);
    }
  }

  /** Returns a membership in which a majority of {@code voters} is a quorum. */
  public static Membership majorityOf(Set<NodeId> voters) {
    return new Membership(new TreeSet<>(voters), Quorums.majority(Math.max(1, voters.size())));
  }

  /** Returns the voters and the learners. */
  public SortedSet<NodeId> all() {
    if (learners.isEmpty()) {
      return voters;
    }
    SortedSet<NodeId> all = new TreeSet<>(voters);
    all.addAll(learners);
    return all;
  }

  /** Returns the settings of a voter. */
  public VoterSettings settings(NodeId voter) {
    return settings.isEmpty()
        ? VoterSettings.DEFAULT
        : settings.getOrDefault(voter, VoterSettings.DEFAULT);
  }

  /** Returns whether the given node may lead: it is a voter, and not a witness (rule M9). */
  public boolean mayLead(NodeId node) {
    return voters.contains(node) && !settings(node).isWitness();
  }

  /** Returns the voters that may lead, which are those with a state machine. */
  public SortedSet<NodeId> leaders() {
    SortedSet<NodeId> leaders = new TreeSet<>(voters);
    leaders.removeIf(voter -> settings(voter).isWitness());
    return leaders;
  }

  /**
   * Returns whether the given nodes form a prepare (phase 1) quorum, whose promises elect a leader.
   * Ignores nodes that are not voters.
   */
  public boolean isPrepareQuorum(Set<NodeId> nodes) {
    return votes(nodes) >= quorums.prepare();
  }

  /**
   * Returns whether the given nodes form an accept (phase 2) quorum, whose votes choose a decree.
   * Ignores nodes that are not voters.
   */
  public boolean isAcceptQuorum(Set<NodeId> nodes) {
    return votes(nodes) >= quorums.accept();
  }

  /** Returns whether these nodes alone can elect a leader among them and choose decrees. */
  public boolean canServe(Set<NodeId> nodes) {
    return isPrepareQuorum(nodes)
        && isAcceptQuorum(nodes)
        && nodes.stream().anyMatch(this::mayLead);
  }

  /**
   * Returns whether these nodes have more than half of the total weight of the non-witness voters.
   * Decides which state hash is correct when replicas disagree. Two such majorities always have a
   * node in common, whatever the quorum sizes are, so at most one state hash per slot can be
   * reported by a majority (rule L10).
   */
  public boolean isMajorityOfStates(Set<NodeId> nodes) {
    int lead = 0;
    for (NodeId voter : voters) {
      VoterSettings its = settings(voter);
      if (!its.isWitness()) {
        lead += nodes.contains(voter) ? its.weight() : -its.weight();
      }
    }
    return lead > 0;
  }

  /** Returns the total voting weight of the given nodes. */
  public int votes(Set<NodeId> nodes) {
    int votes = 0;
    for (NodeId node : nodes) {
      if (voters.contains(node)) {
        votes += settings(node).weight();
      }
    }
    return votes;
  }

  /**
   * Returns how many more voter failures the cluster is guaranteed to tolerate; -1 if the {@code
   * running} nodes already {@linkplain #canServe cannot elect a leader and choose decrees}.
   */
  public int spareFailures(Set<NodeId> running) {
    List<NodeId> left = new ArrayList<>(running);
    left.sort(Comparator.comparingInt(node -> settings(node).weight()));
    int failures = -1;
    while (isPrepareQuorum(new TreeSet<>(left)) && isAcceptQuorum(new TreeSet<>(left))) {
      failures++;
      left.remove(left.size() - 1); // the one with the most votes
    }
    int leaders = (int) running.stream().filter(this::mayLead).count();
    return Math.min(failures, leaders - 1);
  }
}
