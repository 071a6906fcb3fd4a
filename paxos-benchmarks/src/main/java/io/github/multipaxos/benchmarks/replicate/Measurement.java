package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.line.Line;
import io.github.multipaxos.benchmarks.replicate.BenchmarkPlan.Setting;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.io.IOException;
import java.util.function.Consumer;

/** Measures one system under one load, once, in new processes. */
final class Measurement {

  private static final double NANOS = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double OPERATIONS = 100_000;

  /** The time for which a follower is suspended so that it falls behind. */
  private static final double BEHIND_SECONDS = 3;

  /** The time for which the follower runs between two suspensions. */
  private static final double RESUMED_SECONDS = 0.3;

  /** The minimum window during the warm-up. A higher load triggers JIT compilation earlier. */
  private static final int WARMUP_WINDOW = 256;

  private final ReplicatedSystem system;
  private final LoadParameters load;
  private final Setting setting;
  private final Consumer<String> progress;

  Measurement(
      ReplicatedSystem system, LoadParameters load, Setting setting, Consumer<String> progress) {
    this.system = system;
    this.load = load;
    this.setting = setting;
    this.progress = progress;
  }

  /** Runs the measurement. Takes about as long as the configured warm-up and measurement. */
  Figures run() throws IOException, InterruptedException, FailedRunException {
    if (setting.readPercent() > 0 && !system.reads()) {
      throw new FailedRunException(
          system.name() + " has no linearizable reads; remove it from --systems or omit --reads");
    }
    progress.accept("starting");
    try (ProcessCluster cluster = ProcessCluster.start(system, setting)) {
      int leader = cluster.awaitLeader();
      int driven = driven(leader);
      ReplicaProcess driver = cluster.host(driven);
      warmUp(driver, driven);
      progress.accept("measuring");
      Totals before = Totals.of(cluster);
      long allocatedBefore = allocatedBytes(driver);
      driver.call(Line.of("mark"), "marked");
      measure(cluster, leader, driven);
      Line figures = driver.call(Line.of("collect"), "figures");
      cluster.resume();
      long allocated = allocatedBytes(driver) - allocatedBefore;
      Totals after = Totals.of(cluster);
      driver.call(Line.of("drain"), "draining");
      return figures(figures, before, after, allocated);
    }
  }

  private int driven(int leader) {
    if (setting.from() == TargetRole.LEADER || !system.forwards()) {
      return leader;
    }
    return leader % setting.nodes() + 1;
  }

  private void warmUp(ReplicaProcess driver, int driven)
      throws InterruptedException, FailedRunException {
    progress.accept("warming up");
    if (setting.warmupSeconds() > 0 && load.window() < WARMUP_WINDOW) {
      drive(driver, driven, WARMUP_WINDOW);
      pause(setting.warmupSeconds() / 2);
      driver.call(Line.of("drain"), "draining");
      drive(driver, driven, load.window());
      pause(setting.warmupSeconds() / 2);
    } else {
      drive(driver, driven, load.window());
      pause(setting.warmupSeconds());
    }
  }

  private void drive(ReplicaProcess driver, int driven, int window)
      throws InterruptedException, FailedRunException {
    Line request =
        Line.of("drive")
            .with("id", driven)
            .with("payload", load.payloadBytes())
            .with("window", window)
            .with("reads", setting.readPercent());
    driver.call(request, "driving");
  }

  private void measure(ProcessCluster cluster, int leader, int driven)
      throws IOException, InterruptedException {
    InjectedFault fault = setting.fault();
    if (fault == InjectedFault.LEADER_KILLED && system.elects() && system.forwards()) {
      pause(setting.seconds() / 2);
      cluster.host(leader).kill();
      pause(setting.seconds() / 2);
    } else if (fault.slowsFollower() && system.catchesUp()) {
      boolean resumesBriefly = fault == InjectedFault.FOLLOWER_BEHIND;
      measureBesideSlow(cluster.host(slow(leader, driven)), resumesBriefly);
    } else {
      pause(setting.seconds());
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
      throws IOException, InterruptedException {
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

  private static void pause(double seconds) throws InterruptedException {
    Thread.sleep(Math.round(seconds * 1000));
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
