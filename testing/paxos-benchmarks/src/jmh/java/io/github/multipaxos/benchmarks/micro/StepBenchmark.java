package io.github.multipaxos.benchmarks.micro;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.protocol.step.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the step function: proposes one batch at the leader and runs all three replicas until
 * they have processed it.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class StepBenchmark {

  private static final int PAYLOAD_BYTES = 128;

  /** The number of commands per batch. */
  @Param({"1", "64"})
  private int commands;

  private final Bytes payload = Bytes.wrap(new byte[PAYLOAD_BYTES]);
  private ReplicaTrio replicas = new ReplicaTrio();
  private long sequence;

  /** Creates the replicas and elects a leader. */
  @Setup
  public void elect() {
    replicas = new ReplicaTrio();
    if (choose() < 1) {
      throw new IllegalStateException("nothing was chosen");
    }
  }

  /** Chooses one batch on three replicas. */
  @Benchmark
  public int choose() {
    List<Event> proposals = new ArrayList<>(commands);
    for (int i = 0; i < commands; i++) {
      CommandId id = new CommandId(ReplicaTrio.LEADER, 1, ++sequence);
      proposals.add(new Event.Proposed(new Command(id, payload), Long.MAX_VALUE));
    }
    return replicas.propose(proposals);
  }
}
