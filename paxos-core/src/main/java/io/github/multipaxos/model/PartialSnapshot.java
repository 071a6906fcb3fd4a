package io.github.multipaxos.model;

/**
 * A snapshot that a node has partly fetched from a peer.
 *
 * @param snapshot the id of the snapshot being fetched
 * @param bytes how many bytes are stored so far, which is the offset at which the download resumes
 */
public record PartialSnapshot(SnapshotId snapshot, long bytes) {

  /** No snapshot is being fetched. */
  public static final PartialSnapshot NONE = new PartialSnapshot(SnapshotId.NONE, 0);

  /** Checks that {@code bytes} is between 0 and the size of the snapshot. */
  public PartialSnapshot {
    if (bytes < 0 || bytes > snapshot.bytes()) {
      throw new IllegalArgumentException(bytes + " is not a part of snapshot " + snapshot);
    }
  }
}
