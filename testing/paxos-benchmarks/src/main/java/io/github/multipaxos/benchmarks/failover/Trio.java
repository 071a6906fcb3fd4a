package io.github.multipaxos.benchmarks.failover;

import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Starts, kills and freezes the three processes of one system. They end with their site. */
final class Trio {

  private static final int MEMBERS = 3;
  private static final long POLL_MILLIS = 50;
  private static final int TIMEOUT_SECONDS = 60;

  /** The systems whose adapters take writes at the leader only. */
  private static final List<String> LEADER_ONLY = List.of("jraft", "jraft-segments", "ratis");

  private final Site site;
  private final ReplicatedSystem system;
  private final List<String> jvmOptions;
  private final List<Integer> ports;
  private final List<ReplicaProcess> running = new ArrayList<>();

  Trio(Site site, ReplicatedSystem system, List<String> jvmOptions) {
    this.site = site;
    this.system = system;
    this.jvmOptions = jvmOptions;
    this.ports =
        Stream.generate(Loopback::freePort)
            .limit((long) MEMBERS * system.portsPerReplica())
            .toList();
  }

  /** Kills the members that run, and starts all three at once. */
  void start() throws IOException, InterruptedException {
    running.forEach(ReplicaProcess::kill);
    running.clear();
    for (int id = 1; id <= MEMBERS; id++) {
      Jvm jvm = Jvm.with(system.coldJvmOptions()).addAll(jvmOptions);
      jvm.add("-D" + ReplicatedSystem.DEFAULT_TIMEOUTS + "=true").main(WritingMember.class);
      jvm.add(system.name(), id, site.directory()).addAll(ports);
      running.add(site.start(system.name() + "-" + id, jvm));
    }
    for (ReplicaProcess member : running) {
      member.awaitReady();
    }
  }

  /** Restarts all, and returns the milliseconds from the last one's start to the first write. */
  long restart() throws IOException, InterruptedException {
    start();
    mark(running);
    long startedMillis = 0;
    for (ReplicaProcess member : running) {
      startedMillis = Math.max(startedMillis, state(member).number("started"));
    }
    return awaitWrite() - startedMillis;
  }

  /** Kills or freezes the leader, and returns the milliseconds until a later write succeeds. */
  long loseLeader(boolean isKilled, long warmupMillis) throws IOException, InterruptedException {
    writeBeside(awaitLeader());
    Thread.sleep(warmupMillis);
    ReplicaProcess leader = awaitLeader();
    List<ReplicaProcess> writers = writeBeside(leader);
    running.remove(leader);
    long lostMillis = System.currentTimeMillis();
    if (isKilled) {
      leader.kill();
    } else {
      leader.suspend();
      lostMillis = System.currentTimeMillis(); // the signal takes a process to send
    }
    mark(writers);
    return awaitWrite() - lostMillis;
  }

  /** Writes at one follower, or wherever the leader is if the system does not forward. */
  private List<ReplicaProcess> writeBeside(ReplicaProcess leader)
      throws FailedRunException, InterruptedException {
    ReplicaProcess follower = running.get((running.indexOf(leader) + 1) % running.size());
    List<ReplicaProcess> writers =
        LEADER_ONLY.contains(system.name()) ? List.copyOf(running) : List.of(follower);
    mark(writers);
    awaitWrite();
    return writers;
  }

  private void mark(List<ReplicaProcess> writers) throws FailedRunException, InterruptedException {
    for (ReplicaProcess member : running) {
      member.call(Line.of("mark").with("writes", writers.contains(member)), "state");
    }
  }

  private ReplicaProcess awaitLeader() throws FailedRunException, InterruptedException {
    return await(state -> Boolean.parseBoolean(state.text("leads")), "no leader");
  }

  private long awaitWrite() throws FailedRunException, InterruptedException {
    await(state -> state.number("first") > 0, "no successful write");
    long firstMillis = Long.MAX_VALUE;
    for (ReplicaProcess member : running) {
      long millis = state(member).number("first");
      firstMillis = millis > 0 ? Math.min(firstMillis, millis) : firstMillis;
    }
    return firstMillis;
  }

  private ReplicaProcess await(Predicate<Line> condition, String otherwise)
      throws FailedRunException, InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      List<String> failures = new ArrayList<>();
      for (ReplicaProcess member : running) {
        Line state = state(member);
        if (condition.test(state)) {
          return member;
        }
        failures.add(state.text("failure"));
      }
      if (System.nanoTime() - startNanos > TIMEOUT_SECONDS * 1_000_000_000L) {
        throw new FailedRunException(
            otherwise + " within " + TIMEOUT_SECONDS + " s; last failures: " + failures);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static Line state(ReplicaProcess member) throws FailedRunException, InterruptedException {
    return member.call(Line.of("state"), "state");
  }
}
