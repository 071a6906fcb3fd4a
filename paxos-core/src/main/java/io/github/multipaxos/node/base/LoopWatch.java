package io.github.multipaxos.node.base;

/**
 * Tells a shared loop that is busy from one that has paused (rule E11). A round over hundreds of
 * groups may take an election timeout, although the loop never stands still. Used by one thread.
 */
public final class LoopWatch {

  /** Differs from every result of {@link #onStep}. */
  public static final long UNKNOWN = -1;

  private static final ThreadLocal<LoopWatch> CURRENT = ThreadLocal.withInitial(LoopWatch::new);

  private long pauseNanos = Long.MAX_VALUE; // the shortest election timeout of the loop's groups
  private long steppedNanos;
  private long pauses;

  LoopWatch() {}

  /** Returns the watch of the calling thread. */
  public static LoopWatch current() {
    return CURRENT.get();
  }

  /**
   * Notes a step of any group, and returns a number that changes whenever the loop has taken no
   * step for an election timeout.
   */
  public long onStep(long nowNanos, long electionNanos) {
    pauseNanos = Math.min(pauseNanos, electionNanos);
    if (nowNanos - steppedNanos >= pauseNanos) {
      pauses++;
    }
    steppedNanos = nowNanos;
    return pauses;
  }
}
