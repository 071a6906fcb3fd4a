package io.github.multipaxos.node.host;

import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.client.OperationLimiter;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Completes the futures that a replica ends on a shared loop or the watchdog, such as those that
 * time out. A callback that blocked there would stop all groups. If one blocks here, a spare lane
 * completes the other futures, as the watchdog of a lone node does.
 */
final class DeferredCallbacks implements Executor {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int PATIENCE_ROUNDS = 3;
  private static final long SLICE_NANOS = 2_000_000;

  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final HostedWork work;
  private final Turns usual;
  private final Turns spare;
  private volatile @Nullable OperationLimiter limiter;
  private @Nullable Runnable stuck; // this and the next are used by the watchdog only
  private int rounds;

  DeferredCallbacks(SharedPool pool, String group, HostedWork work) {
    this.work = work;
    this.usual = new Turns(pool.lane(group));
    this.spare = new Turns(pool.lane(group));
  }

  /** Counts the waiting futures as operations, so that they cannot pile up without a limit. */
  void countIn(OperationLimiter operations) {
    limiter = operations;
  }

  @Override
  public void execute(Runnable completion) {
    OperationLimiter counting = limiter;
    if (counting == null) {
      waiting.add(completion);
    } else {
      counting.acquire();
      waiting.add(
          () -> {
            counting.release(0);
            completion.run();
          });
    }
    usual.wake();
  }

  /** Called in each round of the watchdog. */
  void check() {
    Runnable running = usual.running;
    rounds = running != null && running.equals(stuck) ? rounds + 1 : 0;
    stuck = running;
    if (rounds == PATIENCE_ROUNDS * 3) {
      LOG.warn("a callback of a future blocks; run it on an executor of your own");
    }
    if (rounds >= PATIENCE_ROUNDS && !waiting.isEmpty()) {
      spare.wake();
    }
  }

  boolean awaitIdle(Duration limit) throws InterruptedException {
    return usual.lane.awaitIdle(limit);
  }

  private final class Turns {
    final SharedPool.Lane lane;
    final AtomicBoolean isQueued = new AtomicBoolean();
    volatile @Nullable Runnable running;

    Turns(SharedPool.Lane lane) {
      this.lane = lane;
    }

    void wake() {
      if (isQueued.compareAndSet(false, true)) {
        try {
          lane.execute(() -> work.run(this::completeSome));
        } catch (RejectedExecutionException e) { // the host has given up waiting for this node
          work.run(this::completeSome);
        }
      }
    }

    private void completeSome() {
      isQueued.set(false);
      long began = System.nanoTime();
      try {
        Runnable next;
        while (System.nanoTime() - began < SLICE_NANOS && (next = waiting.poll()) != null) {
          running = next;
          next.run();
        }
      } finally {
        running = null;
        if (!waiting.isEmpty()) {
          wake();
        }
      }
    }
  }
}
