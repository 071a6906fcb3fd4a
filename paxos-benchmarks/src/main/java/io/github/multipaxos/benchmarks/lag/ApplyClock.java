package io.github.multipaxos.benchmarks.lag;

import io.github.multipaxos.Moment;
import io.github.multipaxos.benchmarks.paxos.StatelessMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A state machine that notes when it applied its last command. */
final class ApplyClock extends StatelessMachine {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_NANOS = 200_000;

  private volatile long nanos;
  private volatile long slot;

  @Override
  public Boolean apply(byte[] command, Moment at) {
    nanos = System.nanoTime();
    slot = at.slot();
    return true;
  }

  /** Returns the slot of the last command. */
  long slot() {
    return slot;
  }

  /** Waits for the slot of the last proposed command, and returns when it was applied. */
  long awaitNanos(long wanted) throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (slot < wanted) {
      if (System.nanoTime() > deadline) {
        throw new IOException(
            "a follower has not applied slot "
                + wanted
                + " within "
                + TIMEOUT.toSeconds()
                + " s; run nothing else on this machine");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return nanos;
  }
}
