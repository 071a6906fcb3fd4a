package io.github.multipaxos;

import java.time.Duration;

/** The options of {@link PaxosNode#erase(ErasureOptions)}. Immutable. */
public final class ErasureOptions {

  private static final ErasureOptions DEFAULTS = new ErasureOptions(false, Duration.ofMinutes(10));

  private final boolean includesSetAside;
  private final Duration timeout;

  private ErasureOptions(boolean includesSetAside, Duration timeout) {
    this.includesSetAside = includesSetAside;
    this.timeout = timeout;
  }

  /** Returns options that keep the directories which were set aside, and wait for ten minutes. */
  public static ErasureOptions defaults() {
    return DEFAULTS;
  }

  /**
   * Returns options with which each member also deletes what is in {@code .retired} of its data
   * directory. A host or a recovery has moved an earlier log there, which may be the last copy of
   * commands that the cluster has lost.
   */
  public ErasureOptions withSetAside() {
    return new ErasureOptions(true, timeout);
  }

  /**
   * Returns options that wait so long for members which are at work. The erasure goes on after the
   * answer.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   */
  public ErasureOptions withTimeout(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout of an erasure must be above zero");
    }
    return new ErasureOptions(includesSetAside, timeout);
  }

  /** Returns whether the directories that were set aside are deleted too. */
  public boolean includesSetAside() {
    return includesSetAside;
  }

  /** Returns how long the answer waits for members which are at work. */
  public Duration timeout() {
    return timeout;
  }
}
