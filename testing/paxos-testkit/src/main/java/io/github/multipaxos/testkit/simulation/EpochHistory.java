package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Records the members of every epoch, as the chosen stop signs say, which no single node knows.
 *
 * <p>Invariant I8: a ballot is used only in an epoch that has begun, by voters of that epoch and
 * for its slots, and nothing is chosen in an epoch after its stop sign.
 */
final class EpochHistory {

  private final List<KnownEpoch> epochs = new ArrayList<>();
  private final List<CommandId> rejected = new ArrayList<>();

  /**
   * An epoch that has begun.
   *
   * @param voterBits the voters, as bits that {@link #bit} returns
   */
  private record KnownEpoch(
      ClusterConfiguration configuration, Membership membership, long firstSlot, long voterBits) {
    KnownEpoch(ClusterConfiguration configuration, long firstSlot) {
      this(
          configuration,
          configuration.membership(),
          firstSlot,
          configuration.membership().voters().stream()
              .mapToLong(EpochHistory::bit)
              .reduce(0, (some, one) -> some | one));
    }

    /** Returns how many votes these nodes have. */
    int votes(long nodesBits) {
      int votes = Long.bitCount(nodesBits & voterBits);
      for (var entry : membership.settings().entrySet()) {
        boolean isAmong = (nodesBits & bit(entry.getKey())) != 0;
        votes += isAmong ? entry.getValue().weight() - 1 : 0;
      }
      return votes;
    }
  }

  /** Creates the history of a cluster whose first members are the nodes 1 to {@code nodes}. */
  EpochHistory(int nodes) {
    List<NodeId> first = IntStream.rangeClosed(1, nodes).mapToObj(NodeId::of).toList();
    epochs.add(new KnownEpoch(ClusterConfiguration.first(first), 1));
  }

  static long bit(NodeId node) {
    return 1L << node.value();
  }

  /** Begins the next epoch if the decree, which has joined the chosen prefix, is a stop sign. */
  void onChosen(long slot, Decree decree) {
    if (decree instanceof Decree.StopSign sign) {
      require(
          sign.next().epoch() == epochs.size(),
          "I8",
          "the stop sign in slot %s begins epoch %s, but the next epoch is %s",
          slot,
          sign.next().epoch(),
          epochs.size());
      epochs.add(new KnownEpoch(sign.next(), slot + 1));
      rejected.forEach(this::requireNoEffect);
    }
  }

  /** Records that a caller was told that its membership request will never take effect. */
  void onRejected(CommandId request) {
    rejected.add(request);
    requireNoEffect(request);
  }

  private void requireNoEffect(CommandId request) {
    require(
        epochs.stream().noneMatch(it -> it.configuration().lastRequest().equals(request)),
        "I12",
        "membership request %s is reported as rejected, and its stop sign is chosen",
        request);
  }

  private KnownEpoch latestEpoch() {
    return epochs.get(epochs.size() - 1);
  }

  /** Returns the members of the first epoch. */
  ClusterConfiguration first() {
    return epochs.get(0).configuration();
  }

  /** Returns the members of the latest epoch. */
  ClusterConfiguration latest() {
    return latestEpoch().configuration();
  }

  /** Returns the configuration of the epoch of a ballot. */
  ClusterConfiguration of(Ballot ballot) {
    return epochs.get((int) ballot.epoch()).configuration();
  }

  /** Returns the first slot of the latest epoch. */
  long firstSlot() {
    return latestEpoch().firstSlot();
  }

  /** Returns whether these nodes contain an accept quorum of the latest epoch. */
  boolean isQuorum(Set<NodeId> nodes) {
    return latestEpoch().membership().isAcceptQuorum(nodes);
  }

  /** Returns whether these nodes contain a prepare quorum of the latest epoch. */
  boolean isPrepareQuorum(Set<NodeId> nodes) {
    return latestEpoch().membership().isPrepareQuorum(nodes);
  }

  /** Returns whether the node votes in the epoch of that ballot. */
  boolean isVoter(NodeId node, Ballot ballot) {
    long epoch = ballot.epoch();
    return epoch < epochs.size() && (epochs.get((int) epoch).voterBits() & bit(node)) != 0;
  }

  /** Returns whether the node may lead in that ballot. */
  boolean mayLead(NodeId node, Ballot ballot) {
    return isVoter(node, ballot) && epochs.get((int) ballot.epoch()).membership().mayLead(node);
  }

  /**
   * Returns whether the epoch of that ballot names the data directory with which the node votes.
   */
  boolean isNamed(NodeId node, Ballot ballot) {
    ConfiguredMember member = epochs.get((int) ballot.epoch()).configuration().members().get(node);
    return member != null && member.incarnation() != 0;
  }

  /**
   * Returns whether votes in that ballot make a decree chosen.
   *
   * @param votersBits the nodes that voted, as bits that {@link #bit} returns
   */
  boolean isQuorum(Ballot ballot, long votersBits) {
    KnownEpoch epoch = epochs.get((int) ballot.epoch());
    return epoch.votes(votersBits) >= epoch.membership().quorums().accept();
  }

  /** Checks invariant I8 for a vote that is durable. */
  void requireVoter(NodeId node, Ballot ballot, long slot) {
    require(
        isVoter(node, ballot),
        "I8",
        "node %s votes in ballot %s, but the voters of that epoch are %s",
        node,
        ballot,
        ballot.epoch() < epochs.size()
            ? epochs.get((int) ballot.epoch()).membership().voters()
            : "not chosen yet");
    require(
        slot >= epochs.get((int) ballot.epoch()).firstSlot(),
        "I8",
        "node %s votes in ballot %s for slot %s, which belongs to an earlier epoch",
        node,
        ballot,
        slot);
  }

  /** Checks invariant I8 for a decree that is chosen in that ballot. */
  void requireBeforeStop(Ballot ballot, long slot) {
    int next = (int) ballot.epoch() + 1;
    require(
        next >= epochs.size() || slot < epochs.get(next).firstSlot(),
        "I8",
        "slot %s is chosen in ballot %s, after the stop sign of that epoch",
        slot,
        ballot);
  }

  /** Returns the members of the latest epoch, including learners and those that join or leave. */
  Set<NodeId> members() {
    return new TreeSet<>(latest().members().keySet());
  }
}
