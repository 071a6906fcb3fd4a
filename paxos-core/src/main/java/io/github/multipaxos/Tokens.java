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
 * Tokens therefore keep rising after an old backup is restored, provided that the wall clocks are
 * right and that fewer than a million were drawn per second. Until the year 2255 they stay below
 * 2<sup>53</sup>, so that JSON carries them exactly. A source can be a component of a record that
 * {@code CborSnapshots} stores. Not thread-safe.
 */
public final class Tokens {

  private static final long PER_MILLISECOND = 1000;

  /** Leaves room to count on after a clock that is wrong by thousands of years. */
  private static final long MAX_MILLIS = Long.MAX_VALUE / 2 / PER_MILLISECOND;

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
    long millis = Math.max(0, Math.min(at.timeMillis(), MAX_MILLIS));
    long first = Math.max(last + 1, millis * PER_MILLISECOND);
    last = first + count - 1;
    return first;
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
