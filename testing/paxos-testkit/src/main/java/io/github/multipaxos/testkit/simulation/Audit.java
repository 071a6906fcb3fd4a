package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Audits the disks at the end of a run. All nodes lose power, every disk is opened again, and the
 * chosen decrees are determined from the disks alone (I13).
 */
final class Audit {

  private static final ClusterId CLUSTER = new ClusterId("simulated");
  private static final long READ_BYTES = 1L << 20;

  private final World<?, ?> world;
  private long snapshotThrough;
  private long lostThrough;
  private final Map<Long, Ballots> slots = new TreeMap<>();
  private final Map<NodeId, Long> prefixes = new TreeMap<>();

  Audit(World<?, ?> world) {
    this.world = world;
  }

  void run() {
    world.nodes().forEach(node -> node.diskReplacement().restoreOriginal());
    for (SimulatedNode<?, ?> node : world.nodes()) {
      try {
        openOrRepair(node);
      } catch (IOException e) {
        throw new SimulationFailure(
            "I13", "the disk of node " + node.id() + " cannot be opened: " + e.getMessage(), e);
      }
    }
    requirePrefixOfMembers();
    for (long slot = world.epochs().firstSlot(); slot <= world.global().chosenThrough(); slot++) {
      Ballots votes = slots.get(slot);
      Decree found = votes == null ? null : votes.chosen();
      if (slot <= snapshotThrough || (found == null && slot <= lostThrough)) {
        continue; // covered by an intact snapshot, or the votes for it may be among lost records
      }
      require(found != null, "I13", "slot %s was chosen, and no quorum of disks holds it", slot);
      world.global().requireChosen(world.nodes().get(0).id(), slot, found);
    }
  }

  /**
   * Checks that a quorum of the present members holds what was chosen before their epoch. The votes
   * for it may have been on machines that were removed since.
   */
  private void requirePrefixOfMembers() {
    long through = world.epochs().firstSlot() - 1;
    Set<NodeId> holders = new TreeSet<>();
    prefixes.forEach(
        (node, prefix) -> {
          if (prefix >= through) {
            holders.add(node);
          }
        });
    require(
        world.epochs().isQuorum(holders),
        "I13",
        "slots up to %s were chosen before the epoch of %s, but only %s hold them",
        through,
        world.epochs().latest().members().keySet(),
        holders);
  }

  /**
   * Opens the log of a node. If the log refuses to open because of corruption since it was last
   * open, repairs that corruption and opens the log again.
   */
  private void openOrRepair(SimulatedNode<?, ?> node) throws IOException {
    try {
      open(node);
    } catch (IOException e) {
      boolean isRefused = SimulatedNode.isDamage(e);
      node.storage().crash(false);
      if (!isRefused || !node.storage().repairLog()) {
        throw e;
      }
      open(node);
    }
  }

  private void open(SimulatedNode<?, ?> node) throws IOException {
    List<LogRecord> found = new ArrayList<>();
    RecoveredState recovered = new RecoveredState();
    node.storage().disableFaults();
    try (DurableLog log = node.storage().log()) {
      log.open(
          CLUSTER,
          node.id(),
          node.firstVoters(),
          record -> {
            found.add(record);
            recovered.add(record);
          },
          (reason, cause) -> {
            throw new SimulationFailure("I13", reason, cause);
          });
      node.memory().onFound(found);
      recovered.restored(newestIntact(log.snapshots()));
      snapshotThrough = Math.max(snapshotThrough, recovered.snapshotSlot());
      prefixes.put(node.id(), recovered.chosenThrough());
      readBack(node, log, recovered.snapshotSlot() + 1, recovered.chosenThrough());
    }
    if (found.stream().anyMatch(record -> record instanceof LogRecord.Lost)) {
      lostThrough = Math.max(lostThrough, lostThrough(found));
    }
    for (LogRecord record : found) {
      if (record instanceof LogRecord.Voted voted) {
        slots
            .computeIfAbsent(voted.slot(), slot -> new Ballots(slot, world.epochs()))
            .vote(node.id(), voted.vote().ballot(), voted.vote().decree());
      }
    }
  }

  private static long lostThrough(List<LogRecord> found) {
    long through = 0;
    for (LogRecord record : found) {
      through = record instanceof LogRecord.Reached reached ? reached.votedThrough() : through;
    }
    return through;
  }

  private static long newestIntact(SnapshotStore snapshots) throws IOException {
    for (SnapshotId snapshot : snapshots.list()) {
      Optional<InputStream> in = snapshots.open(snapshot);
      if (in.isPresent()) {
        in.get().close();
        return snapshot.slot();
      }
    }
    return 0;
  }

  private void readBack(SimulatedNode<?, ?> node, DurableLog log, long firstSlot, long throughSlot)
      throws IOException {
    long slot = firstSlot;
    while (slot <= throughSlot) {
      List<Decree> decrees = log.read(slot, throughSlot, READ_BYTES);
      require(!decrees.isEmpty(), "I13", "the log of node %s lacks slot %s", node.id(), slot);
      for (Decree decree : decrees) {
        world.global().requireChosen(node.id(), slot++, decree);
      }
    }
  }
}
