package io.github.multipaxos.replica.transaction;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.TimerTurn;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Chooses the timers that one request fires (rules TB7 and BD7). One thread at a time uses it. */
public final class TimerFiring {

  /**
   * What one request may fire.
   *
   * @param timers how many it may fire in all
   * @param due how many of these may be due ones
   * @param repeats how many may be ones that have just fired without advancing
   * @param jobs nothing repeats while more timers than these wait for a repeat
   * @param triedMillis a timer with a later deadline fires only among the first {@link #UNTRIED}
   */
  public record Allowance(int timers, int due, int repeats, int jobs, long triedMillis) {

    /** A request has to fire its timers without knowing their cost, so it fires few. */
    public static final int UNTRIED = 32;

    public static final Allowance NOTHING = new Allowance(0, 0, 0, 0);

    /** That of every request below level 14. */
    public static final Allowance FIXED = new Allowance(1000, 1000, 256, 1000);

    public Allowance(int timers, int due, int repeats, int jobs) {
      this(timers, due, repeats, jobs, TimerTurn.UNBOUNDED);
    }

    private boolean admits(Store.Timer timer, int firedDue) {
      return firedDue < due && (firedDue < UNTRIED || timer.atMillis() <= triedMillis);
    }
  }

  private final Store<?> store;
  private final BiPredicate<Store.Timer, Moment> fire;

  /** The timers of the present request that have not advanced by themselves, in their order. */
  private final Queue<Store.Timer> moved = new ArrayDeque<>();

  private Allowance allowance = Allowance.FIXED;

  /** The timers that the present request has fired, also before an interruption. */
  private int fired;

  private int repeated;
  private int jobs;
  private boolean hasLeftTimers;

  /**
   * Creates an instance.
   *
   * @param fire fires a timer, and returns whether it may repeat in the same request
   */
  public TimerFiring(Store<?> store, BiPredicate<Store.Timer, Moment> fire) {
    this.store = store;
    this.fire = fire;
  }

  public Allowance allowance() {
    return allowance;
  }

  public void allow(Allowance next) {
    allowance = next;
  }

  public int fired() {
    return fired;
  }

  public int repeated() {
    return repeated;
  }

  /** Returns the most timers that have waited for a repeat at once in the last request. */
  public int jobs() {
    return jobs;
  }

  /** Returns whether timers were still due when the last request had used its allowance. */
  public boolean hasLeftTimers() {
    return hasLeftTimers;
  }

  /**
   * Fires the timers of a request.
   *
   * @param continues whether a stack overflow has interrupted this request
   */
  public void run(Moment at, boolean continues) {
    if (!continues) {
      fired = 0;
      repeated = 0;
      jobs = 0;
      moved.clear();
    }
    Store.Timer due = dueTimer(at);
    for (; fired < allowance.timers; fired++) {
      Store.Timer timer = due != null ? due : timerToRepeat(at);
      if (timer == null || (due != null && !allowance.admits(due, fired - repeated))) {
        break;
      }
      if (fire.test(timer, at)) {
        moved.add(new Store.Timer(timer.deadlines(), timer.key(), at.timeMillis()));
      }
      if (due == null) { // Only now, because a stack overflow has the same call made again.
        moved.remove();
        repeated++;
      }
      jobs = Math.max(jobs, moved.size());
      due = dueTimer(at);
    }
    hasLeftTimers = due != null;
  }

  public Store.@Nullable Timer dueTimer(Moment at) {
    Store.Timer timer = store.nextTimer();
    return timer != null && timer.atMillis() <= at.timeMillis() ? timer : null;
  }

  /** Returns the first of the moved timers that no other handler has changed since. */
  private Store.@Nullable Timer timerToRepeat(Moment at) {
    while (!moved.isEmpty() && repeated < allowance.repeats && moved.size() <= allowance.jobs) {
      Store.Timer timer = moved.element();
      long deadline = store.isCaller() ? deadlineOf(timer) : store.read(() -> deadlineOf(timer));
      if (deadline == at.timeMillis() + 1) {
        return timer;
      }
      moved.remove();
    }
    return null;
  }

  static long deadlineOf(Store.Timer timer) {
    return timer.deadlines().deadlineMillis(timer.key()).orElse(Timers.NONE);
  }
}
