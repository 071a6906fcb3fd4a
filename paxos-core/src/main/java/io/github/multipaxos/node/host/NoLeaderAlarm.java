package io.github.multipaxos.node.host;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.observe.StatusView;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Logs a warning when a node has had no known leader for 15 seconds, which is longer than a normal
 * election or restart. Repeats the warning every minute until a leader is known.
 */
public final class NoLeaderAlarm {

  public static final Duration INITIAL_DELAY = Duration.ofSeconds(15);
  public static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /**
   * The threshold for detecting a process pause from the time between two checks. A paused process
   * cannot receive heartbeats, so the no-leader timer restarts after a pause.
   */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final long startNanos;
  private long lastCheckNanos;
  private long sinceNanos;
  private long nextNanos;

  public NoLeaderAlarm(long nowNanos) {
    startNanos = nowNanos;
    reset(nowNanos);
  }

  private void reset(long nowNanos) {
    lastCheckNanos = nowNanos;
    sinceNanos = nowNanos;
    nextNanos = nowNanos + INITIAL_DELAY.toNanos();
  }

  /**
   * Checks whether the node knows a leader, and logs the warning if it is due.
   *
   * @param obstacle why the node founds no cluster, which is then the warning
   */
  void check(
      StatusView statusView, boolean awaitsFounders, Optional<String> obstacle, long nowNanos) {
    if (isDue(isMissing(statusView) && !isExcused(awaitsFounders, nowNanos), nowNanos)) {
      obstacle.ifPresentOrElse(it -> LOG.warn("{}", it), () -> warn(statusView.absent(), nowNanos));
    }
  }

  /** Returns whether the other members of a new cluster may simply be starting. */
  public boolean isExcused(boolean awaitsFounders, long nowNanos) {
    return awaitsFounders && nowNanos - startNanos < REPEAT_INTERVAL.toNanos();
  }

  /**
   * Returns whether this node is a member of the cluster and has no known leader. A node that is
   * removed, or waits to be added, is not expected to know the leader.
   */
  public static boolean isMissing(StatusView statusView) {
    return statusView.isMember() && statusView.view().leaderNode().isEmpty();
  }

  /**
   * Returns whether the warning is due. Called periodically, even when a leader is known, which
   * resets the timer.
   */
  public boolean isDue(boolean isMissing, long nowNanos) {
    if (!isMissing || nowNanos - lastCheckNanos > PAUSE.toNanos()) {
      reset(nowNanos);
      return false;
    }
    lastCheckNanos = nowNanos;
    boolean isDue = nowNanos - nextNanos >= 0;
    if (isDue) {
      nextNanos = nowNanos + REPEAT_INTERVAL.toNanos();
    }
    return isDue;
  }

  void warn(Collection<NodeId> absent, long nowNanos) {
    LOG.warn(
        "no leader for_seconds={} not_connected={}; a quorum of the members must be running and"
            + " connected to each other, at the first start of a cluster all of them",
        Duration.ofNanos(nowNanos - sinceNanos).toSeconds(),
        absent);
  }
}
