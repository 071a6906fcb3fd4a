package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.record.LogRecord;

/**
 * Checks invariant I36 for one process: it serves nobody below its lowest level. The stop sign with
 * which it raises the level keeps the members, and it keeps the command version unless the cluster
 * is new (rule M12).
 */
final class FoundingCheck {
  private final NodeId node;
  private final World<?, ?> world;
  private final int lowestLevel;
  private Ballot ballot = Ballot.NONE;
  private long barrierSlot;

  FoundingCheck(NodeId node, World<?, ?> world) {
    this.node = node;
    this.world = world;
    this.lowestLevel = Levels.upTo(world.releases().of(node).level()).lowest();
  }

  void onStep(Effects effects) {
    for (Notice notice : effects.notices()) {
      if (notice instanceof Notice.Leads leads) {
        ballot = leads.ballot();
        barrierSlot = leads.barrierSlot();
      }
    }
    for (LogRecord record : effects.records()) {
      if (record instanceof LogRecord.Voted own
          && own.vote().ballot().equals(ballot)
          && own.slot() > barrierSlot) {
        onProposal(own.vote().decree());
      }
    }
  }

  private void onProposal(Decree decree) {
    ClusterConfiguration now = world.epochs().of(ballot);
    if (decree instanceof Decree.CommandBatch) {
      onServes(ballot);
    } else if (decree instanceof Decree.StopSign sign
        && now.versions().level() < lowestLevel
        && sign.next().versions().level() > now.versions().level()
        && sign.next().lastRequest().equals(now.lastRequest())) {
      boolean isNew = now.epoch() == 0 && world.reference().places() == 0;
      world.coverage().mark(isNew ? "cluster upgraded at its founding" : "old data raised");
      int commands = isNew ? world.releases().foundingCommands() : now.versions().commands();
      require(
          sign.next().members().equals(now.members())
              && sign.next().versions().level() >= lowestLevel
              && sign.next().versions().commands() <= commands,
          "I36",
          "node %s raises the level of %s with a stop sign to %s",
          node,
          now,
          sign.next());
    }
  }

  /** Checks a ballot in which the process proposes a command, or begins a term for leader tasks. */
  void onServes(Ballot served) {
    int level = world.epochs().of(served).versions().level();
    require(
        level >= lowestLevel,
        "I36",
        "node %s serves in ballot %s, but the cluster has level %s",
        node,
        served,
        level);
  }
}
