package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.replicate.ThreadCounters;
import io.github.multipaxos.benchmarks.replicate.Warmup;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Warms up the sides, lets them take turns, and checks their sums. */
final class Turns {

  private static final int DRAINS = 6;

  /**
   * One measurement of a cell.
   *
   * @param cpuMicros the CPU time of all processes of its side for a request
   * @param compilerShare the share of the machine's CPU time that the compilers of all sides took
   */
  record Result(double rate, double p99Millis, double cpuMicros, double compilerShare) {}

  private final List<Side> sides;
  private final Consumer<String> lines;
  private final ThreadCounters threads = new ThreadCounters();

  Turns(List<Side> sides, Consumer<String> lines) {
    this.sides = sides;
    this.lines = lines;
    sides.forEach(side -> watch(side, threads));
  }

  private static void watch(Side side, ThreadCounters counters) {
    side.processes().forEach(it -> counters.add(Path.of("/proc", String.valueOf(it.pid()))));
  }

  /** Runs every load of a side until its compilers are idle, but at most for the given time. */
  Warmup.Result warmUp(Side side, double limitSeconds)
      throws InterruptedException, FailedRunException {
    lines.accept(side.name() + " warming up");
    ThreadCounters own = new ThreadCounters();
    watch(side, own);
    Warmup.Result result =
        new Warmup(own)
            .run(
                side.warmupCells(),
                Warmup.BURST_SECONDS,
                limitSeconds,
                (cell, seconds) -> {
                  ReplicaProcess caller = drive(side, cell);
                  caller.call(Line.of("mark"), "marked");
                  pause(seconds);
                  caller.call(Line.of("collect"), "figures");
                  drain(caller);
                });
    lines.accept(side.name() + ": " + result.text());
    side.awaitRest(Operation.KEYED_TRANSFER);
    return result;
  }

  /** Returns the results of each cell, in the order of the turns. */
  Map<Cell, List<Result>> measure(int repeats, double settleSeconds, double seconds)
      throws InterruptedException, FailedRunException {
    Map<Cell, List<Result>> results = new LinkedHashMap<>();
    int cells = Stream.of(Operation.values()).mapToInt(it -> order(it, 1).size()).sum();
    Progress progress = Progress.of((long) repeats * cells, "measurements", lines);
    for (int turn = 1; turn <= repeats; turn++) {
      for (Operation operation : Operation.values()) {
        for (Map.Entry<Cell, Side> each : order(operation, turn)) {
          Cell cell = each.getKey();
          Side side = each.getValue();
          progress.beginStep();
          double delaySeconds = side.delay(operation).toMillis() / 1e3;
          Result result = run(side, cell, Math.max(settleSeconds, delaySeconds), seconds);
          side.awaitRest(operation);
          results.computeIfAbsent(cell, it -> new ArrayList<>()).add(result);
          progress.report(
              String.format(
                  Locale.ROOT,
                  "turn %d, %s, W=%d, %s: %,.0f/s",
                  turn,
                  operation.title(),
                  cell.window(),
                  cell.caller(),
                  result.rate()));
        }
      }
    }
    return results;
  }

  /** Puts the cells that are compared side by side. Every second turn runs backwards. */
  private List<Map.Entry<Cell, Side>> order(Operation operation, int turn) {
    List<Map.Entry<Cell, Side>> cells = new ArrayList<>();
    for (Side side : sides) {
      side.cells().stream()
          .filter(cell -> cell.operation() == operation)
          .forEach(cell -> cells.add(Map.entry(cell, side)));
    }
    cells.sort(
        Map.Entry.comparingByKey(
            Comparator.comparingInt(Cell::window).thenComparing(Cell::isEmbedded)));
    if (turn % 2 == 0) {
      Collections.reverse(cells);
    }
    return cells;
  }

  private static ReplicaProcess drive(Side side, Cell cell)
      throws InterruptedException, FailedRunException {
    ReplicaProcess caller = side.caller(cell);
    caller.call(
        Line.of("drive")
            .with("id", cell.operation().id())
            .with("window", cell.window())
            .with("payload", 0)
            .with("reads", 0),
        "driving");
    return caller;
  }

  /** Measures one cell once. */
  Result run(Side side, Cell cell, double settleSeconds, double seconds)
      throws InterruptedException, FailedRunException {
    Optional<Result> outside = side.runOutside(cell, settleSeconds, seconds);
    if (outside.isPresent()) {
      return outside.get();
    }
    ReplicaProcess caller = drive(side, cell);
    pause(settleSeconds);
    CpuTimes cpu = new CpuTimes(side.pids());
    double compilerSeconds = threads.compilerSeconds();
    caller.call(Line.of("mark"), "marked");
    pause(seconds);
    Line figures = caller.call(Line.of("collect"), "figures");
    compilerSeconds = threads.compilerSeconds() - compilerSeconds;
    double cores = cpu.cores();
    drain(caller);
    long failed = figures.number("failed");
    if (failed > 0) {
      lines.accept(
          cell.caller()
              + ": "
              + failed
              + " requests failed, the last with "
              + figures.text("failure"));
    }
    double elapsed = figures.number("nanos") / 1e9;
    double rate = figures.number("operations") / elapsed;
    return new Result(
        rate,
        figures.number("p99") / 1e6,
        1e6 * cores / rate,
        compilerSeconds / elapsed / Runtime.getRuntime().availableProcessors());
  }

  private static void pause(double seconds) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(Math.round(seconds * 1e9));
  }

  private static void drain(ReplicaProcess caller) throws InterruptedException, FailedRunException {
    for (int attempt = 0; attempt < DRAINS; attempt++) {
      if (caller.call(Line.of("drain"), "draining").count("left") == 0) {
        return;
      }
    }
    throw new FailedRunException("requests were still in flight a minute after the load ended");
  }

  /** Checks each copy of a side against its callers' counts. Returns a line for the report. */
  static String checkSums(Side side) throws InterruptedException, FailedRunException {
    long acknowledged = side.transfersOutside();
    long unknown = 0;
    for (ReplicaProcess process : side.processes()) {
      Line count = process.call(Line.of("count"), "count");
      acknowledged += count.number("acknowledged");
      unknown += count.number("unknown");
    }
    List<Sums> copies = side.sums();
    for (int i = 0; i < copies.size(); i++) {
      copies.get(i).check("copy " + (i + 1) + " of " + side.name(), acknowledged, unknown);
    }
    return String.format(
        Locale.ROOT,
        "The sums of all %d copies of %s are right after %,d transfers; %,d more failed.",
        copies.size(),
        side.name(),
        acknowledged,
        unknown);
  }
}
