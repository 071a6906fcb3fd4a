package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.util.List;

/**
 * The measurements that need no cluster.
 *
 * @param site starts the processes
 * @param report takes the figures
 * @param progress takes a line for each step
 * @param repeat the number of measured turns
 * @param operations the number of transactions in a turn
 */
record LocalParts(Site site, Report report, Progress progress, int repeat, int operations) {

  private static final int WARMUP_TURNS = 3;
  private static final int FIRST_TRIPS = 5000;

  private static Line call(ReplicaProcess process, Line request)
      throws IOException, InterruptedException {
    return process.call(request, "figures");
  }

  private ReplicaProcess start(Class<?> main) throws IOException, InterruptedException {
    ReplicaProcess process = site.start(main.getSimpleName(), main, site.directory());
    process.bePatient();
    process.awaitReady();
    return process;
  }

  /** Measures transactions, the heap and versions at each size, and how they grow. */
  void rows(int small, int large) throws IOException, InterruptedException {
    ReplicaProcess process = start(RowsProcess.class);
    loadClasses(process);
    for (int rows : List.of(small, large)) {
      progress.say("transactions on " + rows + " rows");
      String size = rows + " rows: ";
      Line heap = call(process, Line.of("fill").with("rows", rows));
      compare(size + "bytes of a row with its key", heap, "table", "TreeMap", "map", rows);
      compare(size + "estimated bytes of a row", heap, "estimate", "measured", "table", rows);
      for (int turn = -WARMUP_TURNS; turn < repeat; turn++) {
        Line cpu = call(process, Line.of("transact").with("times", operations));
        if (turn >= 0) {
          compare(size + "transaction, CPU ns", cpu, "table", "TreeMap", "map", operations);
        }
      }
      capture(process, size);
    }
    progress.say(large + " timers");
    Line timers = call(process, Line.of("schedule"));
    compare("estimated bytes of a timer", timers, "estimate", "measured", "heap", large);
    capture(process, large + " rows and timers: ");
    process.stop();
  }

  /** Compares a table that has one index with one that has none. */
  void index(int small, int large) throws IOException, InterruptedException {
    ReplicaProcess process = start(RowsProcess.class);
    for (int rows : List.of(small, large)) {
      progress.say("an index of " + rows + " rows");
      call(process, Line.of("fill").with("rows", rows));
      for (int turn = rows == small ? -2 * WARMUP_TURNS : 0; turn < repeat; turn++) {
        Line cpu = call(process, Line.of("index").with("times", operations));
        for (String step : turn < 0 ? List.<String>of() : List.of("insert", "update", "restore")) {
          compare(
              rows + " rows: " + step + " a row, CPU ns",
              cpu,
              "indexed-" + step,
              "no index",
              "plain-" + step,
              1);
        }
      }
    }
    process.stop();
  }

  /** The first use of tables allocates what must not count as the heap of rows. */
  private static void loadClasses(ReplicaProcess process) throws IOException, InterruptedException {
    call(process, Line.of("fill").with("rows", 100));
    call(process, Line.of("capture"));
  }

  private void compare(
      String figure, Line line, String value, String against, String reference, double count) {
    report.add(figure, line.number(value) / count, against, line.number(reference) / count);
  }

  private void capture(ReplicaProcess process, String size)
      throws IOException, InterruptedException {
    for (int turn = 0; turn < repeat; turn++) {
      Line nanos = call(process, Line.of("capture"));
      report.add(size + "capture a snapshot, us", nanos.number("capture") / 1e3);
      report.add(size + "return a table, us", nanos.number("return") / 1e3);
    }
  }

  /** Compares the snapshot, the restore and the heap with those of a tenth of the rows. */
  void growth(int rows) throws IOException, InterruptedException {
    ReplicaProcess tenth = start(RowsProcess.class);
    ReplicaProcess whole = start(RowsProcess.class);
    String size = rows + " rows: ";
    String against = rows / 10 + " rows";
    for (ReplicaProcess process : List.of(tenth, whole)) {
      loadClasses(process);
    }
    long tenthHeap = call(tenth, Line.of("fill").with("rows", rows / 10)).number("table");
    long wholeHeap = call(whole, Line.of("fill").with("rows", rows)).number("table");
    report.add(size + "heap, MB", wholeHeap / 1e6, against, tenthHeap / 1e6);
    for (int i = 0; i < 10; i++) { // Both processes warm up with the same number of rows.
      call(tenth, Line.of("save"));
    }
    call(whole, Line.of("save"));
    for (int turn = 1; turn <= repeat; turn++) {
      progress.say("snapshot and restore, turn " + turn + " of " + repeat);
      Line less = call(tenth, Line.of("save"));
      Line more = call(whole, Line.of("save"));
      for (String step : List.of("snapshot", "restore")) {
        report.add(
            size + step + ", CPU ms", more.number(step) / 1e6, against, less.number(step) / 1e6);
      }
    }
    tenth.stop();
    whole.stop();
  }

  /** Compares the two codecs, each in processes of its own so that they share no call site. */
  void codec() throws IOException, InterruptedException {
    CodecProcess.requireSameBytes(CodecProcess.order());
    Line library = Line.of("run").with("codec", "library");
    Line manual = Line.of("run").with("codec", "manual");
    ReplicaProcess one = start(CodecProcess.class);
    ReplicaProcess other = start(CodecProcess.class);
    double trips = 5.0 * operations;
    for (int turn = -WARMUP_TURNS; turn < repeat; turn++) {
      Line ours = call(one, library.with("trips", (int) trips));
      Line theirs = call(other, manual.with("trips", (int) trips));
      for (String step : turn < 0 ? List.<String>of() : List.of("encode", "decode", "both")) {
        report.add(
            step + ", CPU ns", ours.number(step) / trips, "by hand", theirs.number(step) / trips);
      }
    }
    one.stop();
    other.stop();
    for (int turn = 1; turn <= repeat; turn++) {
      progress.say("new processes, turn " + turn + " of " + repeat);
      report.add(
          "first " + FIRST_TRIPS + " round trips, ms",
          coldMillis(library),
          "by hand",
          coldMillis(manual));
    }
  }

  private double coldMillis(Line request) throws IOException, InterruptedException {
    ReplicaProcess process = start(CodecProcess.class);
    long nanos = call(process, request.with("trips", FIRST_TRIPS)).number("elapsed");
    process.stop();
    return nanos / 1e6;
  }
}
