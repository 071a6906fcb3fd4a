package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** The snapshots of one node. Their content does not matter here: each has ten bytes per slot. */
final class ScriptedSnapshots {

  private static final int SLOT_BYTES = 10;

  private final TreeMap<Long, SnapshotId> bySlot = new TreeMap<>();
  private final LongFunction<ClusterConfiguration> configurations;

  ScriptedSnapshots(LongFunction<ClusterConfiguration> configurations) {
    this.configurations = configurations;
  }

  /**
   * Adds a snapshot and keeps the newest two. Returns the slot through which the log may be
   * compacted.
   */
  long take(long slot) {
    bySlot.put(slot, new SnapshotId(slot, slot * SLOT_BYTES, (int) slot));
    while (bySlot.size() > 2) {
      bySlot.pollFirstEntry();
    }
    return bySlot.size() < 2 ? 0 : bySlot.firstKey();
  }

  /** Returns the slot of the newest snapshot, or 0 if there is none. */
  long newestSlot() {
    return bySlot.isEmpty() ? 0 : bySlot.lastKey();
  }

  ClusterConfiguration newestConfiguration() {
    return configurations.apply(newestSlot());
  }

  /** Makes the newest snapshot unreadable. Returns false if there is none. */
  boolean damage() {
    return bySlot.pollLastEntry() != null;
  }

  /** Returns the requested part or, if that snapshot is gone, the first part of the newest one. */
  SnapshotPart give(long slot, long offset, int parts) {
    SnapshotId wanted = bySlot.get(slot);
    if (wanted != null && offset < wanted.bytes()) {
      return part(wanted, offset, parts);
    }
    return bySlot.isEmpty()
        ? new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY)
        : part(bySlot.lastEntry().getValue(), 0, parts);
  }

  private static SnapshotPart part(SnapshotId snapshot, long offset, int parts) {
    long size = (snapshot.bytes() + parts - 1) / parts;
    int bytes = (int) Math.min(size, snapshot.bytes() - offset);
    return new SnapshotPart(snapshot, offset, Bytes.wrap(new byte[bytes]));
  }

  /** Stores a part of a snapshot. The last part completes the snapshot. */
  Event keep(StorageTask.StorePart keep) {
    long bytes = keep.offset() + keep.part().size();
    if (bytes == keep.snapshot().bytes()) {
      bySlot.headMap(keep.snapshot().slot()).clear(); // the log after them has a gap now
      bySlot.put(keep.snapshot().slot(), keep.snapshot());
    }
    return new Event.PartStored(
        keep.snapshot(), bytes, false, configurations.apply(keep.snapshot().slot()));
  }
}
