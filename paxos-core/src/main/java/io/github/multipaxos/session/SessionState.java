package io.github.multipaxos.session;

import java.util.BitSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The replicated state of one session. */
final class SessionState {

  private final SessionId id;
  private final long ttlMillis;
  private SessionResults results = new SessionResults();
  private long deadlineMillis;
  private long acknowledgedThrough;
  private long listedNumber;

  /**
   * The applied commands that have no entry among the results, because only a wide session has room
   * for those. Bit 0 is the first that is not acknowledged. Null if there are none.
   */
  private @Nullable BitSet forgotten;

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

  /** Advances the acknowledged sequence number to a higher one. */
  void acknowledge(long throughSequence) {
    long more = throughSequence - acknowledgedThrough;
    acknowledgedThrough = throughSequence;
    if (forgotten != null) {
      int length = forgotten.length();
      forgotten = more < length ? forgotten.get((int) more, length) : null;
    }
  }

  /** Notes that an unacknowledged command was applied, although it has no entry. */
  void forget(long sequence) {
    if (forgotten == null) {
      forgotten = new BitSet();
    }
    forgotten.set((int) (sequence - acknowledgedThrough - 1));
  }

  /** Returns whether {@link #forget} was called for an unacknowledged command. */
  boolean hasForgotten(long sequence) {
    long bit = sequence - acknowledgedThrough - 1;
    return forgotten != null && bit < forgotten.length() && forgotten.get((int) bit);
  }

  byte[] forgotten() {
    return forgotten == null ? new byte[0] : forgotten.toByteArray();
  }

  void setForgotten(byte[] bits) {
    forgotten = bits.length == 0 ? null : BitSet.valueOf(bits);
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
    copy.setForgotten(forgotten());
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
