package io.github.multipaxos.node.group;

import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import java.util.function.BooleanSupplier;

/**
 * Withholds the heartbeat acknowledgements of a joining member while its state machine is behind
 * (rule M8). The leader promotes a member whose acknowledgements show that it has the log, and then
 * retires the old voters. Having the log does not show that the member can restore a snapshot and
 * apply the commands. Used only by the protocol thread.
 */
final class PromotionGate {

  private static final long NOT_JOINING = -1;

  private final NodeId self;
  private final BooleanSupplier hasAnnounced;
  private long dueSlot = NOT_JOINING;

  PromotionGate(NodeId self, BooleanSupplier hasAnnounced) {
    this.hasAnnounced = hasAnnounced;
    this.self = self;
  }

  /**
   * Returns whether an acknowledgement may be sent. A joining member must have applied what it knew
   * to be chosen at its first heartbeat, and later at its previous acknowledgement. Under load it
   * has never applied everything that it knows now.
   *
   * @param appliedThrough -1 while the member restores a snapshot
   */
  boolean passes(HeartbeatAck ack, ClusterConfiguration configuration, long appliedThrough) {
    ConfiguredMember member = configuration.members().get(self);
    if (member == null || member.kind() != ConfiguredMember.Kind.JOINING) {
      dueSlot = NOT_JOINING;
      return true;
    }
    boolean hasApplied = appliedThrough >= (dueSlot == NOT_JOINING ? ack.chosenThrough() : dueSlot);
    if (hasApplied || dueSlot == NOT_JOINING) {
      dueSlot = ack.chosenThrough();
    }
    return hasApplied && hasAnnounced.getAsBoolean(); // rule C7
  }
}
