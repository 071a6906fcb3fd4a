package io.github.multipaxos.session;

import io.github.multipaxos.model.Bytes;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The cached result of a command that was applied. Immutable.
 *
 * @param number the insertion number across all sessions, starting at 1, which determines the
 *     eviction order; 0 if the result has been dropped
 * @param bytes the encoded result, or null if it has been dropped
 * @param checksum the CRC-32C of the bytes, for digests
 */
record CachedResult(long number, @Nullable Bytes bytes, long checksum) {

  /**
   * The entry for a command that was applied, but whose result was evicted or too large to cache.
   */
  static final CachedResult DROPPED = new CachedResult(0, null, 0);

  static CachedResult of(long number, Bytes bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.buffer());
    return new CachedResult(number, bytes, crc.getValue());
  }
}
