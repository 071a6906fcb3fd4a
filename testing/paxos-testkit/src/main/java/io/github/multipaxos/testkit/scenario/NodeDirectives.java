package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.slots.RecoveredState;
import java.util.List;

/** Directives for nodes and their disks: crashes, restarts, syncs, snapshots and damage. */
final class NodeDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive("crash N [unsynced=lost|kept|RECORDS]", NodeDirectives::crash),
          new Directive("restart N " + ClusterSettings.RELEASE, NodeDirectives::restart),
          new Directive("rot N RECORDS", NodeDirectives::rot),
          new Directive("sync N [WRITES]", NodeDirectives::sync),
          new Directive("nosync N", NodeDirectives::stall),
          new Directive("snapshot N", NodeDirectives::snapshot),
          new Directive("damage N", NodeDirectives::damage));

  private NodeDirectives() {}

  private static void crash(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    String unsynced = words.option("unsynced").orElse("lost");
    words.end();
    long kept =
        switch (unsynced) {
          case "lost" -> 0;
          case "kept" -> Long.MAX_VALUE;
          default -> Words.number(unsynced);
        };
    node.crash(kept);
    run.cluster().loseAllTo(node.id());
  }

  /** Damages the records whose lines contain all these words. */
  private static void rot(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().node(words.nextNode());
    List<String> all = words.rest();
    if (node.isUp()) {
      throw new UsageException("node " + node.id() + " is up; crash it first");
    }
    int lost = node.rot(record -> List.of(ValueFormatter.of(record).split(" ")).containsAll(all));
    if (lost == 0) {
      throw new UsageException("there is no such record on the disk of node " + node.id());
    }
    run.transcript().event(node.id(), "loses", lost + (lost == 1 ? " record" : " records"));
  }

  private static void restart(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().node(words.nextNode());
    Versions release = ClusterSettings.release(words, node.supported());
    words.end();
    if (node.isUp()) {
      throw new UsageException("node " + node.id() + " is up; crash it first");
    }
    node.restart(release);
    RecoveredState memory = node.disk().rememberAll();
    run.transcript()
        .event(
            node.id(),
            "recovers",
            "promised="
                + memory.promised()
                + " votes="
                + ValueFormatter.ofVotes(memory.votes())
                + " chosen="
                + memory.chosenThrough()
                + (memory.snapshotSlot() == 0 ? "" : " snapshot=" + memory.snapshotSlot())
                + (memory.faultyThrough() == 0 ? "" : " faulty=" + memory.faultyThrough()));
  }

  private static void snapshot(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    if (node.handedThrough() == 0) {
      throw new UsageException("node " + node.id() + " has nothing to take a snapshot of");
    }
    node.takeSnapshot();
  }

  /** Makes the newest snapshot unreadable. */
  private static void damage(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().node(words.nextNode());
    words.end();
    if (!node.disk().snapshots().damage()) {
      throw new UsageException("node " + node.id() + " has no snapshot");
    }
  }

  /**
   * Makes the given number of writes durable. Without a number, ends the stall of the disk and
   * makes all writes durable.
   */
  private static void sync(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    int writes = words.nextNumber(Integer.MAX_VALUE);
    words.end();
    if (writes == Integer.MAX_VALUE) {
      node.disk().stall(false);
    }
    for (int i = 0; i < writes && node.disk().hasUnsynced(); i++) {
      node.sync();
    }
  }

  private static void stall(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    node.disk().stall(true);
  }
}
