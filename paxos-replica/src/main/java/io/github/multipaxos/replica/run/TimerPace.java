package io.github.multipaxos.replica.run;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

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
   * @param grownBytes what they have added to the tables
   */
  record Work(
      int fired,
      int repeated,
      long nanos,
      long before,
      long after,
      long nextMillis,
      long grownBytes) {

    /** Returns how many of the fired timers have left a new one. Such work need never end. */
    long renewed() {
      return Math.max(0, Math.min(fired, fired + after - before));
    }

    long nanosOf(long timers) {
      return nanos * timers / fired;
    }
  }

  private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

  /** A turn should take this long, because commands wait behind it. */
  private static final long TURN_NANOS = 10 * MILLISECOND;

  /** Behind a long queue of commands, a turn takes half of its wait instead, up to this time. */
  private static final long QUEUED_TURN_NANOS = 250 * MILLISECOND;

  private static final long MAX_TURN_NANOS = 1000 * MILLISECOND;

  /** A turn should write at most this much. */
  static final long TURN_BYTES = 1 << 20;

  /** A process may have been suspended in a turn. */
  private static final long MAX_REST_NANOS = 10_000 * MILLISECOND;

  /** This bounds the first turn that meets costly repeats after cheap ones. */
  private static final int MAX_TIMERS = 1000;

  private static final int MAX_DOUBLINGS = 5;

  /** Inside commands, timers that renew themselves may take one part in so many of the time. */
  private static final int PARTS = 10;

  /** They may exceed that share by so much. */
  private static final long BURST_NANOS = 5 * MILLISECOND;

  private static final long HOLD_MILLIS = 1000;

  private volatile int timers = 1;
  private volatile int repeats = 1;
  private volatile long budgetNanos = TURN_NANOS;
  private volatile boolean wantsHold;
  private volatile long restUntilNanos;
  private volatile boolean hasRested;
  private long holdUntilMillis;
  private boolean hasSeenCommand;
  private boolean restsForCommands;
  private long excessNanos;
  private long excessMillis;
  private int doublings;
  private long turnNanos = TURN_NANOS;

  /** When the next turn could begin; null if no timer was soon due after the last one. */
  private @Nullable Long wantedNanos;

  private long lastCount;
  private long lastNextMillis;

  /** Called after the timers of each request, whether or not it has fired any. */
  void afterRequest(boolean isCommand, long millis) {
    hasSeenCommand |= isCommand;
    if (wantsHold != millis < holdUntilMillis) {
      wantsHold = millis < holdUntilMillis;
    }
  }

  /** The share is one of the replicated time, so a replay of the log does not exceed it. */
  void afterCommand(Work work, long millis) {
    long elapsed = Math.min(millis - excessMillis, 60_000);
    excessNanos = Math.max(0, excessNanos - elapsed * MILLISECOND / PARTS);
    excessMillis = millis;
    if (excessNanos > BURST_NANOS && work.renewed() > 0) {
      hold(millis);
      excessNanos = 0;
    } else {
      excessNanos += work.nanosOf(work.renewed());
    }
    resize(work, repeats);
  }

  void afterTurn(Work work, long millis, long nowNanos) {
    long gapMillis = Math.min(work.nextMillis - millis, HOLD_MILLIS);
    long renewedNanos = work.nanosOf(Math.max(0, work.renewed() - work.repeated));
    if (wantsHold && renewedNanos * PARTS > Math.max(0, gapMillis) * MILLISECOND) {
      hold(millis); // Commands would soon be held up again.
    }
    adaptToBacklog(work, /* isBehind= */ gapMillis <= 0);
    long waited = wantedNanos == null || !hasSeenCommand ? 0 : nowNanos - work.nanos - wantedNanos;
    turnNanos = Math.max(TURN_NANOS, Math.min(waited / 2, QUEUED_TURN_NANOS));
    resize(work, 4L * work.repeated);
    // Without commands, the short rest is for the reads.
    long rest = (hasSeenCommand ? 2 * work.nanos : work.nanos / 2) >> doublings;
    rest = Math.min(rest, MAX_REST_NANOS);
    restUntilNanos = nowNanos + rest;
    long pause = Math.max(rest, Math.max(0, gapMillis) * MILLISECOND);
    wantedNanos = gapMillis < HOLD_MILLIS ? nowNanos + pause : null;
    hasRested = true;
    restsForCommands = hasSeenCommand;
    hasSeenCommand = false;
  }

  /** A trial takes place during the rest, and its time counts as that of the timers. */
  void afterTrial(long nanos) {
    long rest = Math.min((restsForCommands ? 3 * nanos : nanos) >> doublings, MAX_REST_NANOS);
    long until = restUntilNanos;
    restUntilNanos = until + rest;
    if (wantedNanos != null) {
      wantedNanos += rest;
    }
  }

  /** Keeps commands from firing timers for a while. */
  void hold(long millis) {
    holdUntilMillis = millis + HOLD_MILLIS;
  }

  /** Lets the next turn begin with one timer. */
  void startSmall() {
    timers = 1;
    repeats = 1;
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

  private void resize(Work work, long mostRepeats) {
    budgetNanos = Math.min(turnNanos << doublings, MAX_TURN_NANOS);
    long fitting = work.fired * budgetNanos / Math.max(1, work.nanos);
    fitting =
        Math.min(fitting, work.fired * (TURN_BYTES << doublings) / Math.max(1, work.grownBytes));
    fitting = Math.min(fitting, MAX_TIMERS << doublings);
    timers = (int) Math.max(1, Math.min(fitting, 4L * work.fired));
    repeats = (int) Math.max(1, Math.min(fitting, mostRepeats));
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

  /** Returns how many repeats the next turn may have, if it continues the last one. */
  int repeats() {
    return repeats;
  }

  /** Returns how long the next turn should take. */
  long budgetNanos() {
    return budgetNanos;
  }

  boolean isResting(long nowNanos) {
    return hasRested && nowNanos - restUntilNanos < 0;
  }
}
