package io.github.multipaxos.replica.timers;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.transaction.TimerFiring;
import io.github.multipaxos.replica.transaction.TimerFiring.Allowance;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.store.Store;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Fires due timers and their repeats until they have spent a budget, and undoes that (rule BD12).
 * The thread that applies uses it inside a read.
 */
final class TimerTrial {

  /**
   * What a trial has reached, and whether the budget has ended it. Jobs share the repeats.
   *
   * @param slot the slot after which it has run
   * @param lastMillis the latest deadline of its timers
   */
  record Result(
      long slot, int due, int repeats, int jobs, long lastMillis, boolean isSpent, long nanos) {}

  /** A call that exceeds the budget by this time may never return. */
  private static final long HANGING_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Transactions<?> transactions;
  private final LongSupplier clock;
  private final TimerFiring firing;
  private LongSupplier bytes = () -> 0;
  private long slot;
  private long endNanos;
  private long lastMillis;
  private boolean isSpent;
  private volatile LongSupplier lostRows = () -> 0;

  /** Each call sets this anew, which shows the counters to other threads. */
  private volatile boolean isCalling;

  TimerTrial(Transactions<?> transactions, LongSupplier clock) {
    this.transactions = transactions;
    this.clock = clock;
    this.firing = new TimerFiring(transactions.store(), this::fire);
  }

  /** Tries the next slot, at the first time at which a job is late, as it is in its turn. */
  Result measure(int most, long budgetNanos, Moment read) {
    Moment at = new Moment(read.slot() + 1, read.timeMillis() + 2, read.commandVersion());
    slot = read.slot();
    lostRows = () -> 0;
    long began = clock.getAsLong();
    transactions.setMoment(at);
    lostRows = transactions.store().lossesOfTablesScannedBy(() -> tryOut(most, budgetNanos, at));
    int due = firing.fired() - firing.repeated();
    return new Result(
        slot,
        due,
        firing.repeated(),
        firing.jobs(),
        lastMillis,
        isSpent,
        clock.getAsLong() - began);
  }

  /** Returns whether a trial is running a handler. Called by any thread. */
  boolean isCalling() {
    return isCalling;
  }

  /**
   * Returns the repeats of the last trial that are still safe. Each row that is gone may take each
   * job one step past the rows that it was tried on. Called by any thread.
   */
  int repeatsLeftOf(Result last) {
    return (int) Math.max(0, last.repeats - lostRows.getAsLong() * last.jobs);
  }

  /**
   * Returns a result that includes the present call, if that may never return. The trial would end
   * with that call in any case. Called by any thread.
   */
  Optional<Result> throughHangingCall(long nowNanos) {
    if (!isCalling || nowNanos - endNanos < HANGING_NANOS) {
      return Optional.empty();
    }
    int repeats = firing.jobs() > 0 ? firing.fired() + 1 : 0;
    int due = firing.fired() - firing.repeated() + 1;
    return Optional.of(
        new Result(slot, due, repeats, firing.jobs(), lastMillis, /* isSpent= */ true, 0));
  }

  private void tryOut(int most, long budgetNanos, Moment at) {
    try {
      var _ = transactions.calls().tryOut(() -> run(most, budgetNanos, at));
    } catch (OutOfMemoryError e) {
      isSpent = true; // The trial is undone, and the timers before this one fit.
    } finally {
      isCalling = false;
    }
  }

  private void run(int most, long budgetNanos, Moment at) {
    bytes = transactions.countBytes();
    endNanos = clock.getAsLong() + budgetNanos;
    isSpent = false;
    lastMillis = Long.MIN_VALUE;
    firing.allow(new Allowance(most, most, most, most));
    firing.run(at, /* continues= */ false);
  }

  private boolean fire(Store.Timer timer, Moment at) {
    lastMillis = Math.max(lastMillis, timer.atMillis());
    isCalling = true;
    boolean mayRepeat = transactions.tryTimer(timer, at);
    isSpent = clock.getAsLong() - endNanos >= 0 || bytes.getAsLong() >= TimerPace.TURN_BYTES;
    firing.allow(isSpent ? Allowance.NOTHING : firing.allowance());
    return mayRepeat;
  }
}
