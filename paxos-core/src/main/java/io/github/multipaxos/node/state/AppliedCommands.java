package io.github.multipaxos.node.state;

import io.github.multipaxos.collection.RangeSet;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records which commands have been applied, so that a command that is chosen twice is applied only
 * once (rule C6). The set of applied commands is part of the replicated state: it is derived only
 * from the log, and is stored in every snapshot.
 *
 * <p>Memory use is bounded. For each proposing node, this class stores the sequence numbers of the
 * applied commands as a limited number of ranges, and only since that node's latest restart. A
 * command that is too old to be tracked is skipped, because it might be a duplicate.
 */
public final class AppliedCommands {

  /**
   * The maximum number of sequence number ranges per node. When a node exceeds this limit, its two
   * oldest ranges are merged; the sequence numbers between them then count as applied, so commands
   * with those numbers are skipped. Most gaps between ranges come from rejected commands, which
   * will never be applied anyway.
   */
  static final int MAX_RANGES = 65_536;

  private final TreeMap<NodeId, BootCommands> byOrigin = new TreeMap<>();
  private final GrantOrder grants = new GrantOrder();

  /** The sequence numbers of the applied commands that one node proposed between two restarts. */
  private record BootCommands(long boot, RangeSet sequences) {}

  /**
   * Records a command that is about to be applied. Returns false if it must not be applied, because
   * it has been applied before or is too old.
   */
  public boolean add(CommandId id) {
    BootCommands latest = latestOf(id.origin(), id.boot());
    if (latest.boot > id.boot() || !latest.sequences.add(id.sequence())) {
      return false;
    }
    limitRanges(latest);
    return true;
  }

  /**
   * Records a run, as {@link #add} would for each command, if it is newer than all applied commands
   * of its origin. Otherwise changes nothing, and returns false.
   */
  public boolean addIfNewest(CommandRun run) {
    BootCommands latest = latestOf(run.origin(), run.boot());
    if (latest.boot > run.boot()
        || !latest.sequences.addAbove(run.firstSequence(), run.lastSequence())) {
      return false;
    }
    limitRanges(latest);
    return true;
  }

  private BootCommands latestOf(NodeId origin, long boot) {
    BootCommands latest = byOrigin.get(origin);
    if (latest == null || latest.boot < boot) {
      latest = new BootCommands(boot, new RangeSet());
      byOrigin.put(origin, latest);
    }
    return latest;
  }

  private static void limitRanges(BootCommands latest) {
    if (latest.sequences.count() > MAX_RANGES) {
      latest.sequences.closeLowestGap();
    }
  }

  /** Returns whether the command has been applied, or is too old to be applied. */
  public boolean contains(CommandId id) {
    BootCommands latest = byOrigin.get(id.origin());
    return latest != null
        && (latest.boot > id.boot()
            || latest.boot == id.boot() && latest.sequences.contains(id.sequence()));
  }

  /**
   * Returns the highest node id among the nodes that proposed the applied commands; 0 if no command
   * has been applied.
   */
  public int highestOrigin() {
    return byOrigin.isEmpty() ? 0 : byOrigin.lastKey().value();
  }

  /** Returns how far the commands of the present term's grants have been applied. */
  public GrantOrder grants() {
    return grants;
  }

  /** Returns an independent copy. */
  public AppliedCommands copy() {
    AppliedCommands copy = new AppliedCommands();
    copy.grants.copyFrom(grants);
    byOrigin.forEach(
        (node, latest) ->
            copy.byOrigin.put(
                node, new BootCommands(latest.boot, new RangeSet(latest.sequences.ranges()))));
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
      read.byOrigin.put(node, new BootCommands(boot, new RangeSet(ranges)));
    }
    return read;
  }
}
