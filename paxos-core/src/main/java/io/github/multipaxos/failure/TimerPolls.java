package io.github.multipaxos.failure;

/**
 * Tells whether the command that a thread applies has fired a timer of {@link
 * io.github.multipaxos.Timers}. If it then fails, the timer may be the cause.
 */
public final class TimerPolls {

  private static final int HAS_FIRED = 0;
  private static final int IS_FIRING = 1;
  private static final int FIRED = 2;

  /** An object of this class would let a thread of a container keep the library's class loader. */
  private static final ThreadLocal<long[]> OF_THREAD = ThreadLocal.withInitial(() -> new long[3]);

  private final long[] values = OF_THREAD.get();

  private TimerPolls() {}

  /** Returns the instance of the calling thread. */
  public static TimerPolls current() {
    return new TimerPolls();
  }

  /** Records a poll of the calling thread, and whether it has returned a timer. */
  public static void onPoll(boolean isDue) {
    long[] values = OF_THREAD.get();
    int due = isDue ? 1 : 0;
    values[HAS_FIRED] |= due;
    values[IS_FIRING] = due;
    values[FIRED] += due;
  }

  /** Forgets the polls of the previous command. */
  public void reset() {
    values[HAS_FIRED] = 0;
    values[IS_FIRING] = 0;
  }

  /** Returns how many timers the polls of this thread have ever returned. */
  public long fired() {
    return values[FIRED];
  }

  /** Returns whether any poll has returned a timer. */
  public boolean hasFired() {
    return values[HAS_FIRED] != 0;
  }

  /** Returns whether the last poll has returned a timer, so that a loop over them has not ended. */
  public boolean isFiring() {
    return values[IS_FIRING] != 0;
  }
}
