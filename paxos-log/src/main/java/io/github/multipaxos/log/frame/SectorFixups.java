package io.github.multipaxos.log.frame;

import io.github.multipaxos.log.format.LogFormat;
import java.nio.ByteBuffer;

/**
 * Replaces the first eight bytes of each sector of a frame with a {@linkplain SectorStamps stamp},
 * and stores the replaced bytes (fixups) after the payload. {@link #restore} moves the replaced
 * bytes back when the frame is read. NTFS uses the same technique to detect torn multi-sector
 * writes.
 *
 * <p>The fixups begin at the next eight-byte boundary after the payload. If the saved bytes extend
 * into another sector, they continue after that sector's stamp. A frame of one sector needs no
 * fixups, because its header contains the stamp.
 */
final class SectorFixups {

  private static final int SECTOR = LogFormat.SECTOR_BYTES;
  private static final int WORD = SectorStamps.STAMP_BYTES;
  private static final int WORDS_IN_SECTOR = SECTOR / WORD - 1; // excluding the stamp

  private SectorFixups() {}

  /**
   * Returns the length of a frame with its header and fixups (the bytes that {@linkplain
   * SectorStamps sector stamps} displace).
   */
  static int frameBytes(int payloadBytes) {
    int words = fixupCount(payloadBytes);
    if (words == 0) {
      return FrameHeader.BYTES + payloadBytes;
    }
    int firstFixup = firstFixup(payloadBytes);
    int sectorEnd = LogFormat.roundUp(firstFixup, SECTOR);
    int left = words - (sectorEnd - firstFixup) / WORD;
    if (left <= 0) {
      return firstFixup + words * WORD;
    }
    int sectors = left / WORDS_IN_SECTOR;
    int rest = left % WORDS_IN_SECTOR;
    return sectorEnd + sectors * SECTOR + (rest == 0 ? 0 : (rest + 1) * WORD);
  }

  private static int fixupCount(int payloadBytes) {
    return (FrameHeader.BYTES + payloadBytes - 1) / SECTOR;
  }

  private static int firstFixup(int payloadBytes) {
    return LogFormat.roundUp(FrameHeader.BYTES + payloadBytes, WORD);
  }

  /**
   * Saves the bytes that the {@linkplain SectorStamps sector stamps} will overwrite in the frame at
   * {@code start}. They are stored after the frame's payload.
   */
  static void save(ByteBuffer buffer, int start, int payloadBytes) {
    int at = firstFixup(payloadBytes);
    for (int sector = 1; sector <= fixupCount(payloadBytes); sector++) {
      at += at % SECTOR == 0 ? WORD : 0;
      buffer.putLong(start + at, buffer.getLong(start + sector * SECTOR));
      at += WORD;
    }
  }

  /**
   * Writes the {@linkplain SectorStamps stamps} of all sectors of the frame except the first, whose
   * stamp is in the header.
   */
  static void stamp(
      ByteBuffer buffer, int start, int payloadBytes, SectorStamps stamps, long offset) {
    int bytes = frameBytes(payloadBytes);
    for (int at = SECTOR; at < bytes; at += SECTOR) {
      buffer.putLong(start + at, stamps.stamp(offset + at));
    }
  }

  /** Returns the buffer space that {@link #restore} needs. */
  static int restoredBytes(int payloadBytes) {
    return firstFixup(payloadBytes) - FrameHeader.BYTES;
  }

  /**
   * Copies the payload of the frame at {@code start} to {@code to}, and restores the bytes that the
   * {@linkplain SectorStamps sector stamps} overwrote.
   */
  static void restore(ByteBuffer from, int start, int payloadBytes, ByteBuffer to) {
    to.put(0, from, start + FrameHeader.BYTES, payloadBytes);
    int at = firstFixup(payloadBytes);
    for (int sector = 1; sector <= fixupCount(payloadBytes); sector++) {
      at += at % SECTOR == 0 ? WORD : 0;
      to.putLong(sector * SECTOR - FrameHeader.BYTES, from.getLong(start + at));
      at += WORD;
    }
    to.limit(payloadBytes).position(0);
  }
}
