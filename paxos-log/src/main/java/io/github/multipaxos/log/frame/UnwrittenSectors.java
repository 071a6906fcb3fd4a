package io.github.multipaxos.log.frame;

import io.github.multipaxos.log.format.LogFormat;
import java.nio.ByteBuffer;

/**
 * Detects sectors that have not been written since their segment was allocated. They still contain
 * zeros or, in a recycled file, stale data of an earlier segment.
 */
final class UnwrittenSectors {

  private static final int SECTOR = LogFormat.SECTOR_BYTES;

  private UnwrittenSectors() {}

  /**
   * Returns whether any sector of a range has not been written. The range consists of whole
   * sectors. It begins at index {@code start} in the buffer, which corresponds to position {@code
   * offset} in the segment file.
   */
  static boolean isAnyUnwritten(
      ByteBuffer buffer, int start, int bytes, SectorStamps stamps, long offset) {
    for (int at = 0; at < bytes; at += SECTOR) {
      if (isUnwritten(buffer, start + at, stamps, offset + at)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a sector is unwritten. {@code start} is its index in the buffer, and {@code
   * offset} its position in the segment.
   */
  static boolean isUnwritten(ByteBuffer buffer, int start, SectorStamps stamps, long offset) {
    long first = buffer.getLong(start);
    return first == 0 ? isZero(buffer, start) : stamps.isEarlier(first, offset);
  }

  private static boolean isZero(ByteBuffer buffer, int start) {
    for (int at = start; at < start + SECTOR; at += Long.BYTES) {
      if (buffer.getLong(at) != 0) {
        return false;
      }
    }
    return true;
  }
}
