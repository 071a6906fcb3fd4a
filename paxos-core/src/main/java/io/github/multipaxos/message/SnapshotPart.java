package io.github.multipaxos.message;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;

/**
 * Response to a {@link SnapshotRequest}: one chunk of a snapshot, like Raft's InstallSnapshot.
 *
 * @param snapshot the snapshot to which the part belongs; {@link SnapshotId#NONE} if the sender has
 *     no readable snapshot. A sender that no longer has the requested snapshot sends the first part
 *     of another one
 * @param offset the offset of the part, in bytes
 * @param part the snapshot data at {@code offset}; the sender chooses the length
 */
public record SnapshotPart(SnapshotId snapshot, long offset, Bytes part)
    implements Message.CatchUpMessage {
  @Override
  public long bytes() {
    return 96 + part.size();
  }
}
