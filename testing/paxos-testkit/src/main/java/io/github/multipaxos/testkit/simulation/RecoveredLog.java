package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.log.tool.SimulatedRecovery;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The log that a recovery writes, on a simulated disk of its own without faults. */
final class RecoveredLog {

  private static final NodeId NODE = NodeId.of(1);
  private static final FileLogOptions OPTIONS =
      new FileLogOptions(64 << 10, 512, Durability.FSYNC, 1L << 30);

  private final Timeline timeline = new Timeline();
  private final RandomSource random;
  private final SimulatedDirectory directory;

  private RecoveredLog(RandomSource random) {
    this.random = random;
    this.directory = new SimulatedDirectory("/recovered", random::nextLong);
  }

  /**
   * Writes the history to a new log, and returns the decrees that a node would apply from it after
   * the snapshot.
   *
   * @throws IOException if the log does not have exactly the slots of the history
   */
  static SortedMap<Long, Decree> decreesOf(SimulatedRecovery recovery, RandomSource random)
      throws IOException {
    RecoveredLog log = new RecoveredLog(random.fork());
    log.write(recovery);
    return log.read(recovery.throughSlot());
  }

  private void write(SimulatedRecovery recovery) throws IOException {
    try (DurableLog log = open(new RecoveredState())) {
      recovery.writeTo(log);
      log.append(List.of(new LogRecord.ChosenThrough(recovery.throughSlot())), () -> {});
      boolean hasWork = true;
      while (hasWork) {
        hasWork = timeline.runNext(timeline.nanos() + 1_000_000);
      }
    }
  }

  private SortedMap<Long, Decree> read(long through) throws IOException {
    RecoveredState state = new RecoveredState();
    SortedMap<Long, Decree> decrees = new TreeMap<>();
    try (DurableLog log = open(state)) {
      log.snapshots().list().forEach(snapshot -> state.restored(snapshot.slot()));
      if (state.chosenThrough() != through
          || !state.votes().isEmpty()
          || !state.learnt().isEmpty()) {
        throw new IOException("its slots do not end with slot " + through + " without a gap");
      }
      long slot = state.snapshotSlot() + 1;
      while (slot <= through) {
        List<Decree> found = log.read(slot, through, Long.MAX_VALUE);
        if (found.isEmpty()) {
          throw new IOException("it lacks slot " + slot);
        }
        for (Decree decree : found) {
          decrees.put(slot++, decree);
        }
      }
    }
    return decrees;
  }

  private DurableLog open(RecoveredState state) throws IOException {
    DurableLog log =
        SimulatedLog.in(
            directory, OPTIONS, new TimelineThreads(timeline, () -> 0), random::nextLong);
    log.open(
        new ClusterId("recovered"),
        NODE,
        Set.of(NODE),
        state::add,
        (reason, cause) -> {
          throw new SimulationFailure(RecoveryCheck.INVARIANT, reason, cause);
        });
    return log;
  }
}
