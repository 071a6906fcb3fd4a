package io.github.multipaxos.node.storage;

import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import java.util.function.Consumer;

/**
 * Rebuilds a node's state from the log records that are replayed at startup.
 *
 * @param state the state of the protocol core, restored from the records
 * @param position the highest durable ballot and slot
 * @param damage counts the damaged and missing records
 * @param noops tells whether the log holds more than no-ops
 */
public record FoundRecords(
    RecoveredState state, DurablePosition position, LogDamage damage, FoundNoops noops)
    implements Consumer<LogRecord> {

  /**
   * Creates an instance with empty state, ready for log replay.
   *
   * @param votesBytes the memory budget for votes above the commit index (rule A9)
   */
  public FoundRecords(long votesBytes) {
    this(new RecoveredState(votesBytes), new DurablePosition(), new LogDamage(), new FoundNoops());
  }

  @Override
  public void accept(LogRecord record) {
    state.add(record);
    position.found(record);
    damage.onReplayed(record);
    noops.onReplayed(record);
  }
}
