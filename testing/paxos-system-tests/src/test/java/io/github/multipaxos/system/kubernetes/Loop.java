package io.github.multipaxos.system.kubernetes;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A thread that repeats a step until it is closed, or the step fails. */
final class Loop implements AutoCloseable {

  /** What is repeated. */
  interface Step {
    void run() throws Exception;
  }

  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final Thread thread;

  Loop(String name, int pauseMillis, Step step) {
    thread =
        new Thread(
            () -> {
              try {
                do {
                  step.run();
                } while (!closed.await(pauseMillis, TimeUnit.MILLISECONDS));
              } catch (Exception | AssertionError e) {
                failure.set(e);
              }
            },
            name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Throws if the step has failed. */
  void check() {
    if (failure.get() != null) {
      throw new AssertionError(thread.getName() + " has failed: " + failure.get(), failure.get());
    }
  }

  /** Waits for the present step. */
  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
