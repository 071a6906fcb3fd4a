package io.github.multipaxos.transport.netty.mesh;

import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Makes an event loop poll for work for some time before it sleeps. When messages arrive
 * frequently, polling avoids the latency of waking the thread for each message. After each empty
 * poll, the thread yields the CPU to other threads.
 *
 * <p>Polling backs off exponentially. If a polling period finds no work, the loop sleeps without
 * polling the next time that it is idle. Each further unsuccessful period doubles the number of
 * skipped periods, up to {@link #MAX_SKIPPED}. An idle loop therefore hardly spins.
 */
final class SpinStrategy implements SelectStrategy {

  /** The maximum number of times in a row that the loop sleeps without polling first. */
  static final int MAX_SKIPPED = 64;

  private final long nanos;
  private final LongSupplier clock;
  private boolean isSpinning;
  private long sinceNanos;
  private int penalty; // number of spins to skip after the latest unsuccessful one
  private int skips; // how many spins are still to be skipped

  /**
   * Creates the strategy of one event loop.
   *
   * @param longest how long the loop polls without a result before it sleeps
   * @param clock returns the time in nanoseconds
   */
  SpinStrategy(Duration longest, LongSupplier clock) {
    this.nanos = longest.toNanos();
    this.clock = clock;
  }

  @Override
  public int calculateStrategy(IntSupplier selectNow, boolean hasTasks) throws Exception {
    int ready = selectNow.get();
    if (ready > 0 || hasTasks) {
      if (isSpinning) {
        penalty = 0;
        sinceNanos = clock.getAsLong();
      }
      return ready;
    }
    if (!isSpinning && !begins()) {
      return SELECT;
    }
    if (clock.getAsLong() - sinceNanos < nanos) {
      Thread.yield();
      return CONTINUE;
    }
    isSpinning = false;
    penalty = Math.min(MAX_SKIPPED, Math.max(1, 2 * penalty));
    skips = penalty;
    return SELECT;
  }

  private boolean begins() {
    if (skips > 0) {
      skips--;
      return false;
    }
    isSpinning = true;
    sinceNanos = clock.getAsLong();
    return true;
  }
}
