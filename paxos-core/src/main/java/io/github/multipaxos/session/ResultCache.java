package io.github.multipaxos.session;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the results of all sessions up to a size limit, and evicts the oldest results first,
 * because the clients have most likely received them. After a result is evicted, its session still
 * records that the command was applied.
 *
 * <p>A session is charged for {@link SessionLimits#maxInFlightCommands} entries when it is opened.
 * The further entries of a wide one are charged here, and leave only a bit when they are evicted.
 */
final class ResultCache {

  private final SessionLimits limits;

  /**
   * The sessions, each under the number of a result of its own that is no later than its oldest.
   * Only an eviction brings that up to date, so a command costs nothing here.
   */
  private final TreeMap<Long, SessionState> byAge = new TreeMap<>();

  private long lastNumber;
  private long bytes;
  private long wideEntries;

  ResultCache(SessionLimits limits, long lastNumber) {
    this.limits = limits;
    this.lastNumber = lastNumber;
  }

  /**
   * Caches the result of a session's command, and evicts the oldest results of any session if the
   * cache is full. If the result exceeds {@link SessionLimits#maxResultBytes}, the session records
   * only that the command was applied.
   *
   * @param result null if it cannot be encoded. It still takes a number, which is in the digest, so
   *     that a replica whose codec succeeds does not differ
   */
  void put(SessionState session, long sequence, byte @Nullable [] result) {
    if (result != null && result.length <= limits.maxResultBytes()) {
      restore(session, sequence, ++lastNumber, result);
      evictTo(limits.maxCachedBytes());
      return;
    }
    lastNumber += result == null ? 1 : 0;
    putWithoutResult(session, sequence);
  }

  /** Records only that a command was applied. That takes no number. */
  void putWithoutResult(SessionState session, long sequence) {
    if (session.results().size() < limits.maxInFlightCommands()) {
      restore(session, sequence, 0, null);
    } else {
      session.forget(sequence);
    }
  }

  /** Evicts the oldest results until the others have at most this size. */
  void evictTo(long maxBytes) {
    while (bytes + wideEntries * SessionLimits.SEQUENCE_BYTES > maxBytes) {
      Map.Entry<Long, SessionState> listed = byAge.firstEntry();
      SessionResults results = listed.getValue().results();
      int oldest = results.oldest();
      if (oldest >= 0 && results.number(oldest) == listed.getKey()) {
        bytes -= results.evict(oldest);
        if (wideEntries(results) > 0) {
          listed.getValue().forget(results.sequence(oldest));
          results.remove(oldest);
          wideEntries--;
        }
        oldest = results.oldest();
      }
      list(listed.getValue(), oldest < 0 ? 0 : results.number(oldest));
    }
  }

  /** Restores a cached result from a snapshot. */
  void restore(SessionState session, long sequence, long number, byte @Nullable [] result) {
    session.results().add(sequence, number, result);
    wideEntries += wideEntries(session.results()) > 0 ? 1 : 0;
    if (result != null) {
      bytes += result.length;
      if (session.listedNumber() == 0 || number < session.listedNumber()) {
        list(session, number);
      }
    }
  }

  private void list(SessionState session, long number) {
    byAge.remove(session.listedNumber());
    session.setListedNumber(number);
    if (number != 0) {
      byAge.put(number, session);
    }
  }

  /** Removes the results that a session has acknowledged. */
  void removeAcknowledged(SessionState session) {
    removeThrough(session.results(), session.acknowledgedThrough());
  }

  /** Removes the results of a session that has ended. */
  void remove(SessionState session) {
    removeThrough(session.results(), Long.MAX_VALUE);
    list(session, 0);
  }

  private void removeThrough(SessionResults results, long sequence) {
    wideEntries -= wideEntries(results);
    bytes -= results.removeThrough(sequence);
    wideEntries += wideEntries(results);
  }

  private int wideEntries(SessionResults results) {
    return Math.max(0, results.size() - limits.maxInFlightCommands());
  }

  long lastNumber() {
    return lastNumber;
  }

  /** Returns the total size of the cached results in bytes. */
  long bytes() {
    return bytes;
  }
}
