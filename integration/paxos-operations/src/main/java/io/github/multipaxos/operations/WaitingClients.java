package io.github.multipaxos.operations;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Connections on which the server waits for the client. Closes each after a time limit, and the
 * oldest if there are too many, so that a new client always gets in. Used on the event loop.
 */
final class WaitingClients {

  private final int max;
  private final Duration limit;
  private final Map<Channel, Future<?>> deadlines = new LinkedHashMap<>(); // the oldest first

  WaitingClients(int max, Duration limit) {
    this.max = max;
    this.limit = limit;
  }

  /** Begins to wait. A connection that waits already keeps its deadline. */
  void add(Channel channel) {
    if (!channel.isOpen() || deadlines.containsKey(channel)) {
      return;
    }
    deadlines.put(
        channel,
        channel.eventLoop().schedule(() -> expel(channel), limit.toNanos(), TimeUnit.NANOSECONDS));
    if (deadlines.size() > max) {
      expel(deadlines.keySet().iterator().next());
    }
  }

  void remove(Channel channel) {
    Future<?> deadline = deadlines.remove(channel);
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  private void expel(Channel channel) {
    remove(channel);
    HttpConnection.abort(channel);
  }
}
