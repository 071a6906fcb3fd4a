package io.github.multipaxos.replica.timers;

import io.github.multipaxos.replica.transaction.TimerFiring.Allowance;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Sizes and spaces the turns of timers by what they have cost this replica (rule BD12). None of
 * this is replicated. The thread that applies calls all methods except those that only read.
 */
final class TimerPace {

  /**
   * What the timers of one request have done.
   *
   * @param repeated how many of the fired timers had already fired in this request
   * @param before the number of all timers before the request
   * @param after that number afterwards
   * @param nextMillis the first deadline afterwards
   * @param bytes what they have written and published
   */
  record Work(
      int fired, int repeated, long nanos, long before, long after, long nextMillis, long bytes) {

    /** Returns how many of the fired timers have left a new one. Such work need never end. */
    long renewed() {
      return Math.max(0, Math.min(fired, fired + after - before));
    }

    /** Returns the cost of so many of the timers. A turn's bytes cost as much as a turn's time. */
    long nanosOf(long timers) {
      return Math.max(nanos, bytes * TURN_NANOS / TURN_BYTES) * timers / fired;
    }
  }

  private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

  /** A turn should take this long, because commands wait behind it. */
  private static final long TURN_NANOS = 10 * MILLISECOND;

  /** A turn that has had to wait for a tick or for commands may take up to this time instead. */
  private static final long LATE_TURN_NANOS = 250 * MILLISECOND;

  private static final long MAX_TURN_NANOS = 1000 * MILLISECOND;

  /** A turn should write at most this much. */
  static final long TURN_BYTES = 1 << 20;

  /** A process may have been suspended in a turn. */
  private static final long MAX_REST_NANOS = 10_000 * MILLISECOND;

  /** A caller who has got an answer needs about this long for the next command. */
  private static final long CALLER_NANOS = 2 * MILLISECOND;

  /** This bounds a turn whose work a command has changed since the trial. */
  private static final int MAX_TIMERS = 2000;

  private static final int MAX_DOUBLINGS = 5;

  /** Inside commands, timers that renew themselves may take one part in so many of the time. */
  private static final int PARTS = 10;

  /** They may exceed that share by so much. */
  private static final long BURST_NANOS = 5 * MILLISECOND;

  /**
   * Below this cost, a second request has to show that it was no pause of the process. Above it,
   * too many slots would be logged meanwhile, each of which pays as much.
   */
  private static final long PROMPT_HOLD_NANOS = 100 * MILLISECOND;

  private static final long HOLD_MILLIS = 1000;

  private volatile int timers = 1;
  private volatile long budgetNanos = TURN_NANOS;
  private volatile boolean gainsByTrial;
  private volatile boolean wantsHold;
  private long holdUntilMillis;
  private long excessNanos;
  private long excessMillis;
  private volatile int doublings;
  private long turnNanos = TURN_NANOS;

  // These describe the last turn, and the time since its end.
  private volatile long costNanos;
  private volatile long endNanos;
  private volatile long trialNanos;
  private volatile long commandNanos;

  /** By how much the rest before the last turn was longer than the reads need. */
  private volatile long spareNanos;

  /** From when on the time of commands has yet to be added to {@link #commandNanos}. */
  private volatile long uncountedNanos;

  private volatile boolean isInCommands;

  /** How long after the last turn the next timer was due, at most {@link #HOLD_MILLIS}. */
  private long gapMillis = HOLD_MILLIS;

  private long lastCount;
  private long lastNextMillis;

  /** Says whether commands are being applied. The clock is read only if that changes. */
  void setInCommands(boolean isIn, LongSupplier clock) {
    if (isIn == isInCommands || costNanos == 0) {
      return;
    }
    long nanos = clock.getAsLong() + (isIn ? 0 : CALLER_NANOS);
    if (nanos - uncountedNanos > 0) {
      long before = commandNanos;
      commandNanos = before + (isIn ? 0 : nanos - uncountedNanos);
      uncountedNanos = nanos;
    }
    isInCommands = isIn;
  }

  /**
   * Called after the timers of each request, whether or not it has fired any. A hold does not end
   * while a timer waits for its turn, because the rest before that turn may be longer than the
   * hold.
   */
  void afterRequest(long millis, boolean isTimerWaiting) {
    boolean holds = millis < holdUntilMillis || (wantsHold && isTimerWaiting);
    if (wantsHold != holds) {
      wantsHold = holds;
    }
  }

  /** The share is one of the replicated time, so a replay of the log does not exceed it. */
  void afterCommand(Work work, long millis) {
    long elapsed = Math.min(millis - excessMillis, 60_000);
    excessNanos = Math.max(0, excessNanos - elapsed * MILLISECOND / PARTS);
    excessMillis = millis;
    long renewedNanos = work.nanosOf(work.renewed());
    if (renewedNanos > PROMPT_HOLD_NANOS || (excessNanos > BURST_NANOS && work.renewed() > 0)) {
      hold(millis);
      excessNanos = 0;
    } else {
      excessNanos += renewedNanos;
    }
    resize(work);
  }

  void afterTurn(Work work, long firstMillis, long millis, long nowNanos) {
    long lateMillis = millis - Math.max(firstMillis, millis - HOLD_MILLIS);
    long distanceNanos = nowNanos - work.nanos - endNanos - trialNanos;
    turnNanos = lengthAfter(distanceNanos, lateMillis);
    spareNanos = Math.clamp(distanceNanos - costNanos / 8, 0, TURN_NANOS);
    gapMillis = Math.min(work.nextMillis - millis, HOLD_MILLIS);
    long renewedNanos = work.nanosOf(Math.max(0, work.renewed() - work.repeated));
    if (wantsHold && renewedNanos * PARTS > Math.max(0, gapMillis) * MILLISECOND) {
      hold(millis); // Commands would soon be held up again.
    }
    adaptToBacklog(work, /* isBehind= */ gapMillis <= 0);
    resize(work);
    endNanos = nowNanos;
    uncountedNanos = nowNanos;
    trialNanos = 0;
    commandNanos = 0;
    costNanos = Math.max(1, work.nanos);
  }

  /**
   * Returns how long turns should be if they follow each other at this distance. A turn begins only
   * at a tick, so it makes up for the time that nobody has used, or for a long queue of commands.
   */
  private long lengthAfter(long distanceNanos, long lateMillis) {
    long unused = Math.min(distanceNanos - claimOf(commandNanos), lateMillis * MILLISECOND);
    long length = (turnNanos + 3 * Math.max(0, unused)) / 2;
    if (gapMillis < HOLD_MILLIS) {
      long wanted = Math.max(Math.max(0, gapMillis) * MILLISECOND, longestRestNanos());
      length = Math.max(length, (Math.min(distanceNanos, commandNanos) - wanted) / 2);
    }
    return Math.max(TURN_NANOS, Math.min(length, LATE_TURN_NANOS));
  }

  /** Returns the rest in which commands are busy. They are while they use three quarters of it. */
  private static long claimOf(long usedNanos) {
    return usedNanos / 3 * 4;
  }

  private long longestRestNanos() {
    return Math.min((2 * (costNanos + trialNanos)) >> doublings, MAX_REST_NANOS);
  }

  /** A trial takes place during the rest, and its time counts as that of the timers. */
  void afterTrial(long nanos) {
    long before = trialNanos;
    trialNanos = before + nanos;
  }

  /** Keeps commands from firing timers for a while. */
  void hold(long millis) {
    holdUntilMillis = millis + HOLD_MILLIS;
  }

  /** Lets the next turn begin with one timer. */
  void startSmall() {
    timers = 1;
    gainsByTrial = false;
  }

  /**
   * Commands that add timers faster than the turns fire them would fill the tables. The turns then
   * grow until they keep up. Many timers with one deadline are no such stream.
   */
  private void adaptToBacklog(Work work, boolean isBehind) {
    if (!isBehind || 2 * work.renewed() >= work.fired) {
      doublings = 0;
    } else if (work.after >= lastCount && work.nextMillis > lastNextMillis) {
      doublings = Math.min(MAX_DOUBLINGS, doublings + 1);
    } else if (lastCount - work.after > work.fired / 2) {
      doublings = Math.max(0, doublings - 1);
    }
    lastCount = work.after;
    lastNextMillis = work.nextMillis;
  }

  private void resize(Work work) {
    budgetNanos = Math.min(turnNanos << doublings, MAX_TURN_NANOS);
    long fitting = work.fired * budgetNanos / Math.max(1, work.nanos);
    fitting = Math.min(fitting, work.fired * (TURN_BYTES << doublings) / Math.max(1, work.bytes));
    timers = (int) Math.max(1, Math.min(fitting, 4L * work.fired));
    long untriedNanos = work.nanos * Allowance.UNTRIED / work.fired;
    gainsByTrial = timers > Allowance.UNTRIED && untriedNanos < Math.max(TURN_NANOS, turnNanos / 5);
  }

  boolean wantsHold() {
    return wantsHold;
  }

  long holdUntilMillis() {
    return holdUntilMillis;
  }

  /** Returns how many timers the next turn may fire, to judge by the last ones. */
  int timers() {
    return timers;
  }

  /**
   * Returns how many timers a turn may fire without a trial. Turns begin only at ticks, so the
   * usual number would leave half of the time unused where a trial would cost more than it gains.
   */
  int untriedTimers(boolean hasBacklog) {
    return Math.min(timers, (hasBacklog && !gainsByTrial ? 2 : 1) * Allowance.UNTRIED);
  }

  /** Returns whether tried turns end a backlog sooner, although they run each handler twice. */
  boolean gainsByTrial() {
    return gainsByTrial;
  }

  /** Returns how many timers a trial may fire. */
  int mostTimers() {
    return MAX_TIMERS << doublings;
  }

  /** Returns how long the next turn should take. */
  long budgetNanos() {
    return budgetNanos;
  }

  /** Returns whether the rest would still last if commands were busy. */
  boolean isInLongestRest(long nowNanos) {
    return costNanos > 0 && nowNanos - endNanos - trialNanos < longestRestNanos();
  }

  /**
   * Without busy commands, the short rest is for the reads. The last one may have paid for it, or
   * turns that take nearly a tick would each miss the next one.
   */
  boolean isResting(long nowNanos) {
    long used = (isInCommands ? Math.max(0, nowNanos - uncountedNanos) : 0) + commandNanos;
    long rest = Math.min(Math.max(costNanos / 8 - spareNanos, claimOf(used)), longestRestNanos());
    return costNanos > 0 && nowNanos - endNanos - trialNanos < rest;
  }
}
