package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Takes and releases locks without pause, with a thread for each client, and checks exclusion. */
final class LockLoad {

  /** Before each measurement, holders stay this long, so that an overlap cannot be missed. */
  private static final long STAY_NANOS = 1_000_000;

  private final List<Resource> resources;
  private final boolean isContended;
  private final LongAdder counted = new LongAdder();
  private volatile boolean stays = true;
  private volatile boolean isOver;

  private LockLoad(int clients, int locks) {
    this.resources = Stream.generate(Resource::new).limit(locks).toList();
    this.isContended = clients > locks;
  }

  /**
   * Measures cycles per second or, if clients share a lock, hand-overs to another client.
   *
   * @param mutexes the lock of each client; that of client i is the lock {@code i % locks}
   * @throws ExecutionException if a client fails or the lock does not exclude
   */
  static Sample measure(List<LockClient.Mutex> mutexes, int locks, Duration duration)
      throws InterruptedException, ExecutionException {
    LockLoad load = new LockLoad(mutexes.size(), locks);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      CountDownLatch begun = new CountDownLatch(mutexes.size());
      List<Future<?>> loops = new ArrayList<>();
      for (int i = 0; i < mutexes.size(); i++) {
        int client = i;
        loops.add(threads.submit(() -> load.loop(client, mutexes.get(client), begun)));
      }
      begun.await();
      double perSecond = load.rate(duration.toNanos());
      load.isOver = true;
      for (Future<?> loop : loops) {
        loop.get();
      }
      return new Sample(perSecond, 0, 0);
    } finally {
      load.isOver = true;
      threads.shutdownNow();
    }
  }

  private double rate(long nanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanos / 20);
    stays = false;
    TimeUnit.NANOSECONDS.sleep(nanos / 20);
    long before = counted.sum();
    long startNanos = System.nanoTime();
    TimeUnit.NANOSECONDS.sleep(nanos);
    return (counted.sum() - before) * 1e9 / (System.nanoTime() - startNanos);
  }

  private int loop(int client, LockClient.Mutex mutex, CountDownLatch begun) throws Exception {
    Resource resource = resources.get(client % resources.size());
    try {
      cycle(client, mutex, resource);
    } finally {
      begun.countDown();
    }
    while (!isOver) {
      cycle(client, mutex, resource);
    }
    return client;
  }

  private void cycle(int client, LockClient.Mutex mutex, Resource resource) throws Exception {
    long token = mutex.lock();
    try {
      boolean isHandOver = resource.enter(client, token);
      if (isHandOver || !isContended) {
        counted.increment();
      }
      if (stays) {
        LockSupport.parkNanos(STAY_NANOS);
      }
      resource.leave();
    } finally {
      mutex.unlock();
    }
  }

  /** What a lock protects. */
  static final class Resource {

    private boolean isInUse;
    private int lastClient = -1;
    private long lastToken = Long.MIN_VALUE;

    /** Returns whether the previous holder was another client. */
    synchronized boolean enter(int client, long token) {
      if (isInUse) {
        throw new IllegalStateException(
            "clients " + lastClient + " and " + client + " hold the same lock");
      }
      if (token <= lastToken) {
        throw new IllegalStateException("the token " + token + " follows " + lastToken);
      }
      boolean isHandOver = client != lastClient;
      isInUse = true;
      lastClient = client;
      lastToken = token;
      return isHandOver;
    }

    synchronized void leave() {
      isInUse = false;
    }
  }
}
