package io.github.multipaxos.node.host;

import io.github.multipaxos.node.base.FailStop;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs periodic checks, about ten per second, on a thread that does not depend on the node's other
 * threads. Shuts the node down when it has failed or is closed.
 */
final class Watchdog implements Runnable {

  static final long PERIOD_NANOS = 100_000_000;

  private final FailStop failStop;
  private final List<Runnable> checks;
  private final Runnable shutDown;
  private volatile boolean isClosed;

  Watchdog(FailStop failStop, List<Runnable> checks, Runnable shutDown) {
    this.failStop = failStop;
    this.checks = List.copyOf(checks);
    this.shutDown = shutDown;
  }

  @Override
  public void run() {
    while (!isClosed && !failStop.hasFailed()) {
      LockSupport.parkNanos(this, PERIOD_NANOS);
      runChecks();
    }
    shutDown.run();
  }

  private void runChecks() {
    try {
      checks.forEach(Runnable::run);
    } catch (Throwable e) { // this thread must continue, because it shuts the node down
      failStop.onError("watch", e);
    }
  }

  void close() {
    isClosed = true;
  }
}
