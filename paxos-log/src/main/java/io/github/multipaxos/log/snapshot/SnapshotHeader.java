package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.SnapshotId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The header of a snapshot file.
 *
 * @param cluster the cluster to which the snapshot belongs; the file is not tied to one node
 * @param snapshot the id of the snapshot, whose length and checksum do not include this header
 */
public record SnapshotHeader(ClusterId cluster, SnapshotId snapshot) {

  public static final int BYTES = 128;

  private static final int MAGIC = 0x4D505854; // "MPXT"
  private static final short VERSION = 1;
  private static final int CHECKSUM_AT = 124;
  private static final int WINDOW_BYTES = 1 << 18;

  ByteBuffer encode() {
    ByteBuffer to = ByteBuffer.allocate(BYTES);
    to.putInt(MAGIC).putShort(VERSION).putShort((short) 0);
    to.putLong(snapshot.slot()).putLong(snapshot.bytes()).putInt(snapshot.checksum());
    LogFormat.putCluster(to, cluster);
    to.putInt(CHECKSUM_AT, checksum(to));
    return to.clear();
  }

  private static int checksum(ByteBuffer header) {
    CRC32C crc = new CRC32C();
    crc.update(header.slice(0, CHECKSUM_AT));
    return (int) crc.getValue();
  }

  /** Reads the header of a file. Returns an empty result if it is damaged. */
  public static Optional<SnapshotHeader> read(StorageFile file, String path) throws IOException {
    return parse(readBytes(file), path);
  }

  /** Reads the bytes of the header without checking them. */
  static ByteBuffer readBytes(StorageFile file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    file.read(bytes, 0);
    return bytes.clear();
  }

  /**
   * Decodes a header. Returns an empty result if it is damaged.
   *
   * @throws IOException if another release wrote it in a format that this one does not support
   */
  static Optional<SnapshotHeader> parse(ByteBuffer from, String path) throws IOException {
    if (from.getInt(0) != MAGIC || from.getInt(CHECKSUM_AT) != checksum(from)) {
      return Optional.empty();
    }
    LogFormat.checkVersion(path, from.getShort(4), VERSION);
    from.position(8);
    long slot = from.getLong();
    long bytes = from.getLong();
    int checksum = from.getInt();
    return Optional.of(
        new SnapshotHeader(LogFormat.getCluster(from), new SnapshotId(slot, bytes, checksum)));
  }

  /**
   * Returns whether the file's content after the header has the checksum stated in {@code
   * snapshot}.
   */
  public static boolean hasContentOf(SnapshotId snapshot, StorageFile file) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
    for (long at = 0; at < snapshot.bytes(); ) {
      window.clear().limit((int) Math.min(WINDOW_BYTES, snapshot.bytes() - at));
      int count = file.read(window, BYTES + at);
      if (count <= 0) {
        return false; // the file is too short
      }
      crc.update(window.flip());
      at += count;
    }
    return (int) crc.getValue() == snapshot.checksum();
  }
}
