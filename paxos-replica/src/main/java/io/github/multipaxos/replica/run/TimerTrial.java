package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.table.store.Store;
import java.util.function.LongSupplier;

/**
 * Fires due timers until they have spent a budget, and undoes that (rule BD12). The thread that
 * applies uses it inside a read.
 */
final class TimerTrial {

  /**
   * What a trial has found.
   *
   * @param timers how many timers fit into a turn, which is at least one
   * @param nanos how long the trial has taken
   */
  record Result(int timers, long nanos) {}

  private final Transactions<?> transactions;
  private final LongSupplier clock;
  private int reached;
  private boolean isSpent;

  TimerTrial(Transactions<?> transactions, LongSupplier clock) {
    this.transactions = transactions;
    this.clock = clock;
  }

  /**
   * Tries the next timers. If one of them fails, or no more are due, nothing is known about those
   * behind it, and the turn may have as many as any request without a trial.
   */
  Result measure(int most, long budgetNanos, Moment read) {
    Moment at = new Moment(read.slot() + 1, read.timeMillis(), read.commandVersion());
    long began = clock.getAsLong();
    reached = 0;
    isSpent = false;
    transactions.setMoment(at);
    try {
      var unused = transactions.calls().tryOut(() -> fire(most, began + budgetNanos, at));
    } catch (OutOfMemoryError e) {
      isSpent = true; // The trial is undone, and the timers before this one fit.
    }
    int least = isSpent ? 1 : TimerTurns.UNTRIED_TIMERS;
    return new Result(Math.max(least, reached), clock.getAsLong() - began);
  }

  private void fire(int most, long endNanos, Moment at) {
    long before = transactions.heldBytes();
    for (reached = 0; reached < most && !isSpent; reached++) {
      Store.Timer due = transactions.firing().dueTimer(at);
      if (due == null) {
        return;
      }
      transactions.callHandler(due, at);
      isSpent =
          clock.getAsLong() - endNanos >= 0
              || transactions.heldBytes() - before >= TimerPace.TURN_BYTES;
    }
  }
}
