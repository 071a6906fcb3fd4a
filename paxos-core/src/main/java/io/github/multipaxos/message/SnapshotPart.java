package io.github.multipaxos.message;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;

/**
 * Response to a {@link SnapshotRequest}: part of a snapshot, like InstallSnapshot.
 *
 * @param snapshot the id of the snapshot. If it is not the requested one, the sender no longer has
 *     that one; {@link SnapshotId#NONE} if it has no snapshot
 * @param offset the offset of the part, in bytes
 * @param part the bytes; the sender chooses how many
 */
public record SnapshotPart(SnapshotId snapshot, long offset, Bytes part)
    implements Message.CatchUpMessage {
  @Override
  public long bytes() {
    return 96 + part.size();
  }
}
