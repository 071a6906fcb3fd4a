package io.github.multipaxos.log.tool;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The sequence of decrees that disaster recovery merges from the surviving members of a cluster
 * that has permanently lost its quorum. It starts with the longest chosen prefix of any surviving
 * member. The slots above that prefix hold the decrees that a new leader would propose again if the
 * survivors were a quorum (rules P3 and M4). The decrees above the prefix may or may not have been
 * chosen.
 */
final class SurvivingHistory {

  /** A sentinel ballot, higher than any real one, for decrees that are known to be chosen. */
  private static final Ballot CHOSEN = new Ballot(Long.MAX_VALUE, NodeId.of(Integer.MAX_VALUE));

  private final List<Survivor> survivors;
  private final Survivor base;
  private final SortedMap<Long, Decree> adopted = new TreeMap<>();
  private ClusterConfiguration members;

  /**
   * Merges the logs of the surviving members.
   *
   * @throws IOException if they belong to different clusters, or if two directories belong to the
   *     same node
   */
  SurvivingHistory(List<Survivor> survivors) throws IOException {
    this.survivors = List.copyOf(survivors);
    this.base =
        survivors.stream()
            .max(Comparator.comparingLong(it -> it.state().chosenThrough()))
            .orElseThrow();
    this.members = base.members();
    checkSameCluster();
    adopt(votes());
  }

  private void checkDirectories(Survivor survivor) throws IOException {
    Optional<NodeId> conflict = survivor.conflictWith(base).or(() -> base.conflictWith(survivor));
    if (conflict.isPresent()) {
      throw new IOException(
          survivor.directory()
              + " and "
              + base.directory()
              + " know different data directories of node "
              + conflict.get()
              + ", so one of them belongs to another cluster with the same name, or was created"
              + " after a disk was lost; leave that one out");
    }
  }

  private void checkSameCluster() throws IOException {
    SortedSet<NodeId> nodes = new TreeSet<>();
    for (Survivor survivor : survivors) {
      if (!survivor.identity().cluster().equals(base.identity().cluster())) {
        throw new IOException(
            survivor.directory()
                + " belongs to cluster "
                + survivor.identity().cluster()
                + ", and "
                + base.directory()
                + " to cluster "
                + base.identity().cluster());
      }
      if (!nodes.add(survivor.identity().node())) {
        throw new IOException(
            "two of the directories belong to node "
                + survivor.identity().node()
                + "; name only the latest one");
      }
      checkDirectories(survivor);
    }
  }

  /**
   * Returns the highest-ballot vote in each slot above the highest commit index. A decree that a
   * survivor knows to be chosen outranks every vote. Votes with a ballot of an earlier epoch
   * (configuration) are ignored, because they can no longer be chosen.
   */
  private SortedMap<Long, Vote> votes() {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    long first = base.state().chosenThrough() + 1;
    for (Survivor survivor : survivors) {
      survivor
          .state()
          .votes()
          .tailMap(first)
          .forEach((slot, vote) -> votes.merge(slot, vote, SurvivingHistory::higher));
      survivor
          .state()
          .learnt()
          .tailMap(first)
          .forEach((slot, decree) -> votes.put(slot, new Vote(CHOSEN, decree)));
    }
    removeVoid(votes);
    return votes;
  }

  private void removeVoid(SortedMap<Long, Vote> votes) {
    votes.values().removeIf(vote -> vote.ballot().epoch() < members.epoch());
  }

  private static Vote higher(Vote one, Vote other) {
    return one.ballot().isBelow(other.ballot()) ? other : one;
  }

  private void adopt(SortedMap<Long, Vote> votes) {
    if (votes.isEmpty()) {
      return;
    }
    for (long slot = base.state().chosenThrough() + 1; slot <= votes.lastKey(); slot++) {
      Vote vote = votes.get(slot);
      if (vote == null) {
        adopted.put(slot, Noop.INSTANCE);
      } else if (!(vote.decree() instanceof StopSign sign)) {
        adopted.put(slot, vote.decree());
      } else if (isVoid(vote, votes.tailMap(slot + 1))) {
        adopted.put(slot, Noop.INSTANCE);
      } else {
        adopted.put(slot, sign);
        members = sign.next();
        removeVoid(votes.tailMap(slot + 1)); // keeps decrees known to be chosen in later epochs
      }
    }
  }

  /**
   * Returns whether a later slot holds a vote with a higher ballot than {@code sign}, the vote for
   * a configuration change (stop sign). If so, that change was not chosen (rule M4). Votes of later
   * configurations do not count, because they follow every chosen change. A later decree that is
   * known to be chosen has no ballot; it counts, because dropping the change discards no commands.
   */
  private static boolean isVoid(Vote sign, SortedMap<Long, Vote> later) {
    return later.values().stream()
        .map(Vote::ballot)
        .filter(ballot -> ballot.equals(CHOSEN) || ballot.epoch() == sign.ballot().epoch())
        .anyMatch(ballot -> ballot.isAbove(sign.ballot()));
  }

  List<Survivor> survivors() {
    return survivors;
  }

  /** Returns the surviving member with the highest commit index. */
  Survivor base() {
    return base;
  }

  /**
   * Returns the decrees above the surviving members' highest commit index, with no-ops in the gaps.
   */
  SortedMap<Long, Decree> adopted() {
    return adopted;
  }

  /** Returns the last slot of the history. */
  long throughSlot() {
    return adopted.isEmpty() ? base.state().chosenThrough() : adopted.lastKey();
  }

  /** Returns the configuration in effect after the last slot. */
  ClusterConfiguration members() {
    return members;
  }

  /**
   * Returns the number of commands above the surviving members' highest commit index. The recovery
   * keeps them, although they may never have been chosen.
   */
  long uncertainCommands() {
    return adopted.values().stream()
        .mapToLong(it -> it instanceof CommandBatch batch ? batch.commands().size() : 0)
        .sum();
  }

  /**
   * Returns whether the survivors still form a quorum, in which case no recovery is needed. A
   * survivor whose data directory is rejected by a peer does not count.
   */
  boolean isQuorum() {
    SortedSet<NodeId> nodes = new TreeSet<>();
    for (Survivor survivor : survivors) {
      if (survivors.stream().noneMatch(survivor::isRefusedBy)) {
        nodes.add(survivor.identity().node());
      }
    }
    return Stream.of(base.members().membership(), members.membership())
        .allMatch(it -> it.canServe(nodes));
  }

  /** Returns the voters that are not among the survivors. */
  SortedSet<NodeId> missing() {
    SortedSet<NodeId> missing = new TreeSet<>(members.membership().voters());
    survivors.forEach(it -> missing.remove(it.identity().node()));
    return missing;
  }

  /**
   * Returns the id of the new cluster's first member. It is higher than every id that the survivors
   * know.
   */
  NodeId successor() {
    int highest = survivors.stream().mapToInt(Survivor::highestId).max().orElseThrow();
    return NodeId.of(Math.max(highest, members.lastId()) + 1);
  }

  /**
   * Returns the first configuration number (epoch) of the new cluster. It is higher than the epoch
   * of the last configuration and of every survivor's promise.
   */
  long nextEpoch() {
    long promised =
        survivors.stream().mapToLong(it -> it.state().promised().epoch()).max().orElseThrow();
    return Math.max(promised, members.epoch()) + 1;
  }
}
