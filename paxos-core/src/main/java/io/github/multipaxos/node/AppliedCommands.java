package io.github.multipaxos.node;

import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SequenceSet;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records which commands have been applied, so that a command that is chosen twice is applied only
 * once (rule C6). Part of the replicated state: it changes only with the log, and is in every
 * snapshot.
 *
 * <p>Its size is bounded. For each node it covers only the latest boot from which a command was
 * applied, and a limited number of ranges of sequences. Commands that are older than that are never
 * applied.
 */
final class AppliedCommands {

  /**
   * The maximum number of ranges per node. Above it, the commands in the lowest gap, which are the
   * oldest, count as applied. Most gaps are commands that were rejected.
   */
  static final int MAX_RANGES = 65_536;

  private final TreeMap<NodeId, BootCommands> byOrigin = new TreeMap<>();

  /** The sequence numbers of the applied commands from one boot of a node. */
  private record BootCommands(long boot, SequenceSet sequences) {}

  /**
   * Records a command that is about to be applied. Returns false if it must not be applied, because
   * it has been applied before or is too old.
   */
  boolean add(CommandId id) {
    BootCommands latest = byOrigin.get(id.origin());
    if (latest == null || latest.boot < id.boot()) {
      latest = new BootCommands(id.boot(), new SequenceSet());
      byOrigin.put(id.origin(), latest);
    }
    if (latest.boot > id.boot() || !latest.sequences.add(id.sequence())) {
      return false;
    }
    if (latest.sequences.count() > MAX_RANGES) {
      latest.sequences.closeLowestGap();
    }
    return true;
  }

  /** Returns whether the command has been applied, or is too old to be applied. */
  boolean contains(CommandId id) {
    BootCommands latest = byOrigin.get(id.origin());
    return latest != null
        && (latest.boot > id.boot()
            || latest.boot == id.boot() && latest.sequences.contains(id.sequence()));
  }

  /** Returns the highest id of a node whose commands were applied; 0 if there is none. */
  int highestOrigin() {
    return byOrigin.isEmpty() ? 0 : byOrigin.lastKey().value();
  }

  /** Returns an independent copy. */
  AppliedCommands copy() {
    AppliedCommands copy = new AppliedCommands();
    byOrigin.forEach(
        (node, latest) ->
            copy.byOrigin.put(
                node, new BootCommands(latest.boot, new SequenceSet(latest.sequences.ranges()))));
    return copy;
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(byOrigin.size());
    for (var entry : byOrigin.entrySet()) {
      out.writeInt(entry.getKey().value());
      out.writeLong(entry.getValue().boot);
      SortedMap<Long, Long> ranges = entry.getValue().sequences.ranges();
      out.writeInt(ranges.size());
      for (var range : ranges.entrySet()) {
        out.writeLong(range.getKey());
        out.writeLong(range.getValue());
      }
    }
  }

  static AppliedCommands readFrom(DataInputStream in) throws IOException {
    AppliedCommands read = new AppliedCommands();
    for (int origins = in.readInt(); origins > 0; origins--) {
      NodeId node = NodeId.of(in.readInt());
      long boot = in.readLong();
      SortedMap<Long, Long> ranges = new TreeMap<>();
      for (int count = in.readInt(); count > 0; count--) {
        long first = in.readLong();
        ranges.put(first, in.readLong());
      }
      read.byOrigin.put(node, new BootCommands(boot, new SequenceSet(ranges)));
    }
    return read;
  }
}
