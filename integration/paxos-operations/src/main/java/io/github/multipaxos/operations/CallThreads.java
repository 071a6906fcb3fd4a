package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.Budget;
import io.github.multipaxos.client.port.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Admits the calls of a port, and begins them on threads of their own, so that no probe waits
 * behind one (rule SV14). A call keeps its place until it is answered, but no thread. Thread-safe.
 */
final class CallThreads implements AutoCloseable {

  /** So many calls may be in progress. */
  static final int PLACES = 200;

  /** A call takes a further place for so many bytes, which bounds the memory of all. */
  static final int BYTES_PER_PLACE = 16 << 10;

  private static final int THREADS = 4;

  final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          task -> RequestThreads.daemon(task, "paxos-operations-calls"));

  /** The large results and rows that wait for their clients. */
  final Budget answers = new Budget(Runtime.getRuntime().maxMemory() / 4);

  /** A read can be repeated, so reads leave a half to the results of commands. */
  final Budget readAnswers = answers.half(0);

  // The rest is guarded by this.

  /** For each call in progress, whether its command may have been sent. */
  private final Map<Exchange, Boolean> open = new HashMap<>();

  private int taken;
  private boolean isClosed;

  CallThreads() {
    workers.allowCoreThreadTimeOut(true);
  }

  /** Has a task answer a call, or refuses the call at once. Never blocks. */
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
      return;
    }
    try {
      workers.execute(task);
    } catch (RejectedExecutionException e) {
      CallProblems.send(exchange, CallProblems.CLOSED);
    }
  }

  private synchronized void release(Exchange exchange, int places) {
    open.remove(exchange);
    taken -= places;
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
      left = Map.copyOf(open);
    }
    left.forEach(
        (exchange, mayBeSent) ->
            CallProblems.send(
                exchange, mayBeSent ? CallProblems.INTERRUPTED : CallProblems.CLOSED));
    workers.shutdown(); // An interrupt could reach the application's code, or its files.
  }
}
