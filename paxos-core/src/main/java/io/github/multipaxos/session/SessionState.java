package io.github.multipaxos.session;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The replicated state of one session. */
final class SessionState {

  private final SessionId id;
  private final long ttlMillis;
  private final TreeMap<Long, CachedResult> results = new TreeMap<>();
  private long deadlineMillis;
  private long acknowledgedThrough;

  SessionState(SessionId id, long ttlMillis, long deadlineMillis, long acknowledgedThrough) {
    this.id = id;
    this.ttlMillis = ttlMillis;
    this.deadlineMillis = deadlineMillis;
    this.acknowledgedThrough = acknowledgedThrough;
  }

  SessionId id() {
    return id;
  }

  long ttlMillis() {
    return ttlMillis;
  }

  /**
   * Returns the time at which the session expires, in milliseconds of the {@linkplain
   * io.github.multipaxos.Moment#timeMillis() replicated clock}.
   */
  long deadlineMillis() {
    return deadlineMillis;
  }

  void renew(long nowMillis) {
    deadlineMillis = deadline(nowMillis, ttlMillis);
  }

  /**
   * Returns {@code nowMillis + ttlMillis}, or {@link Long#MAX_VALUE} if the sum overflows. Overflow
   * is possible because the time comes from a wall clock, which can be set to any value.
   */
  static long deadline(long nowMillis, long ttlMillis) {
    return nowMillis > Long.MAX_VALUE - ttlMillis ? Long.MAX_VALUE : nowMillis + ttlMillis;
  }

  /**
   * Returns the highest sequence number that the client has acknowledged. The client never retries
   * a command with this or a lower number.
   */
  long acknowledgedThrough() {
    return acknowledgedThrough;
  }

  /**
   * Advances the acknowledged sequence number to {@code throughSequence}; never lowers it. Returns
   * the results that are no longer needed, as a live view that the caller must clear.
   */
  SortedMap<Long, CachedResult> acknowledge(long throughSequence) {
    acknowledgedThrough = Math.max(acknowledgedThrough, throughSequence);
    return results.headMap(acknowledgedThrough, true);
  }

  /**
   * Returns the cache entry (possibly {@link CachedResult#DROPPED}) for a sequence number, or null
   * if that command has not been applied or has already been acknowledged.
   */
  @Nullable CachedResult result(long sequence) {
    return results.get(sequence);
  }

  void put(long sequence, CachedResult result) {
    results.put(sequence, result);
  }

  /** Returns the unacknowledged results, by sequence number. */
  SortedMap<Long, CachedResult> results() {
    return results;
  }

  /** Returns an independent copy, which shares the immutable results. */
  SessionState copy() {
    SessionState copy = new SessionState(id, ttlMillis, deadlineMillis, acknowledgedThrough);
    copy.results.putAll(results);
    return copy;
  }

  /** Returns a hash of the session's state. */
  long digest() {
    HashMixer mix = new HashMixer().add(id.slot()).add(id.index()).add(ttlMillis);
    mix.add(deadlineMillis).add(acknowledgedThrough);
    for (Map.Entry<Long, CachedResult> entry : results.entrySet()) {
      CachedResult result = entry.getValue();
      mix.add(entry.getKey()).add(result.number()).add(result.checksum());
    }
    return mix.value();
  }
}
