package io.github.multipaxos.benchmarks.state;

import io.github.multipaxos.benchmarks.child.ResourceUsage;
import io.github.multipaxos.benchmarks.state.Accounts.Deposit;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A process with a cluster of one replica, which has many accounts and gets few commands. */
final class StateProcess implements Answers {

  private static final long PAUSE_MILLIS = 200;

  private final Accounts machine;
  private final Replica<?, Deposit, ?> replica;

  private StateProcess(String[] args) throws IOException {
    machine = new Accounts(Boolean.parseBoolean(args[1]));
    replica = Replica.start(machine, 1, "1=127.0.0.1:" + args[3], Path.of(args[0], args[1]));
    replica.whenReady().join();
    replica.propose(new Deposit(Integer.parseInt(args[2])), Duration.ofMinutes(5)).join();
  }

  /** The arguments are the directory, whether states are compared, the entries and the port. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[0]), () -> new StateProcess(args));
  }

  /** Proposes one command after the other for some seconds, and tells what that has cost. */
  @Override
  public Line answer(Line request) throws InterruptedException {
    long cpuNanos = ResourceUsage.now().cpuNanos();
    long began = System.nanoTime();
    int earlier = machine.pauseNanos().size();
    while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(request.count("seconds"))) {
      Thread.sleep(PAUSE_MILLIS);
      replica.propose(new Deposit(1), Duration.ofMinutes(1)).join();
    }
    LongSummaryStatistics pauses =
        machine.pauseNanos().stream().skip(earlier).collect(Collectors.summarizingLong(it -> it));
    return Line.of("figures")
        .with("cpu", ResourceUsage.now().cpuNanos() - cpuNanos)
        .with("paused", pauses.getSum())
        .with("copies", pauses.getCount());
  }

  @Override
  public void close() {
    replica.close();
  }
}
