package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;

/**
 * An I/O operation on a snapshot or the log, requested by a protocol step. It does not run on the
 * protocol thread. The tasks of a step must start in order: the state machine must restore a
 * snapshot before it applies the log entries that follow the snapshot (rule L7).
 */
public sealed interface StorageTask {

  /**
   * Reads a part of a snapshot and sends it as a {@code SnapshotPart}.
   *
   * @param to the peer that requested it
   * @param slot the slot of the requested snapshot; 0 for the newest
   * @param offset where the part begins, in bytes
   */
  record SendPart(NodeId to, long slot, long offset) implements StorageTask {}

  /**
   * Stores a part of a fetched snapshot, and reports the result as an {@link Event.PartStored}.
   *
   * @param snapshot the snapshot it belongs to
   * @param offset where the part begins, in bytes
   * @param part its bytes
   */
  record StorePart(SnapshotId snapshot, long offset, Bytes part) implements StorageTask {}

  /**
   * Replaces the state machine's state with that of a fetched snapshot, unless the state is already
   * newer. Afterwards, the state machine receives only decrees above the snapshot's slot.
   *
   * @param snapshot the snapshot, complete and durable
   */
  record Install(SnapshotId snapshot) implements StorageTask {}

  /**
   * Registers a downloaded snapshot as this node's newest one, so that the log can be compacted up
   * to its slot. The snapshot is not restored, because it covers only slots that this node has
   * already committed. Only a witness fetches such snapshots (rule L14).
   *
   * @param snapshot the snapshot, complete and durable
   */
  record Adopt(SnapshotId snapshot) implements StorageTask {}

  /**
   * Compacts the log, once the records of this step are durable (rule L8).
   *
   * @param throughSlot the last slot that the log may remove
   */
  record Compact(long throughSlot) implements StorageTask {}

  /**
   * Reads a range of committed decrees from the log and applies them, after all earlier decrees.
   * These decrees are not in {@link Effects#chosen} because they are only on disk: they follow a
   * gap that has just been filled (rule L11), or did not fit into the memory budget for votes (rule
   * A9).
   *
   * @param firstSlot the slot of the first decree
   * @param throughSlot the slot of the last decree
   */
  record Resume(long firstSlot, long throughSlot) implements StorageTask {}
}
