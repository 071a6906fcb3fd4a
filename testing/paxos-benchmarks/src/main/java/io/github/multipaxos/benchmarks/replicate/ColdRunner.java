package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.report.ColdRun;
import io.github.multipaxos.benchmarks.report.ColdRun.Interval;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.report.Usage;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Measures the first seconds of new processes. The systems take turns under each load. */
final class ColdRunner {

  private final Site site;
  private final BenchmarkPlan plan;
  private final Progress progress;
  private final Consumer<List<ColdRun>> results;
  private final List<ColdRun> runs = new ArrayList<>();

  /**
   * Creates a runner for one use.
   *
   * @param results receives all runs so far after each one, so that an interruption loses none
   */
  ColdRunner(Site site, BenchmarkPlan plan, Progress progress, Consumer<List<ColdRun>> results) {
    this.site = site;
    this.plan = plan;
    this.progress = progress;
    this.results = results;
  }

  /** Runs all measurements and returns the successful ones. Failures are reported as progress. */
  List<ColdRun> run() throws IOException, InterruptedException {
    List<ReplicatedSystem> systems = new ArrayList<>(plan.systems());
    for (int repeat = 1; repeat <= plan.repeats(); repeat++) {
      for (LoadParameters load : plan.loads()) {
        for (ReplicatedSystem system : systems) {
          progress.beginStep();
          new Turn(system, load, repeat).run();
        }
      }
      Collections.reverse(systems); // so that a drift of the machine favours none
    }
    return List.copyOf(runs);
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** One set of processes, from their start to their end. */
  private final class Turn {
    private final ReplicatedSystem system;
    private final LoadParameters load;
    private final int repeat;
    private long failedSoFar;

    Turn(ReplicatedSystem system, LoadParameters load, int repeat) {
      this.system = system;
      this.load = load;
      this.repeat = repeat;
    }

    void run() throws IOException, InterruptedException {
      report("starting");
      try (ProcessCluster cluster = ProcessCluster.start(site, system, plan.setting())) {
        try {
          measure(cluster);
        } finally {
          cluster.alive().forEach(ReplicaProcess::kill); // an orderly end under load takes seconds
        }
      } catch (FailedRunException e) {
        report("failed: " + e.getMessage());
      }
    }

    private void measure(ProcessCluster cluster) throws InterruptedException, FailedRunException {
      Measurement measurement = new Measurement(cluster, system, load, plan.setting());
      cluster.usage(cluster.host(1)); // loads classes, which the first interval must not count
      int first = cluster.awaitLeader();
      int driven = measurement.driven(first);
      ReplicaProcess driver = cluster.driver(driven);
      Usage before = cluster.usage(driver);
      measurement.drive(driven);
      List<Interval> intervals = intervals(cluster, driver, before, System.nanoTime(), 0);
      if (intervals.stream().allMatch(it -> it.operations() == 0)) {
        String failure = driver.call(Line.of("collect"), "figures").text("failure");
        throw new FailedRunException(
            "no operation was acknowledged"
                + (failure.isEmpty() ? "" : "; last failure: " + failure));
      }
      add(false, intervals, before.compilerSeconds());
      int leader = cluster.awaitLeader();
      if (leader != first) {
        report("changed its leader, so the load was not at the same role all the time");
      }
      if (plan.setting().fault() == InjectedFault.LEADER_KILLED && system.elects()) {
        failOver(cluster, measurement, driver, leader);
      }
    }

    /** Kills the leader. If the load ends with it, the load begins again at the next leader. */
    private void failOver(
        ProcessCluster cluster, Measurement measurement, ReplicaProcess last, int leader)
        throws InterruptedException, FailedRunException {
      report("has its leader killed; the seconds now count from the kill");
      long killedNanos = System.nanoTime();
      cluster.host(leader).kill();
      ReplicaProcess driver = last;
      Usage before = cluster.usage(driver);
      double compiled = 0;
      double idleSeconds = 0;
      if (!driver.isAlive()) {
        int driven = cluster.awaitLeader();
        driver = cluster.host(driven);
        Usage elected = cluster.usage(driver);
        compiled = elected.since(before).compilerSeconds();
        before = elected;
        measurement.drive(driven);
        failedSoFar = 0;
        idleSeconds = secondsSince(killedNanos);
      }
      add(true, intervals(cluster, driver, before, killedNanos, idleSeconds), compiled);
    }

    /** Measures a running load, which began {@code idleSeconds} after {@code zeroNanos}. */
    private List<Interval> intervals(
        ProcessCluster cluster,
        ReplicaProcess driver,
        Usage atZero,
        long zeroNanos,
        double idleSeconds)
        throws InterruptedException, FailedRunException {
      List<Interval> intervals = new ArrayList<>();
      Usage before = atZero;
      double begun = 0;
      for (int from = 0; from < plan.setting().seconds(); from += ColdRun.INTERVAL_SECONDS) {
        double due = Math.min(from + ColdRun.INTERVAL_SECONDS, plan.setting().seconds());
        double idleMillis = idleSeconds > from ? idleSeconds * 1e3 : 0;
        if (due <= idleSeconds) {
          intervals.add(new Interval(due - from, 0, Double.NaN, idleMillis, 0, Usage.NONE));
          begun = due;
          continue;
        }
        cluster.pause(due - secondsSince(zeroNanos));
        Line figures = driver.call(Line.of("collect"), "figures");
        double ended = secondsSince(zeroNanos);
        Usage after = cluster.usage(driver);
        long operations = figures.number("operations");
        Interval interval =
            new Interval(
                ended - begun,
                operations,
                operations == 0 ? Double.NaN : figures.number("p99") / 1e3,
                Math.max(idleMillis, figures.number("gap") / 1e6),
                figures.number("failed") - failedSoFar,
                after.since(before));
        intervals.add(interval);
        report(
            String.format(Locale.ROOT, "from %d s: %,.0f/s", from, interval.rate())
                + (interval.failed() == 0 ? "" : ", " + interval.failed() + " failed"));
        failedSoFar += interval.failed();
        before = after;
        begun = ended;
      }
      return intervals;
    }

    private void add(boolean isAfterKill, List<Interval> intervals, double compiledBefore) {
      double compiled = intervals.stream().mapToDouble(it -> it.usage().compilerSeconds()).sum();
      runs.add(
          new ColdRun(
              system.name(), load, repeat, isAfterKill, intervals, compiledBefore + compiled));
      results.accept(runs);
    }

    private void report(String doing) {
      progress.report("repeat " + repeat + ", " + load + ", " + system.name() + " " + doing);
    }
  }
}
