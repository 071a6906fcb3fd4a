package io.github.multipaxos.node.state;

import java.util.function.LongSupplier;

/**
 * Tells the applier when it has had its thread for long enough, also in the middle of a slot. A
 * reading of the clock costs as much as a quick command, so readings become rarer during a turn.
 * Used by one thread at a time.
 */
public final class Turn {

  /** Far below the heartbeat interval. */
  public static final long LIMIT_NANOS = 2_000_000;

  /**
   * The most by which quick commands lengthen a turn. A large batch of them is no sign of a slow
   * state machine, and passing it to another thread costs more than it saves.
   */
  public static final long MAX_CREDIT_NANOS = 8_000_000;

  /** A command that takes less than this is quick. */
  static final long CREDIT_NANOS = 10_000;

  /** The most commands between two readings of the clock. */
  static final int MAX_STRIDE = 64;

  private final LongSupplier nanos;
  private volatile boolean isAlarmed;
  private long beganNanos;
  private int count;
  private int nextReading;

  /** Creates the turns of one applier, given its monotonic clock. */
  public Turn(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Returns a turn that is never over. */
  public static Turn endless() {
    return new Turn(() -> 0);
  }

  /** Begins a turn, which has room for at least one command. */
  public void begin(long atNanos) {
    beganNanos = atNanos;
    count = 0;
    nextReading = 1;
  }

  /**
   * Has the clock read before the next command, in case very slow commands follow quick ones.
   * Called by the watchdog.
   */
  public void alarm() {
    isAlarmed = true;
  }

  /** Returns whether the next command must wait for another turn. */
  public boolean isOverBeforeCommand() {
    return (count++ >= nextReading || isAlarmed) && readClock();
  }

  private boolean readClock() {
    if (count == 1) {
      return false;
    } else if (isAlarmed) {
      isAlarmed = false;
    }
    nextReading = count - 1 + Math.min(count - 1, MAX_STRIDE);
    return isOver();
  }

  /** Reads the clock, and returns whether the time is up. */
  public boolean isOver() {
    return nanos.getAsLong() - beganNanos > LIMIT_NANOS + creditNanos();
  }

  /** Returns by how much the commands so far have lengthened the turn. */
  public long creditNanos() {
    return Math.min(MAX_CREDIT_NANOS, count * CREDIT_NANOS);
  }
}
