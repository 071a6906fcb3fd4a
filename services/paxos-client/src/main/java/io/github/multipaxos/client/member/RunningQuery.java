package io.github.multipaxos.client.member;

import io.github.multipaxos.client.proto.Wire;
import io.netty.channel.EventLoop;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a client which of its queries runs, so that it does not take that one to the next member
 * (rule BD4). Used only by the event loop of the connection, but for {@link #run} and {@link
 * #isAbandoned}.
 */
final class RunningQuery {
  private static final long PERIOD_MILLIS = 100;

  private final Output output;
  private final EventLoop loop;

  /** The oldest is last. A client that leaves awaits the query that was reported last. */
  private final Deque<Run> running = new ConcurrentLinkedDeque<>();

  /** The only query that may still run; null until the client leaves. */
  private volatile @Nullable Long awaitedId;

  private int unanswered;
  private boolean isTicking;

  private record Run(long id, long beganNanos) {}

  RunningQuery(Output output, EventLoop loop) {
    this.output = output;
    this.loop = loop;
  }

  /** One timer serves all queries of the connection, so a quick one costs no task of the loop. */
  void onAccepted() {
    unanswered++;
    if (!isTicking) {
      tickLater();
    }
  }

  void onAnswered() {
    unanswered--;
  }

  void onLeave(Wire.Leave leave) {
    awaitedId = leave.getAwaitedId();
  }

  /**
   * Runs a query, unless the client has taken it elsewhere. Called by the apply thread or the pool.
   */
  <T> T run(long id, Supplier<T> query) {
    if (isAbandoned(id)) {
      throw Load.overload("the client has left this member; send the query to another");
    }
    Run run = new Run(id, System.nanoTime());
    running.push(run);
    try {
      return query.get();
    } finally {
      running.remove(run);
    }
  }

  boolean isAbandoned(long id) {
    Long awaited = awaitedId;
    return (awaited != null && awaited != id) || output.isClosed();
  }

  private void tickLater() {
    isTicking = true;
    var _ = loop.schedule(this::tick, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    isTicking = false;
    for (Run run : output.isWritable() ? running : List.<Run>of()) {
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - run.beganNanos());
      output.send(
          Wire.ToClient.newBuilder()
              .setRunning(Wire.Running.newBuilder().setId(run.id()).setMillis(millis))
              .build());
    }
    if (unanswered > 0) {
      tickLater();
    }
  }
}
