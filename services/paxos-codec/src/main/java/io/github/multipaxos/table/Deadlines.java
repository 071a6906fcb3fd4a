package io.github.multipaxos.table;

import io.github.multipaxos.Timers;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * One timer for each key, as a component of the state of a {@code TableMachine}. When its deadline
 * has come by the {@linkplain io.github.multipaxos.Moment#timeMillis() replicated clock}, the
 * library removes the timer and calls the handler that the machine has given to {@code onDue}.
 *
 * <p>If the handler throws, its changes are undone and the timer is <em>parked</em>: it stays, with
 * the deadline {@link Timers#NONE}, until a command schedules or cancels it.
 *
 * <p>So do not schedule a timer for {@code Long.MAX_VALUE}, which would count as parked. If a timer
 * should never fire, cancel it.
 *
 * <p>A timer fires once, and at the same position in the log on every replica. If the cluster has
 * no leader at the deadline, the timer fires late. Due timers fire before the next command, unless
 * there are over 32 of them, or they take much time. They then take turns with the commands, and
 * get the time that those do not use. Busy commands keep at least half of the time unless they add
 * timers faster than those fire. To check whether a timer is already due, a command can compare
 * {@link #deadlineMillis} with {@code at.timeMillis()}.
 *
 * <p>Repeating timers take time from the commands. So if your customers choose the period of one,
 * refuse a period that is too short.
 *
 * <p>The leader tries the handlers of a backlog or a long job before their turn, and undoes that.
 * So a handler may be called more often than its timer fires. While the tables are full, timers
 * that go on adding to them are slowed more and more, and later timers wait behind them.
 *
 * <p>A handler may schedule its own timer for the present time again, to continue a long job. The
 * timer then fires behind the other due timers, many times in each turn. After a minute of that,
 * the replicas show the warning {@code TIMER_STALLED}. Two timers that schedule each other without
 * a pause keep all later timers waiting if they name a time in the past. If due timers are left
 * over for ten seconds, the replicas show the warning {@code TIMERS_OVERDUE}.
 *
 * @param <K> the type of the keys, which are those of a {@link Table}
 */
public interface Deadlines<K> {

  /** Sets the deadline of a key, in place of an earlier one. {@link Timers#NONE} parks it. */
  void schedule(K key, long atMillis);

  /** Removes the timer of a key, and returns whether there was one. */
  boolean cancel(K key);

  /** Returns the deadline of a key; empty if it has no timer. */
  OptionalLong deadlineMillis(K key);

  /** Returns the earliest deadline, or {@link Timers#NONE}. */
  long nextDeadlineMillis();

  /** Returns the number of timers, with the parked ones. */
  int size();

  /** Returns all deadlines as they are now, read-only and in the order of their keys. */
  Map<K, Long> deadlinesMillis();

  /** Returns the keys of the parked timers, in their order. */
  List<K> parked();
}
