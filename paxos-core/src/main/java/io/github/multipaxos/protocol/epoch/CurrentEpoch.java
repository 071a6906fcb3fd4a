package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the configuration (epoch) in effect after this node's last committed slot. The node acts
 * as acceptor or candidate only in this epoch (rule M2).
 */
public final class CurrentEpoch {

  private final NodeId self;
  private final Map<NodeId, Long> incarnations = new TreeMap<>();
  private ClusterConfiguration configuration;
  private Membership membership;
  private long firstSlot = 1; // the lowest slot that is known to belong to this epoch
  private @Nullable Prepare early;
  private Ballot latest = Ballot.NONE;
  private boolean isSuccessor;

  /**
   * Starts in the recovered configuration, or in the initial one if none was recovered.
   *
   * @param recovered the configuration that the node's log and snapshot contain; empty if the
   *     configuration has never changed
   */
  public CurrentEpoch(ProtocolConfig config, Optional<ClusterConfiguration> recovered) {
    this.self = config.self();
    this.configuration =
        recovered.orElseGet(() -> ClusterConfiguration.first(config.membership().voters()));
    this.membership = recovered.isEmpty() ? config.membership() : configuration.membership();
  }

  public ClusterConfiguration configuration() {
    return configuration;
  }

  public Membership membership() {
    return membership;
  }

  /**
   * Enters the next configuration (epoch).
   *
   * @param end the configuration change that ended the previous epoch
   * @param first the slot after the configuration change, or after the snapshot that contains it
   */
  public void enter(StopSign end, long first) {
    firstSlot = first;
    configuration = end.next();
    membership = configuration.membership();
    isSuccessor = end.successor().equals(self);
  }

  /**
   * Returns whether {@code ballot} belongs to a newer configuration than this node's, so that the
   * node must catch up before it processes messages of that ballot.
   */
  public boolean isBefore(Ballot ballot) {
    return configuration.epoch() < ballot.epoch();
  }

  /**
   * Handles a message from a configuration (epoch) that this node has not reached yet. Buffers a
   * prepare until the node reaches that epoch, so that the candidate need not send it again.
   *
   * @param ballot the sender's own ballot; for a nack or a pre-vote response, the ballot that the
   *     sender has promised
   */
  public void onEarly(Message message, Ballot ballot) {
    latest = latest.isBelow(ballot) ? ballot : latest;
    if (message instanceof Prepare prepare) {
      early = prepare;
    }
  }

  /**
   * Returns whether this node should start an election at once. This is the case if the
   * configuration change named it as the next leader, and it has received no message from another
   * candidate of the new epoch.
   */
  public boolean isSuccessor() {
    return isSuccessor && !latest.isAbove(Ballot.lowestOf(configuration.epoch()));
  }

  /**
   * Removes and returns the buffered prepare that arrived before this node had reached the
   * prepare's configuration epoch (see {@link #onEarly}). Returns empty, and removes nothing, if
   * there is none or this node has not reached its epoch yet.
   */
  public Optional<Prepare> takeEarly() {
    Prepare kept = early;
    if (kept == null || isBefore(kept.ballot())) {
      return Optional.empty();
    }
    early = null;
    return Optional.of(kept);
  }

  /**
   * Returns whether this node is a non-member that can stop polling peers for new log entries.
   * Polling stops only once this node knows of a committed entry in the current configuration,
   * which proves that the cluster works without this node. If the node is added later, the leader
   * will contact it. Polling continues while a membership change is in progress, because a local
   * client may be waiting for that change to complete.
   */
  public boolean isOutsideCluster(long chosenThrough) {
    return !membership.all().contains(self)
        && !configuration.isChanging()
        && hasChosen(chosenThrough);
  }

  /**
   * Returns whether a slot up to {@code chosenThrough} is known to belong to the current
   * configuration.
   */
  public boolean hasChosen(long chosenThrough) {
    return chosenThrough >= firstSlot;
  }

  /**
   * Records the slot of a leader's barrier (its no-op after the recovered slots), which belongs to
   * that leader's configuration (epoch). A snapshot does not say in which slot its epoch began.
   * Without this call, a node that installed one would need a later entry to learn that the new
   * voters work, and an idle cluster commits none.
   */
  public void onBarrier(Ballot leader, long barrierSlot) {
    if (leader.epoch() == configuration.epoch()) {
      firstSlot = Math.min(firstSlot, barrierSlot);
    }
  }

  /** Returns whether this node is one of the voters. */
  boolean isVoter() {
    return membership.voters().contains(self);
  }

  /** Returns whether this node may lead, which is true for voters other than witnesses. */
  boolean mayLead() {
    return mayLead(self);
  }

  /** Returns whether the given node may lead. */
  public boolean mayLead(NodeId node) {
    return membership.mayLead(node);
  }

  /**
   * Records the id (incarnation) of a joining member's data directory. The configuration that
   * promotes the member to voter will contain this id.
   */
  public void onIdentified(NodeId member, long incarnation) {
    incarnations.put(member, incarnation);
  }

  /** Returns the configuration of the next epoch, in which the joining members vote. */
  public ClusterConfiguration completed() {
    return configuration.completed(member -> incarnations.getOrDefault(member, 0L));
  }
}
