package io.github.multipaxos.operations;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Connections on which the server waits for the client. Closes each after a time limit, and the
 * oldest if there are too many, so that a new client always gets in. Used on the event loop.
 */
final class WaitingClients {

  private final int max;
  private final Duration limit;
  private final ScheduledExecutorService loop;
  private final SequencedMap<Channel, Long> deadlines = new LinkedHashMap<>(); // the oldest first
  private boolean hasTimer; // one for all, since most connections leave within microseconds

  WaitingClients(int max, Duration limit, ScheduledExecutorService loop) {
    this.max = max;
    this.limit = limit;
    this.loop = loop;
  }

  /** Begins to wait. A connection that waits already keeps its deadline. */
  void add(Channel channel) {
    if (channel.isOpen()) {
      deadlines.putIfAbsent(channel, System.nanoTime() + limit.toNanos());
      if (deadlines.size() > max || !hasTimer) {
        expel();
      }
    }
  }

  void remove(Channel channel) {
    deadlines.remove(channel);
  }

  private void expel() {
    while (!deadlines.isEmpty()) {
      long left = deadlines.firstEntry().getValue() - System.nanoTime();
      if (left > 0 && deadlines.size() <= max) {
        if (!hasTimer) {
          hasTimer = true;
          var _ = loop.schedule(this::onTimer, left, TimeUnit.NANOSECONDS);
        }
        return;
      }
      HttpConnection.abort(deadlines.pollFirstEntry().getKey());
    }
  }

  private void onTimer() {
    hasTimer = false;
    expel();
  }
}
