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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The sequence of decrees that recovery and migration merge from the surviving members of a
 * cluster. It starts with the longest chosen prefix of any surviving member, and continues slot by
 * slot:
 *
 * <ul>
 *   <li>with a decree that is proved to be chosen: a survivor knows it, or an accept quorum of the
 *       survivors has voted for it in one ballot;
 *   <li>if the survivors have a member of every accept quorum, with what a new leader would propose
 *       (rules P3 and M4): the vote of the highest ballot, or a no-op. No other decree can have
 *       been chosen there;
 *   <li>otherwise with the vote of the highest ballot. It is unproved, because the missing members
 *       may have chosen another decree. But a member learns last that its vote is chosen, so the
 *       last acknowledged commands are usually such votes.
 * </ul>
 *
 * <p>It ends before the first slot to which none of these applies. The missing members may have
 * chosen any decree there, and later decrees may depend on it.
 */
public final class SurvivingHistory {

  private final List<Survivor> survivors;
  private final Survivor base;
  private final SurvivingSlots slots;
  private final SortedMap<Long, Decree> adopted = new TreeMap<>();
  private final SortedMap<Long, Decree> leftOut;
  private final Ballot lastBallot;
  private final ClusterConfiguration baseMembers;
  private ClusterConfiguration members;
  private long uncertainCommands;
  private long firstUncertain;
  private long firstUnproved;

  /**
   * Merges the logs of the surviving members.
   *
   * @throws IOException if they belong to different clusters, or if two directories belong to the
   *     same node
   */
  public SurvivingHistory(List<Survivor> survivors) throws IOException {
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
    this.slots = new SurvivingSlots(survivors, throughSlot());
    adopt();
    this.leftOut = slots.after(throughSlot(), members.epoch());
  }

  /** Returns the initial voters. If no survivor has their list, each may know a part of them. */
  private static ClusterConfiguration firstMembers(List<Survivor> survivors) {
    boolean isListed = survivors.stream().anyMatch(Survivor::knowsVoters);
    return ClusterConfiguration.first(
        survivors.stream()
            .filter(it -> it.knowsVoters() || !isListed)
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
      if (survivor.wasStoppedAsFounder() && survivor.state().promised().equals(Ballot.NONE)) {
        throw new IOException(
            survivor.directory()
                + " was created on an empty volume, and its cluster knows another directory of node "
                + survivor.identity().node()
                + "; name that one, or the directories of the other members");
      }
      if (!survivor.identity().cluster().equals(base.identity().cluster())) {
        throw new IOException(
            survivor.directory()
                + " belongs to cluster "
                + survivor.identity().cluster()
                + ", and "
                + base.directory()
                + " to cluster "
                + base.identity().cluster()
                + "; name the directories of one cluster only");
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

  private void adopt() {
    long last = lastUsedSlot();
    for (long slot = throughSlot() + 1; slot <= last; slot++) {
      Optional<Decree> chosen = provedChosen(slot);
      Optional<Decree> safe = chosen.isPresent() ? chosen : proposedByNewLeader(slot);
      Optional<Decree> kept = safe.isPresent() ? safe : unprovedVote(slot);
      if (kept.isEmpty()) {
        return;
      }
      adopted.put(slot, kept.get());
      firstUnproved = firstUnproved == 0 && safe.isEmpty() ? slot : firstUnproved;
      if (chosen.isEmpty() && (safe.isEmpty() || !isDecided(slot))) {
        firstUncertain = firstUncertain == 0 ? slot : firstUncertain;
        uncertainCommands += commandsIn(kept.get());
      }
      if (kept.get() instanceof StopSign sign) {
        members = sign.next();
        last = lastUsedSlot();
      }
    }
  }

  private long lastUsedSlot() {
    SortedMap<Long, Decree> open = slots.after(throughSlot(), members.epoch());
    return open.isEmpty() ? 0 : open.lastKey();
  }

  private Optional<Decree> provedChosen(long slot) {
    Optional<Decree> known = slots.knownChosen(slot);
    return known.isPresent() || survivors.stream().noneMatch(Survivor::knowsVoters)
        ? known
        : slots.votedByQuorum(slot, members);
  }

  /** Returns the only decree that can have been chosen; empty if the survivors cannot tell. */
  private Optional<Decree> proposedByNewLeader(long slot) {
    if (!seesEveryChoiceIn(slot)) {
      return Optional.empty();
    }
    Vote vote = slots.highestVote(slot, members.epoch()).orElse(null);
    if (vote == null) { // a chosen slot without a vote shows that a directory is an old copy
      return isDecided(slot) ? Optional.empty() : Optional.of(Noop.INSTANCE);
    }
    if (!(vote.decree() instanceof StopSign)) {
      return Optional.of(vote.decree());
    }
    if (slots.isOutvotedAfter(slot, vote.ballot())) {
      return Optional.of(Noop.INSTANCE);
    }
    return isDecided(slot) || seesEveryChoiceFrom(slot)
        ? Optional.of(vote.decree())
        : Optional.empty();
  }

  /**
   * Returns whether some decree is known to be chosen in the next slot of the history: a commit
   * index covers it, or a later epoch has begun.
   */
  private boolean isDecided(long slot) {
    return slot <= settledThrough() || lastBallot.epoch() > members.epoch();
  }

  /** A stop sign that is outvoted says nothing about the decree of its slot (rule M4). */
  private Optional<Decree> unprovedVote(long slot) {
    return slots
        .highestVote(slot, members.epoch())
        .filter(
            it -> !(it.decree() instanceof StopSign && slots.isOutvotedAfter(slot, it.ballot())))
        .map(Vote::decree);
  }

  /**
   * Returns whether no decree can have been chosen in this slot, in the current epoch, without a
   * vote that a survivor still has (rule A8).
   */
  private boolean seesEveryChoiceIn(long slot) {
    SortedSet<NodeId> unseen = new TreeSet<>(members.membership().voters());
    for (Survivor survivor : survivors) {
      if (survivor.knowsVoteIn(slot) && isTheVotingDirectory(survivor)) {
        unseen.remove(survivor.identity().node());
      }
    }
    return !members.membership().isAcceptQuorum(unseen);
  }

  /** As {@link #seesEveryChoiceIn}, for this and all later slots. */
  private boolean seesEveryChoiceFrom(long slot) {
    long faulty = survivors.stream().mapToLong(it -> it.state().faultyThrough()).max().orElse(0);
    return LongStream.rangeClosed(slot, Math.max(slot, faulty + 1))
        .allMatch(this::seesEveryChoiceIn);
  }

  /** Returns the slot through which some survivor knows that all slots are chosen. */
  private long settledThrough() {
    return survivors.stream().mapToLong(it -> it.state().settledThrough()).max().orElse(0);
  }

  /** Returns whether the node cannot have voted with another directory, or a later copy of it. */
  private boolean isTheVotingDirectory(Survivor survivor) {
    return !isRefused(survivor)
        && (namedDirectory(survivor) != 0
            || survivor.isAdmitted()
            || survivors.stream().anyMatch(it -> it.isAdmitted() && it.hasMet(survivor)));
  }

  /** Returns whether the cluster would not let this directory vote (rules N3, N8 and N10). */
  private boolean isRefused(Survivor survivor) {
    long named = namedDirectory(survivor);
    return (named != 0 && named != survivor.identity().incarnation())
        || survivors.stream().anyMatch(survivor::isRefusedBy);
  }

  private long namedDirectory(Survivor survivor) {
    ConfiguredMember member = members.members().get(survivor.identity().node());
    return member == null ? 0 : member.incarnation();
  }

  private static long commandsIn(Decree decree) {
    return decree instanceof CommandBatch batch ? batch.commands().size() : 0;
  }

  /** Returns the latest time that any survivor has seen. */
  public Instant written() throws IOException {
    List<Instant> times = new ArrayList<>();
    for (Survivor it : survivors()) {
      times.add(it.written());
    }
    return Collections.max(times);
  }

  List<Survivor> survivors() {
    return survivors;
  }

  /** Returns the surviving member with the highest commit index. */
  public Survivor base() {
    return base;
  }

  /** Returns the decrees of the slots after the gapless chosen prefix of {@link #base}. */
  SortedMap<Long, Decree> adopted() {
    return adopted;
  }

  /** Returns the last slot of the history. */
  public long throughSlot() {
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
    return leftOut.values().stream().mapToLong(SurvivingHistory::commandsIn).sum();
  }

  /** Returns the slot through which the missing members can have chosen no other decrees. */
  long provedThrough() {
    return firstUnproved == 0 ? throughSlot() : firstUnproved - 1;
  }

  /** Returns the last slot after the history that the survivors know to be used; 0 for none. */
  long leftOutThrough() {
    long last = Math.max(leftOut.isEmpty() ? 0 : leftOut.lastKey(), settledThrough());
    return last > throughSlot() ? last : 0;
  }

  /** Returns whether the history has every command that the cluster can have acknowledged. */
  public boolean isComplete() {
    return firstUnproved == 0 && leftOutThrough() == 0 && seesEveryChoiceFrom(throughSlot() + 1);
  }

  /**
   * Checks that the new cluster would not be empty because of damage.
   *
   * @throws IOException if the history is lost from its first slot on
   */
  public void requireAnythingKept() throws IOException {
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
  public boolean isQuorum() {
    SortedSet<NodeId> nodes = new TreeSet<>();
    for (Survivor survivor : survivors) {
      if (!survivor.isEndLost() && !isRefused(survivor)) {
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
  public NodeId successor() {
    int highest = survivors.stream().mapToInt(Survivor::highestId).max().orElseThrow();
    return NodeId.of(Math.max(highest, members.lastId()) + 1);
  }

  /**
   * Returns the first configuration number (epoch) of the new cluster. It is higher than the epoch
   * of the last configuration and of every survivor's promise.
   */
  public long nextEpoch() {
    return Math.max(lastBallot.epoch(), members.epoch()) + 1;
  }
}
