package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.replicate.BenchmarkPlan.Setting;
import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the processes of a system warm for all loads. Replaces them after a fault or a failure. */
final class WarmProcesses implements MeasuredSystem {

  /** The code of {@code limit} is so small that it is compiled within this time. */
  private static final double LIMIT_WARMUP_SECONDS = 10;

  /** The share of the warm-up for each of the two passes over all loads. */
  private static final double PASS_SHARE = 0.2;

  /** Code is compiled after a number of calls, and this load has the most batches per second. */
  private static final LoadParameters MANY_BATCHES = new LoadParameters(128, 16);

  private final Site site;
  private final ReplicatedSystem system;
  private final List<LoadParameters> loads;
  private final Setting setting;
  private final Consumer<String> progress;
  private @Nullable ProcessCluster cluster;
  private @Nullable FailedRunException failedStart;

  WarmProcesses(Site site, ReplicatedSystem system, BenchmarkPlan plan, Consumer<String> progress) {
    this.site = site;
    this.system = system;
    this.loads = plan.loads();
    this.setting = plan.setting();
    this.progress = progress;
  }

  @Override
  public void prepare(LoadParameters load)
      throws IOException, InterruptedException, FailedRunException {
    if (failedStart != null) {
      throw failedStart; // another attempt for each measurement could take hours
    }
    if (cluster != null) {
      return;
    }
    boolean isUsedOnce = Measurement.injectsFault(system, setting);
    try {
      progress.accept(system.name() + " starting");
      ProcessCluster started = ProcessCluster.start(site, system, setting);
      cluster = started;
      warmUp(started, isUsedOnce ? List.of(load) : loads);
      rest(started);
    } catch (FailedRunException e) {
      close();
      failedStart = isUsedOnce ? null : e;
      throw e;
    }
  }

  /** Keeps spinning threads from disturbing other systems. Their compiled code stays. */
  private void rest(ProcessCluster running) throws IOException {
    if (setting.suspends(system)) {
      running.suspend();
    }
  }

  /** Begins with all loads, so that no later one takes a path that the compiler has left out. */
  private void warmUp(ProcessCluster started, List<LoadParameters> all)
      throws InterruptedException, FailedRunException {
    double seconds =
        system.name().equals(Systems.LIMIT)
            ? Math.min(setting.warmupSeconds(), LIMIT_WARMUP_SECONDS)
            : setting.warmupSeconds();
    if (seconds > 0) {
      apply(started, all, seconds * PASS_SHARE);
      apply(started, List.of(MANY_BATCHES), seconds * (1 - 2 * PASS_SHARE));
      apply(started, all, seconds * PASS_SHARE);
    }
  }

  private void apply(ProcessCluster started, List<LoadParameters> all, double seconds)
      throws InterruptedException, FailedRunException {
    progress.accept(system.name() + " warming up");
    for (LoadParameters load : all) {
      new Measurement(started, system, load, setting).warmUp(seconds / all.size());
    }
  }

  @Override
  public Figures measure(LoadParameters load)
      throws IOException, InterruptedException, FailedRunException {
    Optional<Figures> figures;
    try {
      ProcessCluster running = Objects.requireNonNull(cluster);
      running.resume();
      figures = new Measurement(running, system, load, setting).run();
      rest(running);
    } catch (FailedRunException e) {
      close();
      throw e;
    }
    if (Measurement.injectsFault(system, setting)) {
      close();
    }
    return figures.orElseThrow(
        () -> new FailedRunException("the leader changed; run nothing else on this machine"));
  }

  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }
}
