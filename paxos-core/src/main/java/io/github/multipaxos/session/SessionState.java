package io.github.multipaxos.session;

import java.util.zip.CRC32C;

/** The replicated state of one session. */
final class SessionState {

  private final SessionId id;
  private final long ttlMillis;
  private SessionResults results = new SessionResults();
  private long deadlineMillis;
  private long acknowledgedThrough;
  private long listedNumber;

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

  /** Advances the acknowledged sequence number to {@code throughSequence}; never lowers it. */
  void acknowledge(long throughSequence) {
    acknowledgedThrough = Math.max(acknowledgedThrough, throughSequence);
  }

  /** Returns the unacknowledged results. */
  SessionResults results() {
    return results;
  }

  /** Returns the number under which the {@link ResultCache} lists this session; 0 for none. */
  long listedNumber() {
    return listedNumber;
  }

  void setListedNumber(long number) {
    listedNumber = number;
  }

  /** Returns an independent copy. */
  SessionState copy() {
    SessionState copy = new SessionState(id, ttlMillis, deadlineMillis, acknowledgedThrough);
    copy.results = results.copy();
    return copy;
  }

  /** Returns a hash of the session's state. */
  long digest() {
    HashMixer mix = new HashMixer().add(id.slot()).add(id.index()).add(ttlMillis);
    mix.add(deadlineMillis).add(acknowledgedThrough);
    for (int index = 0; index < results.size(); index++) {
      CRC32C checksum = new CRC32C();
      byte[] bytes = results.bytes(index);
      if (bytes != null) {
        checksum.update(bytes);
      }
      mix.add(results.sequence(index)).add(results.number(index)).add(checksum.getValue());
    }
    return mix.value();
  }
}
