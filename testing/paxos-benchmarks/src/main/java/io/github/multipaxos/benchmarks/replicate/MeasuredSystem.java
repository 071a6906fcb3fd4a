package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.report.BenchmarkRun.Figures;
import io.github.multipaxos.benchmarks.report.LoadParameters;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;

/** A system that can be measured many times. It uses no resources before {@link #prepare}. */
interface MeasuredSystem extends AutoCloseable {

  /** Starts and warms up the replicas, unless they are ready. */
  void prepare(LoadParameters load) throws IOException, InterruptedException, FailedRunException;

  /** Measures a load. Each call needs its own call of {@link #prepare}. */
  Figures measure(LoadParameters load) throws IOException, InterruptedException, FailedRunException;

  @Override
  void close();
}
