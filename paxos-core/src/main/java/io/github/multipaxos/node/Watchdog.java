package io.github.multipaxos.node;

import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs periodic checks, about ten per second, on a thread that does not depend on the node's other
 * threads. Shuts the node down when it has failed or is closed.
 */
final class Watchdog implements Runnable {

  private static final long PERIOD_NANOS = 100_000_000;

  private final FailStop failStop;
  private final List<Runnable> duties;
  private final Runnable takeDown;
  private volatile boolean isClosed;

  Watchdog(FailStop failStop, List<Runnable> duties, Runnable takeDown) {
    this.failStop = failStop;
    this.duties = List.copyOf(duties);
    this.takeDown = takeDown;
  }

  @Override
  public void run() {
    while (!isClosed && !failStop.hasFailed()) {
      LockSupport.parkNanos(this, PERIOD_NANOS);
      doDuties();
    }
    takeDown.run();
  }

  private void doDuties() {
    try {
      duties.forEach(Runnable::run);
    } catch (Throwable e) { // this thread must continue, because it shuts the node down
      failStop.onError("watch", e);
    }
  }

  void close() {
    isClosed = true;
  }
}
