package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.line.Line;
import io.github.multipaxos.benchmarks.replicate.BenchmarkPlan.Setting;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.io.IOException;
import java.util.Optional;

/** Measures one system under one load, once, in processes that are running. */
final class Measurement {

  private static final double NANOS = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double OPERATIONS = 100_000;

  /** The time for which a follower is suspended so that it falls behind. */
  private static final double BEHIND_SECONDS = 3;

  /** The time for which the follower runs between two suspensions. */
  private static final double RESUMED_SECONDS = 0.3;

  /** How often to wait for the operations in flight, ten seconds each time. */
  private static final int DRAINS = 6;

  private final ProcessCluster cluster;
  private final ReplicatedSystem system;
  private final LoadParameters load;
  private final Setting setting;

  Measurement(
      ProcessCluster cluster, ReplicatedSystem system, LoadParameters load, Setting setting) {
    this.cluster = cluster;
    this.system = system;
    this.load = load;
    this.setting = setting;
  }

  /** Returns whether a measurement of a system kills or suspends one of its processes. */
  static boolean injectsFault(ReplicatedSystem system, Setting setting) {
    return setting.fault() == InjectedFault.LEADER_KILLED
        ? system.elects() && system.forwards()
        : setting.fault().slowsFollower() && system.catchesUp();
  }

  /** Applies the load without a fault, and discards the results. */
  void warmUp(double seconds) throws InterruptedException, FailedRunException {
    ReplicaProcess driver = drive(driven(cluster.awaitLeader()));
    Totals.of(cluster); // the first requests load classes, which a measurement must not count
    driver.call(Line.of("mark"), "marked");
    pause(seconds);
    driver.call(Line.of("collect"), "figures");
    drain(driver);
  }

  /** Runs the measurement. Returns nothing if the leader changed without an injected fault. */
  Optional<Figures> run() throws IOException, InterruptedException, FailedRunException {
    int leader = cluster.awaitLeader();
    int driven = driven(leader);
    ReplicaProcess driver = drive(driven);
    pause(setting.settleSeconds());
    Totals before = Totals.of(cluster);
    long allocatedBefore = allocatedBytes(driver);
    driver.call(Line.of("mark"), "marked");
    measure(leader, driven);
    Line figures = driver.call(Line.of("collect"), "figures");
    cluster.resume();
    long allocated = allocatedBytes(driver) - allocatedBefore;
    Totals after = Totals.of(cluster);
    if (injectsFault(system, setting)) {
      driver.call(Line.of("drain"), "draining"); // no load follows, so the rest does no harm
    } else {
      drain(driver);
      if (cluster.awaitLeader() != leader) {
        return Optional.empty();
      }
    }
    return Optional.of(figures(figures, before, after, allocated));
  }

  private int driven(int leader) {
    boolean isAtFollower = setting.from() == TargetRole.FOLLOWER || system.isDrivenAtFollower();
    return isAtFollower && system.forwards() ? leader % setting.nodes() + 1 : leader;
  }

  private ReplicaProcess drive(int driven) throws InterruptedException, FailedRunException {
    Line request =
        Line.of("drive")
            .with("id", driven)
            .with("payload", load.payloadBytes())
            .with("window", load.window())
            .with("reads", setting.readPercent());
    ReplicaProcess driver = cluster.host(driven);
    driver.call(request, "driving");
    return driver;
  }

  private static void drain(ReplicaProcess driver) throws InterruptedException, FailedRunException {
    for (int attempt = 0; attempt < DRAINS; attempt++) {
      if (driver.call(Line.of("drain"), "draining").count("left") == 0) {
        return;
      }
    }
    throw new FailedRunException("operations were still in flight a minute after the load ended");
  }

  private void measure(int leader, int driven)
      throws IOException, InterruptedException, FailedRunException {
    if (!injectsFault(system, setting)) {
      pause(setting.seconds());
    } else if (setting.fault() == InjectedFault.LEADER_KILLED) {
      pause(setting.seconds() / 2);
      cluster.host(leader).kill();
      pause(setting.seconds() / 2);
    } else {
      boolean resumesBriefly = setting.fault() == InjectedFault.FOLLOWER_BEHIND;
      measureBesideSlow(cluster.host(slow(leader, driven)), resumesBriefly);
    }
  }

  /** Returns the replica with the highest id that is neither the leader nor the target. */
  private int slow(int leader, int driven) {
    int slow = setting.nodes();
    while (slow == leader || slow == driven) {
      slow--;
    }
    return slow;
  }

  /**
   * Measures while a follower is suspended. The follower is still suspended on return, so that it
   * does not start to catch up before the results are collected.
   */
  private void measureBesideSlow(ReplicaProcess follower, boolean resumesBriefly)
      throws IOException, InterruptedException, FailedRunException {
    follower.suspend();
    double leftSeconds = setting.seconds();
    while (resumesBriefly && leftSeconds > BEHIND_SECONDS + RESUMED_SECONDS) {
      pause(BEHIND_SECONDS);
      follower.resume();
      pause(RESUMED_SECONDS);
      follower.suspend();
      leftSeconds -= BEHIND_SECONDS + RESUMED_SECONDS;
    }
    pause(leftSeconds);
  }

  /** Waits, and watches the disk, because some systems never truncate their log. */
  private void pause(double seconds) throws InterruptedException, FailedRunException {
    for (long left = Math.round(seconds * 1000); left > 0; left -= 1000) {
      cluster.requireDiskSpace();
      Thread.sleep(Math.min(left, 1000));
    }
  }

  private static long allocatedBytes(ReplicaProcess driver)
      throws InterruptedException, FailedRunException {
    return driver.call(Line.of("usage"), "usage").number("allocated");
  }

  private Figures figures(Line line, Totals before, Totals after, long allocatedBytes)
      throws FailedRunException {
    long operations = line.number("operations");
    if (operations == 0) {
      String failure = line.text("failure");
      throw new FailedRunException(
          "no operation was acknowledged"
              + (failure.isEmpty() ? "" : "; last failure: " + failure));
    }
    double seconds = line.number("nanos") / NANOS;
    boolean isWhole = before.processes() == after.processes();
    double cpuSeconds = isWhole ? (after.cpuNanos() - before.cpuNanos()) / NANOS : Double.NaN;
    return new Figures(
        operations / seconds,
        line.number("reads") / seconds,
        line.number("p50") / NANOS_PER_MICRO,
        line.number("p99") / NANOS_PER_MICRO,
        line.number("p999") / NANOS_PER_MICRO,
        cpuSeconds * OPERATIONS / operations,
        (after.compilerNanos() - before.compilerNanos()) / NANOS / cpuSeconds,
        (double) allocatedBytes / operations,
        isWhole && before.writtenBytes() >= 0
            ? (double) (after.writtenBytes() - before.writtenBytes())
                / after.processes()
                / operations
            : Double.NaN,
        after.peakBytes(),
        line.number("gap") / NANOS_PER_MILLI,
        line.number("failed"));
  }

  /** The resources that all processes have used so far. */
  private record Totals(
      int processes, long cpuNanos, long compilerNanos, long peakBytes, long writtenBytes) {

    static Totals of(ProcessCluster cluster) throws InterruptedException, FailedRunException {
      long cpuNanos = 0;
      long compilerNanos = 0;
      long peakBytes = 0;
      long writtenBytes = 0;
      for (ReplicaProcess process : cluster.alive()) {
        Line usage = process.call(Line.of("usage"), "usage");
        cpuNanos += usage.number("cpu");
        compilerNanos += usage.number("compiler");
        peakBytes = Math.max(peakBytes, usage.number("peak"));
        writtenBytes += usage.number("written");
      }
      return new Totals(cluster.alive().size(), cpuNanos, compilerNanos, peakBytes, writtenBytes);
    }
  }
}
