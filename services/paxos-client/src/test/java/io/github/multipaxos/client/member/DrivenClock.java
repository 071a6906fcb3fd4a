package io.github.multipaxos.client.member;

import io.github.multipaxos.Registration;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Gives a client the virtual time of a driver. */
record DrivenClock(Driver driver) implements ClientClock {

  @Override
  public long nanos() {
    return driver.nanos();
  }

  @Override
  public Registration after(long nanos, Runnable task) {
    AtomicBoolean isClosed = new AtomicBoolean();
    driver.after(
        Duration.ofNanos(nanos),
        () -> {
          if (!isClosed.get()) {
            task.run();
          }
        });
    return () -> isClosed.set(true);
  }
}
