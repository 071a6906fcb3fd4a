package io.github.multipaxos.benchmarks.overload;

import io.github.multipaxos.Moment;
import io.github.multipaxos.benchmarks.paxos.StatelessMachine;
import java.util.concurrent.locks.LockSupport;

/** A state machine that sleeps for each operation, so that a busy CPU leaves its capacity alone. */
final class SlowMachine extends StatelessMachine {

  private static final long MOST_CREDIT_NANOS = 20_000_000;

  private final long costNanos;
  private long owedNanos;

  SlowMachine(long costNanos) {
    this.costNanos = costNanos;
  }

  /** Sleeps for the cost of an operation, less what earlier ones have overslept. */
  synchronized boolean work() {
    owedNanos += costNanos;
    while (owedNanos > 0) {
      long before = System.nanoTime();
      LockSupport.parkNanos(owedNanos);
      owedNanos = Math.max(-MOST_CREDIT_NANOS, owedNanos - (System.nanoTime() - before));
    }
    return true;
  }

  @Override
  public Boolean apply(byte[] command, Moment at) {
    return work();
  }
}
