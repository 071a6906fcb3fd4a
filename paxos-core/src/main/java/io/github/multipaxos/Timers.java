package io.github.multipaxos;

import io.github.multipaxos.failure.TimerPolls;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Deadlines by the {@linkplain Moment#timeMillis() replicated clock}, as a field of a state
 * machine. They are part of its state, so each one fires once, and in the same slot on every
 * replica.
 *
 * <pre>{@code
 * public Result apply(Command command, Moment at) {
 *   for (var due = holds.pollDue(at); due.isPresent(); due = holds.pollDue(at)) {
 *     release(due.get());
 *   }
 *   …
 * }
 * }</pre>
 *
 * <p>The clock moves only when commands are applied. To have deadlines fire on an idle cluster,
 * pass {@link #nextDeadlineMillis} to {@link PaxosNode.Builder#wakeUp}. Timers can be a component
 * of a record that {@code CborSnapshots} stores. Not thread-safe.
 *
 * <p>Write the timers into your snapshot. A plain state machine that implements {@code
 * OwningStateMachine} can react to the clock in {@code onTime} instead of a command of its own, if
 * it is wrapped in {@code OwningSessions}.
 *
 * @param <K> the key of a timer: immutable, with an order that is consistent with equals
 */
public final class Timers<K extends Comparable<? super K>> {

  /** The deadline that stands for no timer. */
  public static final long NONE = Long.MAX_VALUE;

  private static final int FORMAT = 1;

  private final TreeMap<K, Timer<K>> byKey = new TreeMap<>();
  private final TreeSet<Timer<K>> byTime = new TreeSet<>();

  private record Timer<K extends Comparable<? super K>>(long atMillis, K key)
      implements Comparable<Timer<K>> {
    @Override
    public int compareTo(Timer<K> other) {
      int order = Long.compare(atMillis, other.atMillis);
      return order != 0 ? order : key.compareTo(other.key);
    }
  }

  /** Creates an instance without timers. */
  public Timers() {}

  /** Sets the deadline of a key, in place of an earlier one. */
  public void schedule(K key, long atMillis) {
    cancel(key);
    Timer<K> timer = new Timer<>(atMillis, key);
    byKey.put(key, timer);
    byTime.add(timer);
  }

  /** Removes the timer of a key, and returns whether there was one. */
  public boolean cancel(K key) {
    Timer<K> timer = byKey.remove(key);
    return timer != null && byTime.remove(timer);
  }

  /** Returns the deadline of a key; empty if it has no timer. */
  public OptionalLong deadlineMillis(K key) {
    Timer<K> timer = byKey.get(key);
    return timer == null ? OptionalLong.empty() : OptionalLong.of(timer.atMillis());
  }

  /** Removes and returns the first timer that is due, by deadline and then by key. */
  public Optional<K> pollDue(Moment at) {
    boolean isDue = !byTime.isEmpty() && byTime.first().atMillis() <= at.timeMillis();
    TimerPolls.onPoll(isDue); // so that the node does not blame a command for a timer's failure
    if (!isDue) {
      return Optional.empty();
    }
    K key = byTime.first().key();
    cancel(key);
    return Optional.of(key);
  }

  /** Returns the earliest deadline, or {@link #NONE}. */
  public long nextDeadlineMillis() {
    return byTime.isEmpty() ? NONE : byTime.first().atMillis();
  }

  /** Returns the number of timers. */
  public int size() {
    return byKey.size();
  }

  /** Returns a copy of all deadlines, in the order of their keys. */
  public Map<K, Long> deadlinesMillis() {
    Map<K, Long> deadlines = new LinkedHashMap<>();
    byKey.forEach((key, timer) -> deadlines.put(key, timer.atMillis()));
    return deadlines;
  }

  /** Captures the timers, as a part of {@link StateMachine#snapshot}. */
  public Snapshot snapshot(Codec<K> keys) {
    List<Timer<K>> timers = List.copyOf(byTime);
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(FORMAT);
      data.writeInt(timers.size());
      for (Timer<K> timer : timers) {
        byte[] key = keys.encode(timer.key());
        data.writeLong(timer.atMillis());
        data.writeInt(key.length);
        data.write(key);
      }
    };
  }

  /**
   * Replaces all timers with those that {@link #snapshot} wrote. Reads no byte after them.
   *
   * @throws IOException if the stream has no timers at this position
   */
  public void restore(InputStream in, Codec<K> keys) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    if (format != FORMAT) {
      throw new IOException(
          "the timers in the snapshot have format "
              + format
              + ", but this release reads only "
              + FORMAT
              + "; check that restore() reads its parts in the order in which they were written");
    }
    byKey.clear();
    byTime.clear();
    for (int left = data.readInt(); left > 0; left--) {
      long atMillis = data.readLong();
      int length = data.readInt();
      byte[] key = data.readNBytes(Math.max(0, length));
      if (key.length != length) {
        throw new EOFException("the timers in the snapshot are truncated or damaged");
      }
      schedule(keys.decode(ByteBuffer.wrap(key).asReadOnlyBuffer()), atMillis);
    }
  }

  /** Compares the deadlines, so that a record with timers can serve as a digest. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Timers<?> that && deadlinesMillis().equals(that.deadlinesMillis());
  }

  @Override
  public int hashCode() {
    return deadlinesMillis().hashCode();
  }

  @Override
  public String toString() {
    return "Timers" + deadlinesMillis();
  }
}
