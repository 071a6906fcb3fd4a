package io.github.multipaxos;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * A source of unique, rising numbers, as a field of a state machine: for fencing tokens, versions
 * and ids. A slot does not serve for these, because the commands of a batch share one.
 *
 * <p>A token is at least the {@linkplain Moment#timeMillis() replicated clock} in microseconds.
 * After a restore or a recovery, tokens continue at least 17 years above that clock, and still rise
 * with it. So they stay above those that the old cluster drew later, even if a clock was or is
 * wrong. A further restore or recovery has only the clocks to go by, and needs fewer than a million
 * tokens a second. The {@code paxos} command refuses a clock that is behind the data, unless it
 * gets {@code --trust-clock}. It cannot see a smaller error, so check the clock if you restore soon
 * after an earlier restore or recovery. Tokens can repeat only if the clock has gone back by over
 * half the time since then.
 *
 * <p>Until the year 2130 tokens stay below 2<sup>53</sup>, so that JSON carries them exactly. A
 * source can be a component of a record that {@code CborSnapshots} stores. Not thread-safe.
 */
public final class Tokens {

  private static final long PER_MILLISECOND = 1000;

  /** Leaves room to count on after a clock that is wrong by thousands of years. */
  private static final long MAX_MILLIS = Long.MAX_VALUE / 2 / PER_MILLISECOND;

  /**
   * Only a restore or a recovery continues a log at this slot or above. It chooses a slot that
   * exceeds all tokens of the old cluster. Lower slots must not count, because earlier releases of
   * the library have applied them without this rule.
   */
  private static final long RESTORED_SLOTS = 1L << 51;

  /** A time in 2023, in microseconds. Counting from it keeps the tokens below 2^53 for longer. */
  private static final long RESTORED_CLOCK_BASE = 3L << 49;

  private static final long MAX_EXACT = 1L << 53;

  private long last;

  /** Creates a source from which no token has been drawn. */
  public Tokens() {}

  /** Returns a positive token that is higher than all earlier ones. */
  public long next(Moment at) {
    return next(at, 1);
  }

  /**
   * Draws {@code count} consecutive tokens, and returns the first.
   *
   * @throws IllegalArgumentException if {@code count} is below 1
   */
  public long next(Moment at, int count) {
    if (count < 1) {
      throw new IllegalArgumentException("count must be at least 1, was " + count);
    }
    long first = Math.max(last + 1, lowestAt(at));
    last = first + count - 1;
    return first;
  }

  /**
   * The clock counts after a restore too, because an earlier release may recover without a jump.
   */
  private static long lowestAt(Moment at) {
    long micros = Math.max(0, Math.min(at.timeMillis(), MAX_MILLIS)) * PER_MILLISECOND;
    boolean isRestored = at.slot() >= RESTORED_SLOTS && at.slot() < MAX_EXACT;
    return isRestored ? at.slot() + Math.max(0, micros - RESTORED_CLOCK_BASE) : micros;
  }

  /** Returns the highest token drawn; 0 if there is none. */
  public long last() {
    return last;
  }

  /** Captures the source in eight bytes, as a part of {@link StateMachine#snapshot}. */
  public Snapshot snapshot() {
    long captured = last;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  /** Continues from what {@link #snapshot} wrote. */
  public void restore(InputStream in) throws IOException {
    last = new DataInputStream(in).readLong();
  }

  /** Compares the last tokens, so that a record with a source can serve as a digest. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Tokens that && last == that.last;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(last);
  }

  @Override
  public String toString() {
    return "Tokens[last=" + last + "]";
  }
}
