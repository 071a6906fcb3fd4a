package io.github.multipaxos.testkit.cluster;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.handle.NodeBuilder;
import java.util.function.Supplier;

/**
 * A clock for nodes on threads that follows real time, but leaves out the time at a breakpoint. A
 * debugger stops either the whole process, so that nobody reads the clock, or only a thread, which
 * is then in a {@linkplain #during call of the application}. Thread-safe.
 */
public final class PausingClock implements TimeSource {

  /** Running nodes read the clock at least once in a tick, which is much shorter. */
  private static final long MAX_STEP_NANOS = 50_000_000;

  private final long beginMillis;
  private long readNanos = System.nanoTime();
  private long nanos;
  private int calls;

  /** Creates a clock whose wall time begins at {@code beginMillis}. */
  public PausingClock(long beginMillis) {
    this.beginMillis = beginMillis;
  }

  /** Makes a builder start its node on this clock. A wall clock that the builder has stays. */
  public void attach(PaxosNode.Builder<?, ?> builder) {
    NodeBuilder.of(builder).runOn(this);
  }

  /** Makes a call during which no time passes. */
  public <T> T during(Supplier<T> call) {
    count(1);
    try {
      return call.get();
    } finally {
      count(-1);
    }
  }

  private synchronized void count(int change) {
    catchUp();
    calls += change;
  }

  private void catchUp() {
    long now = System.nanoTime();
    nanos += calls > 0 ? 0 : Math.min(now - readNanos, MAX_STEP_NANOS);
    readNanos = now;
  }

  @Override
  public synchronized long nanos() {
    catchUp();
    return nanos;
  }

  @Override
  public long wallMillis() {
    return beginMillis + nanos() / 1_000_000;
  }
}
