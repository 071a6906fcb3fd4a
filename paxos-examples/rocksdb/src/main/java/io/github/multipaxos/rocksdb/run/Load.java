package io.github.multipaxos.rocksdb.run;

import io.github.multipaxos.rocksdb.Command;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Proposes a command every millisecond: in turn an increment, and a value under a random key. */
final class Load {
  static final String COUNTER = "load";

  private static final long INTERVAL_NANOS = 1_000_000;
  private static final int VALUE_BYTES = 1024;
  private static final int MAX_IN_FLIGHT = 1000;

  private final Function<Command, CompletableFuture<?>> proposer;
  private final long seed;
  private final long keys;
  private final Thread thread = new Thread(this::run, "load");
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicLong increments = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private volatile boolean isStopped;
  private long lastResult = System.nanoTime();
  private long longestPause;

  private Load(Function<Command, CompletableFuture<?>> proposer, long seed, long keys) {
    this.proposer = proposer;
    this.seed = seed;
    this.keys = keys;
  }

  /** Starts a load whose keys lie between those of the first {@code keys} generated values. */
  static Load start(Function<Command, CompletableFuture<?>> proposer, long seed, long keys) {
    Load load = new Load(proposer, seed, keys);
    load.thread.setDaemon(true);
    load.thread.start();
    return load;
  }

  private void run() {
    SplittableRandom random = new SplittableRandom(seed);
    long due = System.nanoTime();
    for (boolean isIncrement = true; !isStopped; isIncrement = !isIncrement) {
      inFlight.acquireUninterruptibly();
      propose(isIncrement ? new Command.Add(COUNTER, 1) : put(random));
      due = Math.max(due + INTERVAL_NANOS, System.nanoTime()); // no burst after a pause
      LockSupport.parkNanos(due - System.nanoTime());
    }
  }

  private Command put(SplittableRandom random) {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    return new Command.Put(Command.Generate.key(random.nextLong(keys)) + "+", value);
  }

  private void propose(Command command) {
    var _ =
        proposer
            .apply(command)
            .whenComplete(
                (result, failure) -> {
                  if (failure != null) {
                    failures.incrementAndGet();
                  } else {
                    succeeded();
                    increments.addAndGet(command instanceof Command.Add ? 1 : 0);
                  }
                  inFlight.release();
                });
  }

  private synchronized void succeeded() {
    long now = System.nanoTime();
    longestPause = Math.max(longestPause, now - lastResult);
    lastResult = now;
  }

  /** Returns the longest time without a result since the last call, in nanoseconds. */
  synchronized long takeLongestPause() {
    long longest = Math.max(longestPause, System.nanoTime() - lastResult);
    longestPause = 0;
    return longest;
  }

  /** Returns the number of increments that have succeeded. */
  long increments() {
    return increments.get();
  }

  /** Returns the number of commands that were rejected, or whose outcome is unknown. */
  long failures() {
    return failures.get();
  }

  /** Stops proposing, and waits for the commands in flight. */
  void stop() throws InterruptedException {
    isStopped = true;
    thread.join();
    inFlight.acquire(MAX_IN_FLIGHT);
    inFlight.release(MAX_IN_FLIGHT);
  }
}
