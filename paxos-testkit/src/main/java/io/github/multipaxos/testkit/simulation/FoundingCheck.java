package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.record.LogRecord;
import java.util.List;

/**
 * Checks invariant I36 for one process: a leader that upgrades the cluster without the delay and
 * without a request serves nobody in that ballot, and takes at most the founding command version
 * (rule M12).
 */
final class FoundingCheck {
  private final NodeId node;
  private final long delayTicks;
  private final int foundingCommands;
  private final Coverage coverage;
  private Ballot ballot = Ballot.NONE;
  private long barrierSlot;
  private long electedTick;
  private long tick;
  private boolean hasServed;
  private boolean hasFounded;

  FoundingCheck(NodeId node, PaxosConfig config, int foundingCommands, Coverage coverage) {
    this.foundingCommands = foundingCommands;
    this.node = node;
    this.delayTicks = config.upgradeDelay().dividedBy(config.tick());
    this.coverage = coverage;
  }

  void onStep(List<Event> events, Effects effects) {
    if (events.get(0) instanceof Event.Tick now) {
      tick = now.tick();
    }
    for (Notice notice : effects.notices()) {
      if (notice instanceof Notice.Leads leads) {
        ballot = leads.ballot();
        barrierSlot = leads.barrierSlot();
        electedTick = tick;
        hasServed = false;
        hasFounded = false;
      }
    }
    if (ballot.epoch() == 0) {
      for (LogRecord record : effects.records()) {
        if (record instanceof LogRecord.Voted own
            && own.vote().ballot().equals(ballot)
            && own.slot() > barrierSlot) {
          onProposal(own.vote().decree());
        }
      }
    }
  }

  private void onProposal(Decree decree) {
    if (decree instanceof Decree.CommandBatch) {
      onServes();
    } else if (decree instanceof Decree.StopSign sign
        && sign.next().lastRequest().equals(ClusterConfiguration.NO_REQUEST)
        && tick - electedTick < delayTicks) {
      coverage.mark("cluster upgraded at its founding");
      require(
          sign.next().versions().commands() <= foundingCommands,
          "I36",
          "node %s founds the cluster with versions %s, above foundingCommandVersion()",
          node,
          sign.next().versions());
      hasFounded = true;
      check();
    }
  }

  /** Records that the process has proposed a command, or begun a term for leader tasks. */
  void onServes() {
    hasServed = true;
    check();
  }

  private void check() {
    require(
        !(hasServed && hasFounded),
        "I36",
        "node %s serves in ballot %s, which it ends with the upgrade of a new cluster",
        node,
        ballot);
  }
}
