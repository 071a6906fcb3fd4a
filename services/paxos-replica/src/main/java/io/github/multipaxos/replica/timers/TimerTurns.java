package io.github.multipaxos.replica.timers;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.replica.transaction.TimerFiring;
import io.github.multipaxos.replica.transaction.TimerFiring.Allowance;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.TimerTurn;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets timers and commands take turns, from level 14 on (rule BD12). What a request may fire
 * follows from the log alone. {@link TimerProposals} only decides what a leader puts there. The
 * thread that applies calls all methods except {@link #next}.
 */
public final class TimerTurns implements TimerTurn.Taker {

  private static final Allowance OF_COMMAND =
      new Allowance(Allowance.UNTRIED, Allowance.UNTRIED, 0, 0);

  private final Transactions<?> transactions;
  private final TimerFiring firing;
  private final LongSupplier clock;
  private final BooleanSupplier isFull;
  private final TimerPace pace = new TimerPace();
  private final TimerGrowth growth = new TimerGrowth();
  private final TimerProposals proposals;
  private @Nullable TimerTurn turn;
  private boolean isInCommand;
  private boolean isInForce;
  private boolean isHeldBack;
  private boolean measures = true;
  private long requestMillis;
  private volatile boolean proposesTurns;

  public TimerTurns(Transactions<?> transactions, LongSupplier clock, BooleanSupplier isFull) {
    this.transactions = transactions;
    this.firing = transactions.firing();
    this.clock = clock;
    this.isFull = isFull;
    this.proposals = new TimerProposals(pace, growth, new TimerTrial(transactions, clock));
  }

  public TimerProposals proposals() {
    return proposals;
  }

  /** Keeps to plain ticks, so that the outcome of a test does not depend on its machine's speed. */
  public void ignoreCosts() {
    measures = false;
  }

  @Override
  public void onRequest(@Nullable TimerTurn given) {
    turn = given;
    isInCommand = given == null;
    isInForce = transactions.calls().hasTimerTurns();
    isHeldBack &= isInForce;
    firing.allow(allowance(given == null ? 0 : given.repeats()));
    pace.setInCommands(given == null, clock);
  }

  /** Returns whether the present request is known to be no tick. */
  public boolean isInCommand() {
    return isInCommand;
  }

  /** Lets a copy of the machine do in its next request what this one may do in its present one. */
  public void shareWith(TimerTurns copy) {
    copy.isInCommand = isInCommand;
    copy.firing.allow(firing.allowance());
  }

  private Allowance allowance(int repeats) {
    if (!isInForce || (turn != null && turn.isPlain())) {
      return Allowance.FIXED;
    } else if (turn == null) {
      return isHeldBack ? Allowance.NOTHING : OF_COMMAND;
    } else if (turn.repeats() > 0 && transactions.calls().isLossless()) {
      // A job that a command has begun since the trial must not get the repeats of another.
      int due = turn.timers() + Allowance.UNTRIED;
      return new Allowance(due + repeats, due, repeats, turn.timers(), turn.triedMillis());
    }
    int due = Math.max(turn.timers(), isHeldBack || turn.holdsBack() ? 0 : Allowance.UNTRIED);
    return new Allowance(
        Math.max(due, turn.repeats()), due, turn.repeats(), Integer.MAX_VALUE, turn.triedMillis());
  }

  /** Runs the machine's {@code onTime}, which fires the timers, and notes what that has cost. */
  public void around(Runnable onTime, Moment at) {
    if (!isInForce) {
      onTime.run();
      return;
    }
    requestMillis = at.timeMillis();
    if (turn != null && turn.triedSlot() != 0) {
      firing.allow(allowance(turn.repeatsIn(at.slot())));
    }
    Store.Timer first = measures && firing.allowance().timers() > 0 ? firing.dueTimer(at) : null;
    if (first != null) {
      measure(onTime, first.atMillis(), at);
    } else {
      onTime.run();
      if (turn != null
          && turn.repeats() > 0
          && transactions.nextDeadlineMillis() == at.timeMillis() + 1) {
        // A command of this slot has fired the job, which has thereby lost the repeats of its turn.
        pace.hold(at.timeMillis());
      }
    }
    isHeldBack = firing.hasLeftTimers() || (turn == null ? isHeldBack : turn.holdsBack());
    if (growth.isSlowing()) {
      growth.onSize(isFull.getAsBoolean(), transactions.store().heapBytes());
      pace.hold(at.timeMillis());
    }
    pace.afterRequest(at.timeMillis(), pace.wantsHold() && firing.dueTimer(at) != null);
  }

  private void measure(Runnable onTime, long firstMillis, Moment at) {
    long before = transactions.timerCount();
    long bytesBefore = transactions.store().heapBytes();
    growth.onSize(isFull.getAsBoolean(), bytesBefore);
    LongSupplier written = transactions.countBytes();
    long began = clock.getAsLong();
    onTime.run();
    long ended = clock.getAsLong();
    if (firing.fired() > 0) {
      long bytes = transactions.store().heapBytes();
      var work =
          new TimerPace.Work(
              firing.fired(),
              firing.repeated(),
              ended - began,
              before,
              transactions.timerCount(),
              transactions.nextDeadlineMillis(),
              written.getAsLong());
      if (turn == null) {
        pace.afterCommand(work, at.timeMillis());
      } else {
        pace.afterTurn(work, firstMillis, at.timeMillis(), ended);
      }
      long pauseNanos = growth.pauseNanos(bytes - bytesBefore, bytes);
      if (pauseNanos > 0) {
        pace.startSmall();
      }
      long backlogMillis = firing.hasLeftTimers() ? work.nextMillis() : Timers.NONE;
      proposals.afterTimers(turn != null, firing.jobs(), backlogMillis, ended + pauseNanos);
    }
  }

  /** Returns when a tick must begin or end the holding back. Called after each slot. */
  public long nextDeadlineMillis() {
    proposesTurns = measures && transactions.calls().hasTimerTurns();
    pace.setInCommands(false, clock);
    proposals.afterSlot(
        /* hasWork= */ transactions.nextDeadlineMillis() <= requestMillis + 1,
        /* countsJobs= */ transactions.calls().isLossless(),
        isHeldBack);
    if (isHeldBack) {
      return pace.holdUntilMillis();
    }
    return pace.wantsHold() ? 0 : Timers.NONE;
  }

  @Override
  public boolean isHeldBack() {
    return isHeldBack;
  }

  @Override
  public void setHeldBack(boolean isHeldBack) {
    this.isHeldBack = isHeldBack;
  }

  @Override
  public Optional<TimerTurn> next() {
    return proposesTurns ? proposals.next(clock.getAsLong()) : Optional.of(TimerTurn.PLAIN);
  }
}
