package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.Codec;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.ConfigListener;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Versioned;
import io.github.multipaxos.logging.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Measures how late the timers of an idle cluster are, with entries that expire. The time includes
 * the write of the entry and the way of its deletion to a watcher, so it is an upper bound.
 */
final class IdleTimers {

  private static final String KEY = "expiring";

  /** The first timers load the code. */
  private static final int DISCARDED = 2;

  /** The times vary, because a fixed one could stay in phase with the ticks of the nodes. */
  private static final int LEAST_MILLIS = 100;

  private static final int MOST_MILLIS = 400;

  private IdleTimers() {}

  /** Returns the lateness of each timer in milliseconds. One timer is set at a time. */
  static List<Double> measure(List<Integer> ports, int timers, Consumer<String> lines)
      throws InterruptedException, ExecutionException, TimeoutException {
    BlockingQueue<Long> deletedNanos = new LinkedBlockingQueue<>();
    CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    List<Double> lateness = new ArrayList<>();
    try (Coordination client = PaxosLocks.connect(ports, LockService.TIME_TO_LIVE)) {
      Config<String> config = client.config(Codec.strings());
      config.watch(
          KEY,
          new ConfigListener<>() {
            @Override
            public void onChange(String key, Optional<Versioned<String>> value) {
              if (value.isEmpty()) {
                deletedNanos.add(System.nanoTime());
              }
            }

            @Override
            public void onLoaded() {
              loaded.complete(true);
            }
          });
      loaded.get(PaxosLockClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      Progress progress = Progress.of(DISCARDED + timers, "timers", lines);
      Random random = new Random(1);
      for (int i = 0; i < DISCARDED + timers; i++) {
        Duration ttl = Duration.ofMillis(random.nextInt(LEAST_MILLIS, MOST_MILLIS + 1));
        long dueNanos = System.nanoTime() + ttl.toNanos();
        config.expiringAfter(ttl).put(KEY, "").get();
        Long nanos = deletedNanos.poll(PaxosLockClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (nanos == null) {
          throw new TimeoutException("an entry did not expire on an idle cluster");
        }
        lateness.add((nanos - dueNanos) / 1e6);
        progress.add(1);
      }
    }
    return lateness.subList(DISCARDED, lateness.size());
  }
}
