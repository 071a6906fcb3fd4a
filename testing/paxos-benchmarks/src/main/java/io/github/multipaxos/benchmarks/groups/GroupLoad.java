package io.github.multipaxos.benchmarks.groups;

import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.Workload;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps commands outstanding at one replica while it leads, so that the load follows a group's
 * leader from host to host. One thread calls {@link #keep} and {@link #flood}.
 */
final class GroupLoad implements Completions {

  static final int PAYLOAD_BYTES = 128;

  private final ReplicaAdapter replica;
  private final AtomicInteger outstanding = new AtomicInteger();
  private final AtomicLong completed = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private volatile @Nullable Driver driver;
  private volatile int window;

  GroupLoad(ReplicaAdapter replica) {
    this.replica = replica;
  }

  boolean leads() {
    return replica.leads();
  }

  /** Sets the number of outstanding commands, and replaces failed ones. Call it regularly. */
  void keep(int commands) {
    if (commands == 0 || !replica.leads()) {
      window = 0;
      return;
    }
    if (driver == null) {
      try {
        driver = replica.driver(new Workload(PAYLOAD_BYTES, this, this));
      } catch (IllegalStateException e) {
        return; // it has just stopped leading
      }
    }
    window = commands;
    fill();
  }

  /** Proposes a command whatever is outstanding. It has its own array, and so takes memory. */
  void flood(int payloadBytes) {
    window = 0;
    outstanding.incrementAndGet();
    replica.driver(new Workload(payloadBytes, this, this)).propose(0, 1);
  }

  private void fill() {
    Driver known = driver;
    int wanted = window;
    int missing = wanted - outstanding.getAndAccumulate(wanted, Math::max);
    if (known != null && missing > 0) {
      known.propose(0, missing);
    }
  }

  @Override
  public void completed(long startNanos, int operations) {
    completed.addAndGet(operations);
    outstanding.addAndGet(-operations);
    fill();
  }

  /** Proposes nothing: a replica that refuses at once would spin. */
  @Override
  public void failed(int operations, Throwable cause) {
    failed.addAndGet(operations);
    outstanding.addAndGet(-operations);
  }

  boolean isIdle() {
    return outstanding.get() == 0;
  }

  long completedCount() {
    return completed.get();
  }

  long failedCount() {
    return failed.get();
  }
}
