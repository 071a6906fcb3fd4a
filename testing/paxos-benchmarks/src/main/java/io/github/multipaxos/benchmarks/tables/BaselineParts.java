package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.benchmarks.replicate.ThreadCounters;
import io.github.multipaxos.benchmarks.replicate.Warmup;
import io.github.multipaxos.benchmarks.service.ApplyThreadProcess;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares this build with another, without a cluster. The two alternate in which goes first.
 *
 * @param site starts the processes
 * @param report takes the figures
 * @param progress takes a line for each step
 * @param repeat the number of measured turns
 * @param otherOptions the JVM options and the class path of the other build
 */
record BaselineParts(
    Site site, Report report, Progress progress, int repeat, List<String> otherOptions) {

  private static final String OTHER = "baseline";
  private static final int WARMUP_TURNS = 3;

  /** A turn of some seconds removes about as many keys as it adds. */
  private static final long RETENTION_MILLIS = 200;

  /** The keys of the turns before have expired after this time. */
  private static final double SETTLE_SECONDS = 2;

  private record Pair<T>(T own, T other) {}

  /** Measures each kind of work on tables in the heap, and checks that the digests agree. */
  void stores(int rows, int operations) throws IOException, InterruptedException {
    for (String work : List.of("orders", "inserts", "scans", "queue", "timers")) {
      String name = work + ", " + rows + " rows: ";
      progress.say(work);
      Pair<ReplicaProcess> both = start(StoreProcess.class, "heap", work, rows);
      Pair<Line> empty = call(both, Line.of("heap"), 0);
      same(name, call(both, Line.of("fill"), 0));
      int times = work.equals("scans") ? operations / 4 : operations;
      for (int turn = -WARMUP_TURNS; turn < repeat; turn++) {
        Pair<Line> cpu = same(name, call(both, Line.of("transaction").with("times", times), turn));
        if (turn >= 0) {
          report.add(
              name + "transaction, CPU ns",
              (double) cpu.own().number("cpu") / times,
              OTHER,
              (double) cpu.other().number("cpu") / times);
        }
      }
      Pair<Line> full = call(both, Line.of("heap"), 0);
      double held = rows + (work.equals("inserts") ? (WARMUP_TURNS + repeat) * (double) times : 0);
      report.add(
          name + "bytes of a row",
          (full.own().number("heap") - empty.own().number("heap")) / held,
          OTHER,
          (full.other().number("heap") - empty.other().number("heap")) / held);
      stop(both);
    }
  }

  /** Measures the time of a member's thread for a transfer, as the same bank grows to each size. */
  void transfers(List<Integer> sizes, double warmupSeconds, double seconds)
      throws IOException, InterruptedException {
    Pair<ReplicaProcess> both = start(ApplyThreadProcess.class);
    for (int rows : sizes) {
      progress.say("transfers among " + rows + " rows");
      call(both, Line.of("fill").with("rows", rows), 0);
      warmUp(both, warmupSeconds);
      for (boolean hasKey : List.of(false, true)) {
        call(both, transfer(SETTLE_SECONDS, hasKey), 0);
        for (int turn = 0; turn < repeat; turn++) {
          Pair<Line> cpu = call(both, transfer(seconds, hasKey), turn);
          report.add(
              rows + " rows: transfer" + (hasKey ? " with a key" : "") + ", CPU ns of one thread",
              (double) cpu.own().number("cpu") / cpu.own().number("transfers"),
              OTHER,
              (double) cpu.other().number("cpu") / cpu.other().number("transfers"));
        }
      }
      report.print();
    }
    stop(both);
  }

  private void warmUp(Pair<ReplicaProcess> both, double limitSeconds)
      throws InterruptedException, FailedRunException {
    List<ReplicaProcess> processes = List.of(both.own(), both.other());
    ThreadCounters threads = new ThreadCounters();
    processes.forEach(it -> threads.add(Path.of("/proc", String.valueOf(it.pid()))));
    Warmup.Result result =
        new Warmup(threads)
            .run(
                processes,
                Warmup.BURST_SECONDS,
                limitSeconds,
                (process, seconds) -> {
                  process.call(transfer(seconds / 2, /* hasKey= */ false), "figures");
                  process.call(transfer(seconds / 2, /* hasKey= */ true), "figures");
                });
    progress.say(result.text());
  }

  private static Line transfer(double seconds, boolean hasKey) {
    return Line.of("transfer")
        .with("millis", Math.round(seconds * 1000))
        .with("retention", hasKey ? RETENTION_MILLIS : 0);
  }

  private Pair<ReplicaProcess> start(Class<?> main, Object... more)
      throws IOException, InterruptedException {
    Object[] arguments = new Object[more.length + 1];
    arguments[0] = site.directory();
    System.arraycopy(more, 0, arguments, 1, more.length);
    ReplicaProcess own = site.start("own", main, arguments);
    ReplicaProcess other =
        site.start(OTHER, Jvm.with(otherOptions).add(main.getName()).add(arguments));
    return new Pair<>(StorePart.ready(own), StorePart.ready(other));
  }

  private static Pair<Line> call(Pair<ReplicaProcess> both, Line request, int turn)
      throws InterruptedException, FailedRunException {
    if (turn % 2 == 0) {
      return new Pair<>(both.own().call(request, "figures"), both.other().call(request, "figures"));
    }
    Line other = both.other().call(request, "figures");
    return new Pair<>(both.own().call(request, "figures"), other);
  }

  private static Pair<Line> same(String name, Pair<Line> figures) throws IOException {
    if (figures.own().number("digest") != figures.other().number("digest")) {
      throw new IOException(name + "the two builds have different digests");
    }
    return figures;
  }

  private static void stop(Pair<ReplicaProcess> both) {
    both.own().kill();
    both.other().kill();
  }
}
