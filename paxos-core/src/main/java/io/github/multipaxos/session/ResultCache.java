package io.github.multipaxos.session;

import io.github.multipaxos.model.Bytes;
import java.util.TreeMap;

/**
 * Caches the results of all sessions up to a size limit, and evicts the oldest results first,
 * because the clients have most likely received them. After a result is evicted, its session still
 * records that the command was applied.
 */
final class ResultCache {

  private final SessionLimits limits;
  private final TreeMap<Long, CacheEntry> entries = new TreeMap<>();
  private long lastNumber;
  private long bytes;

  /** The session, sequence number and size of a cached result. */
  private record CacheEntry(SessionState session, long sequence, int bytes) {}

  ResultCache(SessionLimits limits, long lastNumber) {
    this.limits = limits;
    this.lastNumber = lastNumber;
  }

  /**
   * Caches the result of a session's command, and evicts the oldest results of any session if the
   * cache is full. If the result exceeds {@link SessionLimits#maxResultBytes}, the session records
   * only that the command was applied.
   */
  void put(SessionState session, long sequence, Bytes result) {
    if (result.size() > limits.maxResultBytes()) {
      session.put(sequence, CachedResult.DROPPED);
      return;
    }
    restore(session, sequence, CachedResult.of(++lastNumber, result));
    while (bytes > limits.maxCachedBytes()) {
      CacheEntry oldest = entries.pollFirstEntry().getValue();
      bytes -= oldest.bytes();
      oldest.session().put(oldest.sequence(), CachedResult.DROPPED);
    }
  }

  /** Restores a cached result from a snapshot. */
  void restore(SessionState session, long sequence, CachedResult result) {
    session.put(sequence, result);
    Bytes kept = result.bytes();
    if (kept != null) {
      entries.put(result.number(), new CacheEntry(session, sequence, kept.size()));
      bytes += kept.size();
    }
  }

  /** Removes a result that its session no longer needs. */
  void remove(CachedResult result) {
    CacheEntry entry = entries.remove(result.number());
    if (entry != null) {
      bytes -= entry.bytes();
    }
  }

  long lastNumber() {
    return lastNumber;
  }

  /** Returns the total size of the cached results in bytes. */
  long bytes() {
    return bytes;
  }
}
