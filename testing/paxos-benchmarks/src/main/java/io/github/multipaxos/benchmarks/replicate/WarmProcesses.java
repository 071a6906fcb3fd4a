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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the processes of a system warm for all loads. Replaces them after a fault or a failure. */
final class WarmProcesses implements MeasuredSystem {

  /** Some other libraries connect a new client for each burst, so their bursts are longer. */
  private static final double PEER_BURST_SECONDS = 1;

  /** Code is compiled after a number of calls, and this load has the most batches per second. */
  private static final LoadParameters MANY_BATCHES = new LoadParameters(128, 16);

  private final Site site;
  private final ReplicatedSystem system;
  private final List<LoadParameters> loads;
  private final Setting setting;
  private final Consumer<String> progress;
  private final Consumer<Warmup.Result> warmed;
  private @Nullable ProcessCluster cluster;
  private @Nullable FailedRunException failedStart;

  WarmProcesses(
      Site site,
      ReplicatedSystem system,
      BenchmarkPlan plan,
      Consumer<String> progress,
      Consumer<Warmup.Result> warmed) {
    this.site = site;
    this.system = system;
    this.loads = plan.loads();
    this.setting = plan.setting();
    this.progress = progress;
    this.warmed = warmed;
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

  private void warmUp(ProcessCluster started, List<LoadParameters> measured)
      throws InterruptedException, FailedRunException {
    if (setting.warmupSeconds() > 0) {
      progress.accept(system.name() + " warming up");
      // The first of these requests loads classes, which a measurement must not count.
      started.usage(started.driver(1));
      Warmup.Result result =
          new Warmup(started.threads())
              .run(
                  Stream.concat(measured.stream(), Stream.of(MANY_BATCHES)).distinct().toList(),
                  Systems.isPeer(system.name()) ? PEER_BURST_SECONDS : Warmup.BURST_SECONDS,
                  setting.warmupSeconds(),
                  (load, seconds) ->
                      new Measurement(started, system, load, setting).warmUp(seconds));
      progress.accept(system.name() + ": " + result.text());
      warmed.accept(result);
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
