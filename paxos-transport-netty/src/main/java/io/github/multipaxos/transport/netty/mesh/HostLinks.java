package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.LogContext;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs once for all groups that another host is connected or lost: when the first group connects,
 * and when the last one disconnects. Thread-safe.
 */
final class HostLinks {

  private static final Logger LOG = AsyncLogger.of(HostLinks.class);

  private final RateLimitedLog log;
  private final Map<Integer, Integer> groupsByHost = new HashMap<>();

  HostLinks(RateLimitedLog log) {
    this.log = log;
  }

  synchronized void connected(int host) {
    if (groupsByHost.merge(host, 1, Integer::sum) == 1) {
      LogContext.run(null, () -> LOG.info("connected host={}", host));
    }
  }

  synchronized boolean isConnected(int host) {
    return groupsByHost.containsKey(host);
  }

  /** Notes that a group has lost a host. The reason is null if the group itself has closed. */
  synchronized void disconnected(int host, @Nullable String reason) {
    Integer left = groupsByHost.compute(host, (id, n) -> n == null || n == 1 ? null : n - 1);
    if (left == null && reason != null) {
      log.postpone(Dialler.unreachableKind(host)); // the failed attempts are no news
      LogContext.run(null, () -> LOG.info("disconnected host={} reason=\"{}\"", host, reason));
    }
  }
}
