package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records which nodes may vote, according to the disks: which nodes have durably met each other,
 * which were admitted, and which had their disk replaced. Invariant I14: the other nodes send
 * nothing that counts towards a quorum. A node that is not an initial member is admitted by the
 * stop sign that makes it a voter.
 */
final class VotingRights {

  private final int size;
  private final EpochHistory epochs;
  private final SortedSet<NodeId> confirmed = new TreeSet<>();
  private final SortedSet<NodeId> admitted = new TreeSet<>();
  private final SortedSet<NodeId> forgetful = new TreeSet<>();

  /**
   * The durable peer records, indexed by the recorded node, then by the node that stores the
   * record.
   */
  private final SortedMap<NodeId, SortedMap<NodeId, KnownPeer>> known = new TreeMap<>();

  /** Notes that are only in the page cache of a node, and are lost if its power fails. */
  private final SortedMap<NodeId, List<KnownPeer>> unsynced = new TreeMap<>();

  private int mostForgetful;

  /** Creates an instance for the first members, which are the nodes 1 to {@code size}. */
  VotingRights(int size, EpochHistory epochs) {
    this.size = size;
    this.epochs = epochs;
    this.mostForgetful = (size - 1) / 2;
  }

  /** Records that a note is durable on the disk of {@code owner}. */
  void onNoted(NodeId owner, KnownPeer knownPeer) {
    known.computeIfAbsent(knownPeer.node(), node -> new TreeMap<>()).put(owner, knownPeer);
  }

  /** Records that {@code owner} has written a note without a sync (rule N8). */
  void onNotedUnsynced(NodeId owner, KnownPeer knownPeer) {
    unsynced.computeIfAbsent(owner, node -> new ArrayList<>()).add(knownPeer);
  }

  /** Handles a write of the page cache of {@code owner}, which is up, to its disk. */
  void onWrittenBack(NodeId owner) {
    onOpened(owner).forEach(knownPeer -> onNoted(owner, knownPeer));
  }

  /**
   * Handles the opening of the disk of {@code owner}. Returns the notes that were not synced and
   * may be lost.
   */
  List<KnownPeer> onOpened(NodeId owner) {
    List<KnownPeer> waiting = unsynced.remove(owner);
    return waiting == null ? List.of() : waiting;
  }

  /**
   * Checks invariant I14 when a node considers its directory confirmed by all peers, and is about
   * to record that.
   *
   * @param hasHandshakes whether nodes identify themselves to each other on this network
   */
  void onConfirmed(NodeId node, boolean hasHandshakes) {
    require(
        !hasHandshakes || isKnownTo(othersAtFirst(node), node, knownPeer -> true),
        "I14",
        "node %s considers its directory confirmed, but only %s have noted it",
        node,
        known.get(node));
    confirmed.add(node);
  }

  private Set<NodeId> othersAtFirst(NodeId node) {
    Set<NodeId> others = new TreeSet<>(epochs.first().members().keySet());
    others.remove(node);
    return others;
  }

  /** Records that the admission of the node is on its disk. */
  void onAdmitted(NodeId node) {
    require(
        confirmed.contains(node),
        "I14",
        "node %s is admitted without the confirmation of its peers",
        node);
    admitted.add(node);
  }

  /** Records that the disk of {@code node} lacks promises that the node has made. */
  void onForgotten(NodeId node) {
    forgetful.add(node);
  }

  /**
   * As {@link #onForgotten}, for a disk that peers can recognise only by how far its log has got.
   * No other node may forget anything from now on: from such a node, this one could learn enough to
   * look intact.
   */
  void onForgottenLately(NodeId node) {
    onForgotten(node);
    mostForgetful = forgetful.size();
  }

  /** Returns whether a node may be started on an empty mount point: one node at a time. */
  boolean mayUnmount() {
    return areAllAdmitted() && forgetful.isEmpty();
  }

  /**
   * As {@link #onForgotten}, until {@link #onMounted}. No disk may be lost from now on, because the
   * notes of the empty directory, and those on it, are not told apart from the real ones here.
   */
  void onUnmounted(NodeId node) {
    onForgotten(node);
    mostForgetful = 0;
  }

  /** Returns whether a peer other than {@code except} is noted on the disk of {@code owner}. */
  boolean hasNotedAny(NodeId owner, NodeId except) {
    return known.entrySet().stream()
        .anyMatch(it -> !it.getKey().equals(except) && it.getValue().containsKey(owner));
  }

  /** Records that {@code node} has its own disk again. */
  void onMounted(NodeId node) {
    forgetful.remove(node);
  }

  boolean hasForgotten(NodeId node) {
    return forgetful.contains(node);
  }

  /**
   * Returns whether one more node may lose its disk. Enough nodes must remember for every quorum to
   * have one of them.
   */
  boolean mayForgetMore() {
    return areAllAdmitted() && forgetful.size() < mostForgetful;
  }

  boolean areAllAdmitted() {
    return size == 1 || admitted.size() == size;
  }

  /**
   * Returns whether every other member has durably noted that boot of {@code node}, or a later one.
   */
  boolean isBootKnown(NodeId node, long boot) {
    return isKnownToAll(node, knownPeer -> knownPeer.boot() >= boot);
  }

  /**
   * Returns whether every other node has durably noted that the log of {@code node} has got further
   * than {@code copied} in that boot, and no node has forgotten anything (rule N8).
   */
  boolean isPositionKnown(NodeId node, long boot, LogPosition copied) {
    return forgetful.isEmpty()
        && isKnownToAll(
            node, knownPeer -> knownPeer.boot() == boot && copied.isBehind(knownPeer.reached()));
  }

  private boolean isKnownToAll(NodeId node, Predicate<KnownPeer> what) {
    Set<NodeId> others = epochs.members();
    others.remove(node);
    return isKnownTo(others, node, what);
  }

  private boolean isKnownTo(Set<NodeId> others, NodeId node, Predicate<KnownPeer> what) {
    SortedMap<NodeId, KnownPeer> notes = known.getOrDefault(node, new TreeMap<>());
    return others.stream().allMatch(it -> notes.containsKey(it) && what.test(notes.get(it)));
  }

  /** Checks invariants I8 and I14 for a message that the node sends. */
  void requireMaySay(NodeId node, Message message) {
    Ballot ballot = ballotOfVoter(message);
    if (ballot == null) {
      return;
    }
    boolean isVoter = epochs.isVoter(node, ballot);
    require(
        isVoter || message instanceof HeartbeatAck, // which all members send
        "I8",
        "node %s sends %s, but does not vote in that epoch",
        node,
        message);
    require(
        !(message instanceof Prepare) || epochs.mayLead(node, ballot),
        "I8",
        "node %s sends %s, but is a witness",
        node,
        message);
    require(
        !isVoter || mayVote(node, ballot),
        "I14",
        "node %s sends %s, but %s",
        node,
        message,
        hasForgotten(node) ? "has forgotten its promises" : "its directory is not confirmed");
  }

  /** Returns the ballot of a message that counts towards a quorum, otherwise null. */
  private static @Nullable Ballot ballotOfVoter(Message message) {
    if (message instanceof Promise promise) {
      return promise.ballot();
    } else if (message instanceof Accepted accepted) {
      return accepted.ballot();
    } else if (message instanceof Prepare prepare) {
      return prepare.ballot();
    }
    return message instanceof HeartbeatAck ack ? ack.ballot() : null;
  }

  private boolean mayVote(NodeId node, Ballot ballot) {
    boolean isConfirmed = size == 1 || admitted.contains(node) || epochs.isNamed(node, ballot);
    return !hasForgotten(node) && isConfirmed;
  }
}
