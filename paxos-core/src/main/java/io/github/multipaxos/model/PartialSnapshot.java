package io.github.multipaxos.model;

/**
 * The beginning of a snapshot that a node is fetching from a peer.
 *
 * @param snapshot the whole snapshot
 * @param bytes how many of its bytes are stored, from the first one on
 */
public record PartialSnapshot(SnapshotId snapshot, long bytes) {

  /** No snapshot is being fetched. */
  public static final PartialSnapshot NONE = new PartialSnapshot(SnapshotId.NONE, 0);

  /** Checks that there are no more bytes than in the snapshot. */
  public PartialSnapshot {
    if (bytes < 0 || bytes > snapshot.bytes()) {
      throw new IllegalArgumentException(bytes + " is not a part of snapshot " + snapshot);
    }
  }
}
