package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** A running cluster and the process of its clients, which serve all measurements of a service. */
final class MeasuredService {

  /** Code is compiled after a number of calls, so the cell with the most calls comes most often. */
  private static final List<Cell> WARM_UP =
      List.of(
          Cell.ONE_CLIENT,
          Cell.ONE_LOCK,
          Cell.WATCH,
          Cell.MANY_LOCKS,
          Cell.MANY_LOCKS,
          Cell.MANY_LOCKS,
          Cell.MANY_LOCKS,
          Cell.WATCH,
          Cell.ONE_LOCK,
          Cell.ONE_CLIENT);

  private final LockService service;
  private final LockCluster cluster;
  private final ReplicaProcess clients;
  private final Placement placement;
  private long cpuNanos;
  private long compilerNanos;

  MeasuredService(LockService service, LockCluster cluster, Placement placement)
      throws IOException, InterruptedException, FailedRunException {
    this.service = service;
    this.cluster = cluster;
    this.clients = cluster.startProcess("clients");
    this.placement = placement;
  }

  String name() {
    return service.name();
  }

  /** Returns the rows that have the cell. The way to lock makes no difference to a watch. */
  List<String> rows(Cell cell) {
    return cell == Cell.WATCH ? service.variants().subList(0, 1) : service.variants();
  }

  void warmUp(Duration duration, Consumer<String> lines)
      throws InterruptedException, FailedRunException {
    Progress progress = Progress.of(WARM_UP.size(), "steps to warm up " + name(), lines);
    for (Cell cell : WARM_UP) {
      for (String row : rows(cell)) {
        run(row, cell, duration.dividedBy((long) WARM_UP.size() * rows(cell).size()));
      }
      progress.add(1);
    }
  }

  /** Measures a cell, and describes the result in a line. */
  Sample measure(String row, Cell cell, Duration duration, Consumer<String> lines)
      throws InterruptedException, FailedRunException {
    LockCluster.Usage before = cluster.usage();
    long startNanos = System.nanoTime();
    Sample sample = run(row, cell, duration);
    long nanos = System.nanoTime() - startNanos;
    LockCluster.Usage used = cluster.usage().since(before);
    cpuNanos += used.cpuNanos();
    compilerNanos += used.compilerNanos();
    String result =
        cell == Cell.WATCH
            ? String.format(
                Locale.ROOT, "p50 %.2f ms, p99 %.2f ms", sample.p50Millis(), sample.p99Millis())
            : String.format(Locale.ROOT, "%,.0f/s", sample.perSecond());
    lines.accept(
        String.format(
            Locale.ROOT,
            "%s, %s: %s with %.2f cores",
            row,
            cell.title(),
            result,
            (double) used.cpuNanos() / nanos));
    return sample;
  }

  /** Returns the time of compilation as a share of the CPU time, over all measurements. */
  double compilerShare() {
    return (double) compilerNanos / Math.max(1, cpuNanos);
  }

  private Sample run(String row, Cell cell, Duration duration)
      throws InterruptedException, FailedRunException {
    Line request =
        Line.of("measure")
            .with("ports", LockCluster.joined(cluster.clientPorts()))
            .with("placement", placement.name())
            .with("cell", cell)
            .with("variant", row)
            .with("nanos", duration.toNanos());
    return Sample.of(clients.call(request, "sample"));
  }
}
