package io.github.multipaxos.model;

import org.jspecify.annotations.Nullable;

/**
 * The id of a snapshot. Snapshots with equal slot, length and checksum contain the same bytes on
 * every node.
 *
 * @param slot the last slot that the snapshot contains; 0 only in {@link #NONE}
 * @param bytes the length in bytes
 * @param checksum the CRC-32C of all its bytes
 */
public record SnapshotId(long slot, long bytes, int checksum) {

  /** No snapshot: the state before the first slot. */
  public static final SnapshotId NONE = new SnapshotId(0, 0, 0);

  /** Checks that the slot and the length are not negative. */
  public SnapshotId {
    if (slot < 0 || bytes < 0) {
      throw new IllegalArgumentException(
          "snapshot slot and length must not be negative, were " + slot + " and " + bytes);
    }
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return slot == 0;
  }

  // Each slot calls this. A record's own is slow in a new JVM, and costly to compile.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SnapshotId that
        && slot == that.slot
        && bytes == that.bytes
        && checksum == that.checksum;
  }

  @Override
  public int hashCode() {
    return 31 * (31 * Long.hashCode(slot) + Long.hashCode(bytes)) + checksum;
  }

  @Override
  public String toString() {
    return slot + "/" + bytes + "/" + Integer.toHexString(checksum);
  }
}
