package io.github.multipaxos.node.group;

import io.github.multipaxos.node.peers.Lag;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Judges whether a lagging member catches up (rule C11). It adds up the gains and losses of a long
 * window, because the rates of real machines vary. If one good second counted as catching up, a
 * warning would never last long enough for its alert. Times are in units of a second by default.
 */
final class LagTrend {

  private static final int WARNING_UNITS = 10;
  private static final int WINDOW_UNITS = 30;

  /** A member also paces for a moment whenever another one stumbles, which does not help it. */
  private static final int STEADY_PACING_UNITS = 3;

  /** A member that restarts or pauses is not seen to lag for a moment, which ends no trend. */
  private static final int UNSEEN_UNITS = 10;

  private record Gain(long atNanos, double commands) {}

  private final long unitNanos;
  private final long beganNanos;
  private final Deque<Gain> oldestFirst = new ArrayDeque<>();
  private long latestNanos;
  private long unpacedNanos;
  private long laggedNanos;
  private Lag cause = Lag.UNKNOWN;
  private long bootId;
  private int processes; // that were seen to lag
  private long processNanos; // when the latest of them was first seen

  /** Creates the trend of a member that has begun to lag now. */
  LagTrend(long unitNanos, long now) {
    this.unitNanos = unitNanos;
    this.beganNanos = now;
    this.latestNanos = now;
    this.unpacedNanos = now;
    this.laggedNanos = now;
  }

  /** Records that the member lags, and why. */
  void onLags(long now, Lag why) {
    laggedNanos = now;
    cause = why;
  }

  /** Records which process of the member lags. */
  void onProcess(long now, long itsBootId) {
    if (processes == 0 || itsBootId != bootId) {
      bootId = itsBootId;
      processes++;
      processNanos = now;
    }
  }

  /** Returns why the member lagged when it last said so. */
  Lag cause() {
    return cause;
  }

  /** Returns whether the member has not been seen to lag for long, as if it is down. */
  boolean isOutdated(long now) {
    return now - laggedNanos > UNSEEN_UNITS * unitNanos;
  }

  /** Returns whether the member restarts again and again, which undoes what it has gained. */
  boolean keepsRestarting() {
    return processes > 2 && latestNanos - processNanos < WINDOW_UNITS * unitNanos;
  }

  /**
   * Takes a reading.
   *
   * @param surplus the {@link Pacer#surplus} of the member since the previous reading
   * @param isPacing whether a limit {@linkplain Pacer#helps helps} the member
   */
  void add(long now, double surplus, boolean isPacing) {
    oldestFirst.add(new Gain(now, surplus * (now - latestNanos) / 1e9));
    while (now - oldestFirst.element().atNanos > WINDOW_UNITS * unitNanos) {
      oldestFirst.remove();
    }
    latestNanos = now;
    if (!isPacing) {
      unpacedNanos = now;
    }
  }

  /** Returns whether the member has lagged for long, and neither paces steadily nor gains. */
  boolean isStuck() {
    return laggedNanos - beganNanos >= WARNING_UNITS * unitNanos
        && latestNanos - unpacedNanos < STEADY_PACING_UNITS * unitNanos
        && (keepsRestarting() || oldestFirst.stream().mapToDouble(Gain::commands).sum() <= 0);
  }
}
