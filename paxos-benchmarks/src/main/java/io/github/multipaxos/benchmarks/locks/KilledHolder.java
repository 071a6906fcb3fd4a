package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.DistributedLock;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long after its last renewal and its time to live a waiter gets the lock of a process
 * that was killed. Every command renews a session, so the last renewal is the acquisition itself,
 * if the holder is killed before its first keep-alive.
 */
final class KilledHolder {

  private static final String LOCK = "abandoned";

  /** Without these, the holder would load classes between reading its clock and sending. */
  private static final int WARM_UP_CYCLES = 20;

  /** The worst moment for the leader to die is just before it would have ended the session. */
  private static final Duration LEADER_DIES_BEFORE = Duration.ofMillis(100);

  private KilledHolder() {}

  /** Runs in the holder's process: takes the lock, and says when it asked for it. */
  static Line hold(List<Integer> ports, Duration ttl) throws Exception {
    DistributedLock lock = PaxosLocks.connect(ports, ttl).lock(LOCK);
    for (int i = 0; i < WARM_UP_CYCLES; i++) {
      PaxosLockClient.acquire(lock).release().get();
    }
    Instant sent = Instant.now();
    PaxosLockClient.acquire(lock);
    return Line.of("held").with("sent", sent);
  }

  /** Returns the delay in milliseconds. The waiter is connected to the leader. */
  static double measure(LockCluster cluster, Duration ttl, boolean killsLeader) throws Exception {
    List<Integer> ports = cluster.clientPorts();
    try (Coordination waiter = PaxosLocks.connect(ports, LockService.TIME_TO_LIVE)) {
      PaxosLockClient.acquire(waiter.lock(LOCK)).release().get();
      Instant due = holdAndDie(cluster, ports, ttl).plus(ttl);
      CompletableFuture<Instant> granted =
          waiter
              .lock(LOCK)
              .acquire(ttl.plus(PaxosLockClient.TIMEOUT))
              .thenApply(
                  permit -> {
                    if (permit.isEmpty()) {
                      throw new IllegalStateException("the lock of a killed holder stays taken");
                    }
                    return Instant.now();
                  });
      if (killsLeader) {
        int leader = cluster.awaitLeader();
        TimeUnit.NANOSECONDS.sleep(
            Duration.between(Instant.now(), due.minus(LEADER_DIES_BEFORE)).toNanos());
        cluster.kill(leader);
        granted.get();
        cluster.startServer(leader);
      }
      return Duration.between(due, granted.get()).toNanos() / 1e6;
    }
  }

  /** Returns the time of the holder's last renewal. */
  private static Instant holdAndDie(LockCluster cluster, List<Integer> ports, Duration ttl)
      throws IOException, InterruptedException, FailedRunException {
    ReplicaProcess holder = cluster.startProcess("holder");
    Line request =
        Line.of("hold").with("ports", LockCluster.joined(ports)).with("nanos", ttl.toNanos());
    Instant sent = Instant.parse(holder.call(request, "held").text("sent"));
    holder.kill();
    if (Instant.now().isAfter(sent.plus(ttl.dividedBy(3)))) {
      throw new FailedRunException(
          "the holder may have renewed its session before it was killed; use a longer --ttl");
    }
    return sent;
  }
}
