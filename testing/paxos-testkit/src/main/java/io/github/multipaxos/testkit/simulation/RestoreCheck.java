package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Notice;

/**
 * Checks invariant I38 for one process: while it restores a snapshot, it does nothing that needs
 * the state (rule E15).
 */
final class RestoreCheck {

  private final NodeId self;
  private final Coverage coverage;
  private boolean isRestoring; // at the beginning of the current step

  RestoreCheck(NodeId self, Coverage coverage) {
    this.self = self;
    this.coverage = coverage;
  }

  void beforeStep(SteppedNode<?, ?> node) {
    isRestoring = node.isRestoring();
  }

  void onStep(Effects effects) {
    if (isRestoring) {
      for (Notice notice : effects.notices()) {
        boolean campaigns =
            notice instanceof Notice.AsksForPreVotes || notice instanceof Notice.Campaigns;
        require(!campaigns, "I38", "node %s campaigns while it restores: %s", self, notice);
      }
    }
  }

  void onSend(Message message) {
    if (!isRestoring) {
      return;
    }
    require(
        !(message instanceof SupportedVersions),
        "I38",
        "node %s reports its versions while it restores",
        self);
    if (message instanceof Message.HeartbeatAck ack) {
      require(
          ack.chosenThrough() == 0,
          "I38",
          "node %s invites a transfer while it restores: %s",
          self,
          ack);
    } else if (message instanceof Message.Accepted) {
      coverage.mark("vote during a restore");
    }
  }

  /** Called now and then, because the status is costly. */
  void checkReadiness(SteppedNode<?, ?> node) {
    require(
        !node.isRestoring() || !node.details().health().isReady(),
        "I38",
        "node %s is ready while it restores",
        self);
  }
}
