package io.github.multipaxos.benchmarks.failover;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.paxos.PaxosHosted;
import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A process with one member, at which it can begin a write every 10 ms. It waits for none, because
 * some systems never answer a write that went to a lost leader. Times in replies are those of the
 * wall clock, which all processes share.
 */
final class WritingMember implements Answers, Completions {

  private static final long PERIOD_NANOS = 10_000_000;

  private final ReplicaAdapter replica;
  private final long startedMillis;
  private volatile boolean writes;
  private volatile String lastFailure = "none";
  private long markedNanos = System.nanoTime();
  private long firstMillis;

  WritingMember(ReplicaAdapter replica) {
    this.replica = replica;
    this.startedMillis = System.currentTimeMillis();
  }

  /** Returns a system of {@code replicate}, or one that only this command has. */
  static ReplicatedSystem system(String name) {
    ReplicatedSystem hosted = new PaxosHosted();
    return hosted.name().equals(name) ? hosted : Systems.named(name);
  }

  /** The arguments are the system, the id, the directory and all ports. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[2]), () -> start(args));
  }

  private static WritingMember start(String[] args) throws Exception {
    ReplicatedSystem system = system(args[0]);
    int id = Integer.parseInt(args[1]);
    Path own = Files.createDirectories(Path.of(args[2], "member-" + id));
    List<Integer> all = Stream.of(args).skip(3).map(Integer::valueOf).toList();
    List<List<Integer>> ports = new ArrayList<>();
    for (int i = 0; i < all.size(); i += system.portsPerReplica()) {
      ports.add(all.subList(i, i + system.portsPerReplica()));
    }
    WritingMember member =
        new WritingMember(
            system.start(new ReplicaPlacement(id, ports, own, own, own, DurabilityMode.FSYNC)));
    new Thread(member::write, "benchmark-writes").start();
    return member;
  }

  private void write() {
    Driver driver = null;
    while (true) {
      try {
        if (writes) {
          driver = driver == null ? replica.driver(new Workload(128, this, this)) : driver;
          driver.propose(System.nanoTime(), 1);
        }
      } catch (RuntimeException e) {
        failed(1, e); // some systems give a driver to their leader only
      }
      LockSupport.parkNanos(PERIOD_NANOS);
    }
  }

  @Override
  public synchronized void completed(long startNanos, int operations) {
    if (firstMillis == 0 && startNanos - markedNanos > 0) {
      firstMillis = System.currentTimeMillis();
    }
  }

  @Override
  public void failed(int operations, Throwable cause) {
    lastFailure = cause.toString();
  }

  /** Tells the state. After {@code mark}, only writes that begin later count as the first. */
  @Override
  public Line answer(Line request) {
    Line reply = Line.of("state").with("leads", replica.leads()).with("started", startedMillis);
    synchronized (this) {
      if (request.verb().equals("mark")) {
        markedNanos = System.nanoTime();
        firstMillis = 0;
        writes = Boolean.parseBoolean(request.text("writes"));
      }
      return reply.with("first", firstMillis).with("failure", lastFailure);
    }
  }
}
