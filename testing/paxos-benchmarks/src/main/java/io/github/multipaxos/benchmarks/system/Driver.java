package io.github.multipaxos.benchmarks.system;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Starts operations at one replica. The first call may come from any thread. Later calls mostly
 * come from {@link Completions}, on the thread that reports a completion.
 *
 * <p>If the system temporarily rejects an operation, the driver retries it. The waiting time counts
 * as latency of the system.
 */
public interface Driver {

  /**
   * Proposes the given number of commands without waiting for them.
   *
   * @param startNanos the start time to pass to {@link Completions}
   */
  void propose(long startNanos, int operations);

  /** Starts the given number of linearizable reads without waiting for them. */
  void read(long startNanos, int operations);

  /** Returns a driver without reads, for a system whose writes return a future. */
  static Driver ofWrites(Workload workload, Supplier<CompletableFuture<?>> write) {
    return new Driver() {
      @Override
      @SuppressWarnings("FutureReturnValueIgnored") // the callback reports every outcome
      public void propose(long startNanos, int operations) {
        for (int i = 0; i < operations; i++) {
          write
              .get()
              .whenComplete(
                  (result, failure) -> {
                    if (failure == null) {
                      workload.proposals().completed(startNanos, 1);
                    } else {
                      workload.proposals().failed(1, failure);
                    }
                  });
        }
      }

      @Override
      public void read(long startNanos, int operations) {
        throw new UnsupportedOperationException("this system is measured without reads");
      }
    };
  }
}
