package io.github.multipaxos.protocol.step;

/**
 * The lease duration, converted to ticks. It is rounded down for the leader, which holds the lease,
 * and up for the followers, which refuse other candidates during the lease (rules R4 and R5).
 *
 * @param millis the configured lease duration, in milliseconds; 0 if leases are off
 * @param holdTicks how many ticks a leader holds a lease, counted from and including the tick in
 *     which it sent the acknowledged heartbeat
 * @param guardTicks how many ticks a follower refuses other candidates, counted from and including
 *     the tick in which it acknowledged the heartbeat
 */
public record LeaseTerms(long millis, int holdTicks, int guardTicks) {

  /** Leases are disabled. */
  public static final LeaseTerms OFF = new LeaseTerms(0, 0, 0);

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * The lease duration divided by this number is the longest tolerated pause between two clock
   * readings. A pause above that limit invalidates the lease, because the machine may have been
   * suspended for longer than its clock shows.
   */
  private static final int GAPS_PER_LEASE = 4;

  /**
   * Checks that the leader's lease does not outlast the period in which followers refuse other
   * candidates.
   */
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
   * <p>A follower refuses other candidates for a duration D by its own clock, which is only D / (1
   * + drift) in real time if that clock is fast. The leader uses its lease for a duration H by its
   * own clock, which is H / (1 - drift) in real time if that clock is slow. The leader may
   * therefore use its lease for H = D (1 - drift) / (1 + drift).
   *
   * <p>Elapsed time is rounded to whole ticks in the safe direction: up on the leader, and down on
   * a follower. The leader measures from the start of the tick in which it sent the heartbeat to
   * the end of the current tick. A follower measures from the end of the tick in which it
   * acknowledged the heartbeat to the start of the current tick.
   *
   * @param millis how long a follower refuses other candidates, by its own clock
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

  public boolean isOn() {
    return millis > 0;
  }

  /**
   * Returns whether a pause of {@code ticks} between two clock readings is so long that the lease
   * must be invalidated (rule R6).
   */
  public boolean isGap(long ticks) {
    return isOn() && ticks > Math.max(2, guardTicks / GAPS_PER_LEASE);
  }
}
