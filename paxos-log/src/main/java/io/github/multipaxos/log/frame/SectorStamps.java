package io.github.multipaxos.log.frame;

import io.github.multipaxos.log.format.LogOwner;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Computes the sector stamps and checksums of one segment. A stamp is an eight-byte marker at the
 * start of a sector. Stamps and checksums depend on the segment and the offset, so they match only
 * at the position for which the data was written. Data from other offsets, from other logs, and
 * from a previous use of a recycled file is therefore detected. Used by one thread at a time.
 */
final class SectorStamps {

  /** The length of the stamp at the beginning of each sector of a frame. */
  static final int STAMP_BYTES = 8;

  private static final int SALT_BYTES = 32;
  private static final int SEGMENT_AT = 16;
  private static final int OFFSET_AT = 24;
  private static final long NUMBER_MASK = 0xffffffffL;

  private final long segment;
  private final CRC32C crc = new CRC32C();
  private final ByteBuffer salt = ByteBuffer.allocate(SALT_BYTES);
  private final long key;
  private long earlier; // the segment number for which earlierKey is cached
  private long earlierKey;

  SectorStamps(LogOwner owner, long segment) {
    this.segment = segment;
    salt.putLong(owner.incarnation()).putInt(owner.node().value()).putInt(owner.clusterDigest());
    this.key = keyOf(segment);
  }

  long segment() {
    return segment;
  }

  /**
   * Returns the checksum of {@code bytes}, salted with the segment and the offset at which they are
   * stored.
   */
  int checksum(long offset, ByteBuffer bytes) {
    salt(segment, offset);
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private void salt(long number, long offset) {
    salt.putLong(SEGMENT_AT, number).putLong(OFFSET_AT, offset);
    crc.reset();
    crc.update(salt.array());
  }

  /**
   * Returns the eight-byte marker (stamp) that identifies the sector at {@code offset} of this
   * segment.
   */
  long stamp(long offset) {
    return stamp(segment, key, offset);
  }

  private static long stamp(long number, long key, long offset) {
    return number << Integer.SIZE | mix(key | offset) >>> Integer.SIZE;
  }

  /**
   * Returns the key of a segment: a checksum of the log owner's identity and the segment number.
   * Each sector's stamp contains a hash of this key and the sector's offset. The key occupies the
   * upper 32 bits of the result, which leaves the lower 32 bits for the offset.
   */
  private long keyOf(long number) {
    salt(number, 0);
    return crc.getValue() << Integer.SIZE;
  }

  /**
   * Mixes the bits so that each input bit affects every output bit (the finalizer of MurmurHash3).
   */
  private static long mix(long bits) {
    long mixed = bits;
    mixed = (mixed ^ mixed >>> 33) * 0xff51afd7ed558ccdL;
    mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
    return mixed ^ mixed >>> 33;
  }

  /**
   * Returns whether {@code stamp} was written at {@code offset} for an earlier segment, before the
   * file was recycled.
   */
  boolean isEarlier(long stamp, long offset) {
    long age =
        segment - (stamp >>> Integer.SIZE)
            & NUMBER_MASK; // stamps hold the low 32 bits of the number
    long number = segment - age;
    if (age == 0 || number < 1) {
      return false;
    }
    if (number != earlier) {
      earlier = number;
      earlierKey = keyOf(number);
    }
    return stamp == stamp(number, earlierKey, offset);
  }
}
