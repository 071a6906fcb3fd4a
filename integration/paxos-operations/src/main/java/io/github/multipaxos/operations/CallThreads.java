package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.Problem;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Admits the calls of a port, and has threads for the large ones (rule SV14). A call keeps its
 * place until it is answered, but no thread. Thread-safe.
 */
final class CallThreads implements AutoCloseable {

  /** So many calls may be in progress. */
  static final int PLACES = 200;

  /** A call takes a further place for so many bytes, which bounds the memory of all. */
  static final int BYTES_PER_PLACE = 16 << 10;

  private static final int THREADS = 4;

  /** For so long, a port that closes waits for the calls in progress. */
  private static final Duration DRAIN = Duration.ofSeconds(1);

  final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          task -> RequestThreads.daemon(task, "paxos-calls"));

  // The rest is guarded by this.

  /** For each call in progress, whether its command may have been sent. */
  private final Map<Exchange, Boolean> open = new HashMap<>();

  private int taken;
  private boolean isClosed;

  CallThreads() {
    workers.allowCoreThreadTimeOut(true);
  }

  /**
   * Has a task answer a request, or refuses the request at once. A small call begins on this
   * thread, because waking another would take longer.
   */
  void execute(Exchange exchange, Runnable task) {
    int places = 1 + exchange.content().length / BYTES_PER_PLACE;
    Problem refusal;
    synchronized (this) {
      refusal =
          isClosed ? CallProblems.CLOSED : taken + places > PLACES ? CallProblems.OVERLOADED : null;
      if (refusal == null) {
        taken += places;
        open.put(exchange, false);
        exchange.whenEnded(() -> release(exchange, places));
      }
    }
    if (refusal != null) {
      CallProblems.send(exchange, refusal);
    } else if (places == 1 && exchange.method().equals("POST")) {
      task.run();
    } else {
      try {
        workers.execute(task);
      } catch (RejectedExecutionException e) {
        CallProblems.send(exchange, CallProblems.CLOSED);
      }
    }
  }

  private synchronized void release(Exchange exchange, int places) {
    open.remove(exchange);
    taken -= places;
    if (isClosed) {
      notifyAll();
    }
  }

  /** Returns whether a command may still be sent. If not, its caller is told that it was not. */
  synchronized boolean beginCommand(Exchange exchange) {
    return !isClosed && open.replace(exchange, true) != null;
  }

  /** Answers all calls in progress. The connections must still be open. */
  @Override
  public void close() {
    Map<Exchange, Boolean> left;
    synchronized (this) {
      isClosed = true;
      drain();
      left = Map.copyOf(open);
    }
    left.forEach(
        (exchange, mayBeSent) ->
            CallProblems.send(
                exchange, mayBeSent ? CallProblems.INTERRUPTED : CallProblems.CLOSED));
    workers.shutdown(); // An interrupt could reach the application's code, or its files.
  }

  /** Lets the commands that were sent end, so that an orderly stop leaves no outcome unknown. */
  private synchronized void drain() {
    long end = System.nanoTime() + DRAIN.toNanos();
    try {
      while (open.containsValue(true) && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
