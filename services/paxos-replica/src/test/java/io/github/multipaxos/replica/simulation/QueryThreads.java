package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.client.logic.ClientClock;
import java.util.Arrays;
import java.util.concurrent.Executor;

/**
 * The threads for the queries of one process. A long query gives its answer at once, and its thread
 * is busy afterwards.
 */
final class QueryThreads implements Executor {

  static final int COUNT = 2;

  private final ClientClock clock;

  /** When each thread is free, with the earliest first. */
  private final long[] freeNanos = new long[COUNT];

  QueryThreads(ClientClock clock) {
    this.clock = clock;
  }

  /** Keeps the thread that is free first busy for so long. */
  void occupy(long nanos) {
    freeNanos[0] = Math.max(freeNanos[0], clock.nanos()) + nanos;
    Arrays.sort(freeNanos);
  }

  boolean wereAllBusyAfter(long nanos) {
    return freeNanos[0] > nanos;
  }

  @Override
  public void execute(Runnable task) {
    var _ =
        clock.after(
            Math.max(0, freeNanos[0] - clock.nanos()),
            () -> {
              if (wereAllBusyAfter(clock.nanos())) {
                execute(task);
              } else {
                task.run();
              }
            });
  }
}
