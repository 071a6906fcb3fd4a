package io.github.multipaxos.node.host;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets one thread sleep while it has nothing to do, until another thread wakes it. */
final class Parker {

  private volatile @Nullable Thread sleeping;

  /**
   * Sleeps until {@link #wake} is called, for at most {@code nanos}; does not sleep if {@code
   * isIdle} returns false. Other threads must add work before they call {@link #wake}.
   */
  void sleep(long nanos, BooleanSupplier isIdle) {
    sleeping = Thread.currentThread();
    if (nanos > 0 && isIdle.getAsBoolean()) {
      LockSupport.parkNanos(this, nanos);
    }
    sleeping = null;
  }

  void wake() {
    Thread thread = sleeping;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }
}
