package io.github.multipaxos.testkit.node;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets a test wait for what its nodes do. */
interface Waiter {

  /** Waits for nodes that have threads of their own. */
  Waiter POLLING =
      (what, condition) -> {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
          if (System.nanoTime() - begun > Observations.MAX_WAIT.toNanos()
              || Thread.currentThread().isInterrupted()) {
            throw new AssertionError("in vain waited for " + what);
          }
          LockSupport.parkNanos(1_000_000);
        }
      };

  /** Returns when the condition holds, and fails the test if it never does. */
  void await(String what, BooleanSupplier condition);
}
