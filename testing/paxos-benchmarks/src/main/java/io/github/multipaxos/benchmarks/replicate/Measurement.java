package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.replicate.BenchmarkPlan.Setting;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.report.Usage;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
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
    driver.call(Line.of("mark"), "marked");
    cluster.pause(seconds);
    driver.call(Line.of("collect"), "figures");
    drain(driver);
  }

  /** Runs the measurement. Returns nothing if the leader changed without an injected fault. */
  Optional<Figures> run() throws IOException, InterruptedException, FailedRunException {
    int leader = cluster.awaitLeader();
    int driven = driven(leader);
    ReplicaProcess driver = drive(driven);
    cluster.pause(setting.settleSeconds());
    Usage before = cluster.usage(driver);
    driver.call(Line.of("mark"), "marked");
    measure(leader, driven);
    Line figures = driver.call(Line.of("collect"), "figures");
    cluster.resume();
    Usage used = cluster.usage(driver).since(before);
    if (injectsFault(system, setting)) {
      driver.call(Line.of("drain"), "draining"); // no load follows, so the rest does no harm
    } else {
      drain(driver);
      if (cluster.awaitLeader() != leader) {
        return Optional.empty();
      }
    }
    return Optional.of(figures(figures, used));
  }

  /** Returns the replica that receives the operations. */
  int driven(int leader) {
    boolean isAtFollower = setting.from() == TargetRole.FOLLOWER || system.isDrivenAtFollower();
    return isAtFollower && system.forwards() ? leader % setting.nodes() + 1 : leader;
  }

  /** Starts the load at a replica, and returns its process. */
  ReplicaProcess drive(int driven) throws InterruptedException, FailedRunException {
    Line request =
        Line.of("drive")
            .with("payload", load.payloadBytes())
            .with("window", load.window())
            .with("reads", setting.readPercent());
    return cluster.drive(driven, request);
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
      cluster.pause(setting.seconds());
    } else if (setting.fault() == InjectedFault.LEADER_KILLED) {
      cluster.pause(setting.seconds() / 2);
      cluster.host(leader).kill();
      cluster.pause(setting.seconds() / 2);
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
      cluster.pause(BEHIND_SECONDS);
      follower.resume();
      cluster.pause(RESUMED_SECONDS);
      follower.suspend();
      leftSeconds -= BEHIND_SECONDS + RESUMED_SECONDS;
    }
    cluster.pause(leftSeconds);
  }

  private Figures figures(Line line, Usage used) throws FailedRunException {
    long operations = line.number("operations");
    if (operations == 0) {
      String failure = line.text("failure");
      throw new FailedRunException(
          "no operation was acknowledged"
              + (failure.isEmpty() ? "" : "; last failure: " + failure));
    }
    double seconds = line.number("nanos") / NANOS;
    // What a killed process has used is unknown.
    boolean isWhole =
        setting.fault() != InjectedFault.LEADER_KILLED || !injectsFault(system, setting);
    double each = isWhole ? 1.0 / operations : Double.NaN;
    return new Figures(
        operations / seconds,
        line.number("reads") / seconds,
        line.number("p50") / NANOS_PER_MICRO,
        line.number("p99") / NANOS_PER_MICRO,
        line.number("p999") / NANOS_PER_MICRO,
        used.cpuSeconds() * each * OPERATIONS,
        isWhole ? used.compilerSeconds() / used.cpuSeconds() : Double.NaN,
        used.allocatedBytes() / operations,
        used.writtenBytes() * each / cluster.aliveHosts(),
        cluster.peakBytes(),
        line.number("gap") / NANOS_PER_MILLI,
        line.number("failed"),
        used.calls() * each,
        used.wakeUps() * each);
  }
}
