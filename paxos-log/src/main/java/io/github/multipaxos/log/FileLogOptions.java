package io.github.multipaxos.log;

import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;

/**
 * The settings of a {@link FileLog}. Immutable; the {@code with…} methods return changed copies.
 *
 * @param segmentBytes the length of a segment file. The disk space is allocated in advance. With
 *     larger segments, the log rolls over to a new file less often, and uses more disk space. At
 *     least 8 blocks, at most 1 GiB, a multiple of {@code blockBytes}
 * @param blockBytes the size of a block. Each synced batch starts at a block boundary, so that a
 *     durable block is never overwritten. Must be at least the physical sector size of the disk;
 *     larger blocks waste space when batches are small. A power of two from 512 to 65,536
 * @param durability when an append counts as durable
 * @param unwrittenBytes how many bytes may wait to be written before {@link FileLog#append} blocks
 *     its caller (back-pressure). A larger value tolerates longer disk stalls, and uses more memory
 *     during a stall
 */
public record FileLogOptions(
    long segmentBytes, int blockBytes, Durability durability, long unwrittenBytes) {

  /**
   * The default settings: segments of 64 MiB, blocks of 4 KiB, appends synced before they are
   * acknowledged, at most 64 MiB waiting to be written.
   */
  public static final FileLogOptions DEFAULT =
      new FileLogOptions(64L << 20, 4096, Durability.FSYNC, 64L << 20);

  private static final int MIN_BLOCK_BYTES = LogFormat.SECTOR_BYTES;
  private static final int MAX_BLOCK_BYTES = 1 << 16;
  private static final long MAX_SEGMENT_BYTES = 1L << 30;

  /**
   * Creates options.
   *
   * @throws IllegalArgumentException if a value is out of range
   */
  public FileLogOptions {
    require(
        Integer.bitCount(blockBytes) == 1
            && blockBytes >= MIN_BLOCK_BYTES
            && blockBytes <= MAX_BLOCK_BYTES,
        "blockBytes must be a power of two from 512 to 65536, is " + blockBytes);
    require(
        segmentBytes >= 8L * blockBytes
            && segmentBytes <= MAX_SEGMENT_BYTES
            && segmentBytes % blockBytes == 0,
        "segmentBytes must be a multiple of blockBytes, from 8 blocks to 1 GiB, is "
            + segmentBytes);
    require(unwrittenBytes >= 1, "unwrittenBytes must be at least 1, is " + unwrittenBytes);
  }

  private static void require(boolean isValid, String message) {
    if (!isValid) {
      throw new IllegalArgumentException(message);
    }
  }

  /**
   * Returns a copy in which the given settings replace the present ones. The key of a setting is
   * its name.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public FileLogOptions with(Settings settings) {
    return new FileLogOptions(
        settings.get("segment-bytes", Values::size).orElse(segmentBytes),
        settings.get("block-bytes", Values::intSize).orElse(blockBytes),
        settings.get("durability", it -> Values.word(it, Durability.class)).orElse(durability),
        settings.get("unwritten-bytes", Values::size).orElse(unwrittenBytes));
  }

  /** Returns a copy with the given segment size. */
  public FileLogOptions withSegmentBytes(long bytes) {
    return new FileLogOptions(bytes, blockBytes, durability, unwrittenBytes);
  }

  /** Returns a copy with the given block size. */
  public FileLogOptions withBlockBytes(int bytes) {
    return new FileLogOptions(segmentBytes, bytes, durability, unwrittenBytes);
  }

  /** Returns a copy with the given durability. */
  public FileLogOptions withDurability(Durability other) {
    return new FileLogOptions(segmentBytes, blockBytes, other, unwrittenBytes);
  }

  /** Returns a copy with the given limit on unwritten bytes. */
  public FileLogOptions withUnwrittenBytes(long bytes) {
    return new FileLogOptions(segmentBytes, blockBytes, durability, bytes);
  }
}
