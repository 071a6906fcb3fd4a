package io.github.multipaxos.log.tool;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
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
 * The sequence of decrees that recovery and migration merge from the surviving members of a
 * cluster. It starts with the longest chosen prefix of any surviving member, and continues slot by
 * slot:
 *
 * <ul>
 *   <li>with a decree that a survivor knows to be chosen;
 *   <li>if the survivors have a member of every accept quorum, with what a new leader would propose
 *       (rules P3 and M4): the vote of the highest ballot, or a no-op. This loses nothing;
 *   <li>otherwise with a vote in the highest ballot that any survivor has promised. The commit
 *       index is recorded late, so the last acknowledged commands are usually among these votes.
 * </ul>
 *
 * <p>It ends before the first slot to which none of these applies. The missing members may have
 * chosen any decree there, and later decrees may depend on it.
 */
final class SurvivingHistory {

  /** A sentinel ballot, higher than any real one, for decrees that are known to be chosen. */
  private static final Ballot CHOSEN = new Ballot(Long.MAX_VALUE, NodeId.of(Integer.MAX_VALUE));

  private final List<Survivor> survivors;
  private final Survivor base;
  private final SortedMap<Long, Decree> adopted = new TreeMap<>();
  private final SortedMap<Long, Vote> leftOut;
  private final Ballot lastBallot;
  private final ClusterConfiguration baseMembers;
  private ClusterConfiguration members;
  private long uncertainCommands;
  private long firstUncertain;

  /**
   * Merges the logs of the surviving members.
   *
   * @param isChosenOnly whether to leave out all votes that too few survivors confirm
   * @throws IOException if they belong to different clusters, or if two directories belong to the
   *     same node
   */
  SurvivingHistory(List<Survivor> survivors, boolean isChosenOnly) throws IOException {
    this.survivors = List.copyOf(survivors);
    this.base =
        survivors.stream()
            .max(Comparator.comparingLong(it -> it.state().chosenThrough()))
            .orElseThrow();
    checkSameCluster();
    this.baseMembers = base.members().epoch() == 0 ? firstMembers(survivors) : base.members();
    this.members = baseMembers;
    this.lastBallot =
        survivors.stream().map(it -> it.state().promised()).max(Ballot::compareTo).orElseThrow();
    SortedMap<Long, Vote> votes = votes();
    adopt(votes, isChosenOnly);
    this.leftOut = votes.tailMap(throughSlot() + 1);
  }

  /** Returns the initial voters that any survivor knows; some may know only a part of them. */
  private static ClusterConfiguration firstMembers(List<Survivor> survivors) {
    return ClusterConfiguration.first(
        survivors.stream()
            .map(Survivor::members)
            .filter(it -> it.epoch() == 0)
            .flatMap(it -> it.members().keySet().stream())
            .toList());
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
                + "; name only the latest one, and only once");
      }
      checkDirectories(survivor);
    }
  }

  /**
   * Returns the highest-ballot vote in each slot above the highest commit index. A decree that a
   * survivor knows to be chosen outranks every vote. Votes with a ballot of an earlier epoch
   * (configuration) are ignored, because they can no longer be chosen.
   */
  private SortedMap<Long, Vote> votes() throws IOException {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    long chosen = base.state().chosenThrough();
    for (Survivor survivor : survivors) {
      survivor
          .votesAfter(chosen)
          .forEach((slot, vote) -> votes.merge(slot, vote, SurvivingHistory::higher));
      survivor
          .chosenAfter(chosen)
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

  private void adopt(SortedMap<Long, Vote> votes, boolean isChosenOnly) {
    for (long slot = throughSlot() + 1; !votes.tailMap(slot).isEmpty(); slot++) {
      Vote vote = votes.get(slot);
      boolean isChosen = vote != null && vote.ballot().equals(CHOSEN);
      boolean isLatest = vote != null && vote.ballot().equals(lastBallot) && !isChosenOnly;
      if (!isChosen && !isLatest && !seesEveryChoiceFrom(slot)) {
        return;
      }
      Decree decree = vote == null ? Noop.INSTANCE : vote.decree();
      if (vote != null && decree instanceof StopSign sign) {
        if (!isVoid(vote, votes.tailMap(slot + 1))) {
          members = sign.next();
          removeVoid(votes.tailMap(slot + 1)); // keeps decrees known to be chosen in later epochs
        } else if (seesEveryChoiceFrom(slot)) {
          decree = Noop.INSTANCE;
        } else {
          return;
        }
      }
      adopted.put(slot, decree);
      if (!isChosen) {
        firstUncertain = firstUncertain == 0 ? slot : firstUncertain;
        uncertainCommands += commandsIn(decree);
      }
    }
  }

  /**
   * Returns whether no decree can have been chosen in this or a later slot of the current epoch
   * without a vote that a survivor still has.
   */
  private boolean seesEveryChoiceFrom(long slot) {
    SortedSet<NodeId> unseen = new TreeSet<>(members.membership().voters());
    for (Survivor survivor : survivors) {
      if (survivor.knowsVotesFrom(slot) && isTheVotingDirectory(survivor)) {
        unseen.remove(survivor.identity().node());
      }
    }
    return !members.membership().isAcceptQuorum(unseen);
  }

  /** Returns whether the node cannot have voted with another directory, or a later copy of it. */
  private boolean isTheVotingDirectory(Survivor survivor) {
    if (survivors.stream().anyMatch(survivor::isRefusedBy)) {
      return false;
    }
    ConfiguredMember member = members.members().get(survivor.identity().node());
    if (member != null && member.incarnation() != 0) {
      return member.incarnation() == survivor.identity().incarnation();
    }
    return survivor.isAdmitted()
        || survivors.stream().anyMatch(it -> it.isAdmitted() && it.hasMet(survivor));
  }

  private static long commandsIn(Decree decree) {
    return decree instanceof CommandBatch batch ? batch.commands().size() : 0;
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

  /** Returns the decrees of the slots after the gapless chosen prefix of {@link #base}. */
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

  /** Returns the slot through which all decrees of the history are known to be chosen. */
  long chosenThrough() {
    return firstUncertain == 0 ? throughSlot() : firstUncertain - 1;
  }

  /** Returns the number of commands that are kept, although they may never have been chosen. */
  long uncertainCommands() {
    return uncertainCommands;
  }

  /** Returns the number of commands that the survivors have in slots after the history. */
  long leftOutCommands() {
    return leftOut.values().stream().mapToLong(it -> commandsIn(it.decree())).sum();
  }

  /** Returns the last slot after the history that the survivors know to be used; 0 for none. */
  long leftOutThrough() {
    long last = leftOut.isEmpty() ? 0 : leftOut.lastKey();
    for (Survivor survivor : survivors) {
      last = Math.max(last, survivor.state().settledThrough());
    }
    return last > throughSlot() ? last : 0;
  }

  /** Returns whether the history has every command that the cluster can have acknowledged. */
  boolean isComplete() {
    return leftOutThrough() == 0 && seesEveryChoiceFrom(throughSlot() + 1);
  }

  /**
   * Checks that the new cluster would not be empty because of damage.
   *
   * @throws IOException if the history is lost from its first slot on
   */
  void requireAnythingKept() throws IOException {
    if (throughSlot() == 0 && survivors.stream().anyMatch(Survivor::lacksRecords)) {
      throw new IOException(
          "nothing can be kept, because no intact snapshot or log has the first slot; name the"
              + " directories of more members, restore the damaged files, or use 'paxos restore'");
    }
  }

  /**
   * Returns whether the survivors still form a quorum, in which case no recovery is needed. A
   * survivor does not count if it cannot start or a peer rejects its data directory, and together
   * they must be able to replace the records that any of them has lost.
   */
  boolean isQuorum() {
    SortedSet<NodeId> nodes = new TreeSet<>();
    for (Survivor survivor : survivors) {
      if (!survivor.isEndLost() && survivors.stream().noneMatch(survivor::isRefusedBy)) {
        nodes.add(survivor.identity().node());
      }
    }
    return survivors.stream().anyMatch(Survivor::knowsVoters)
        && (survivors.stream().noneMatch(Survivor::lacksRecords) || isComplete())
        && Stream.of(baseMembers.membership(), members.membership())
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
    return Math.max(lastBallot.epoch(), members.epoch()) + 1;
  }
}
