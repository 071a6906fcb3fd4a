package io.github.multipaxos.protocol;

/**
 * Defines how long leases last, in ticks of this node: rounded down for the leader that holds a
 * lease, and up for the nodes that guard it (rules R4 and R5).
 *
 * @param millis the duration on which all nodes agree, in milliseconds; 0 if leases are off
 * @param holdTicks how many ticks a leader holds a lease, counted from and including the tick in
 *     which it sent the confirmed round
 * @param guardTicks how many ticks a node guards a lease, counted from and including the tick in
 *     which it acknowledged the round
 */
public record LeaseTerms(long millis, int holdTicks, int guardTicks) {

  /** Leases are disabled. */
  public static final LeaseTerms OFF = new LeaseTerms(0, 0, 0);

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * If the time between two ticks exceeds the duration of a lease divided by this number, the clock
   * may be wrong.
   */
  private static final int GAPS_PER_LEASE = 4;

  /** Checks that no lease is held for longer than it is guarded. */
  public LeaseTerms {
    if (millis < 0 || holdTicks < 0 || holdTicks > guardTicks) {
      throw new IllegalArgumentException(
          "invalid lease: millis="
              + millis
              + " holdTicks="
              + holdTicks
              + " guardTicks="
              + guardTicks
              + "; none may be negative, and holdTicks must not exceed guardTicks");
    }
  }

  /**
   * Converts the duration of a lease into ticks.
   *
   * <p>With a clock that is fast by {@code drift}, a guard of D lasts only D / (1 + drift) in real
   * time. With a clock that is slow by {@code drift}, a lease that is held for H lasts H / (1 -
   * drift). H is therefore D (1 - drift) / (1 + drift). An event in tick t may have happened at any
   * time from t to t + 1. The leader therefore counts from the beginning of the tick in which it
   * sent the round to the end of the tick in which it checks the lease. A guard counts from the end
   * of the tick in which it acknowledged the round to the beginning of the tick in which it checks
   * the guard.
   *
   * @param millis how long a node guards a lease, by its own clock
   * @param drift the largest error of any clock's rate, as a fraction
   * @param tickNanos the length of a tick of this node in nanoseconds
   */
  public static LeaseTerms of(long millis, double drift, long tickNanos) {
    if (millis == 0) {
      return OFF;
    }
    long nanos = millis * NANOS_PER_MILLI;
    long holdNanos = (long) Math.floor(nanos * (1 - drift) / (1 + drift));
    long guardTicks = (nanos + tickNanos - 1) / tickNanos + 1;
    return new LeaseTerms(millis, (int) (holdNanos / tickNanos), Math.toIntExact(guardTicks));
  }

  boolean isOn() {
    return millis > 0;
  }

  /** Returns whether a gap of this many ticks shows that the clock may be wrong (rule R6). */
  boolean isGap(long ticks) {
    return isOn() && ticks > Math.max(2, guardTicks / GAPS_PER_LEASE);
  }
}
