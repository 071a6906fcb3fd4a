package io.github.multipaxos.node.base;

/**
 * Tells whether the command that a thread applies has fired a timer of {@link
 * io.github.multipaxos.Timers}. If it then fails, the timer may be the cause.
 */
public final class TimerPolls {

  private static final ThreadLocal<TimerPolls> OF_THREAD = ThreadLocal.withInitial(TimerPolls::new);

  private boolean hasFired;
  private boolean isFiring;
  private long fired;

  private TimerPolls() {}

  /** Returns the instance of the calling thread. */
  public static TimerPolls current() {
    return OF_THREAD.get();
  }

  /** Records a poll of the calling thread, and whether it has returned a timer. */
  public static void onPoll(boolean isDue) {
    TimerPolls polls = current();
    polls.hasFired |= isDue;
    polls.isFiring = isDue;
    polls.fired += isDue ? 1 : 0;
  }

  /** Forgets the polls of the previous command. */
  public void reset() {
    hasFired = false;
    isFiring = false;
  }

  /** Returns how many timers the polls of this thread have ever returned. */
  public long fired() {
    return fired;
  }

  /** Returns whether any poll has returned a timer. */
  public boolean hasFired() {
    return hasFired;
  }

  /** Returns whether the last poll has returned a timer, so that a loop over them has not ended. */
  public boolean isFiring() {
    return isFiring;
  }
}
