package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.util.List;

/**
 * Compares tables on disk with tables in the heap, without a cluster.
 *
 * @param site starts the processes
 * @param report takes the figures
 * @param progress takes a line for each step
 * @param repeat the number of warm turns, which follow one cold turn
 * @param heapOptions the JVM options and the class path of the processes with tables in the heap
 * @param against the name of those processes in the report
 */
record StorePart(
    Site site,
    Report report,
    Progress progress,
    int repeat,
    List<String> heapOptions,
    String against) {

  private record Pair(String name, ReplicaProcess disk, ReplicaProcess heap) {}

  void run(int rows, int operations) throws IOException, InterruptedException {
    finish(transact("queue", rows / 10, operations));
    finish(transact("timers", rows / 2, operations));
    Pair whole = transact("orders", rows, operations);
    compare(whole, "snapshot", rows, "cold");
    ReplicaProcess tenth = onDisk("orders", rows / 10);
    for (int i = 0; i < 5; i++) {
      call(tenth, "restore");
      call(tenth, "snapshot");
    }
    String fewer = rows / 10 + " on disk";
    for (String step : List.of("snapshot", "restore")) {
      for (int turn = 0; turn < repeat; turn++) {
        double millis = compare(whole, step, rows, "warm").number("elapsed") / 1e6;
        report.add(
            whole.name() + step + ", ms", millis, fewer, call(tenth, step).number("elapsed") / 1e6);
      }
    }
    report.add(
        whole.name() + "heap, MB",
        call(whole.disk(), "heap").number("heap") / 1e6,
        fewer,
        call(tenth, "heap").number("heap") / 1e6);
    finish(whole);
  }

  private Pair transact(String work, int rows, int operations)
      throws IOException, InterruptedException {
    Pair pair = new Pair(work + ", " + rows + " rows: ", onDisk(work, rows), inHeap(work, rows));
    compare(pair, "restore", rows, "cold");
    for (int turn = 0; turn <= repeat; turn++) {
      compare(pair, "transaction", operations, turn == 0 ? "cold" : "warm");
    }
    return pair;
  }

  private void finish(Pair pair) {
    pair.disk().kill();
    pair.heap().kill();
    report.print();
  }

  /** Has both processes take a step, and returns the figures of the one on disk. */
  private Line compare(Pair pair, String step, int count, String warmth)
      throws IOException, InterruptedException {
    String name = pair.name() + warmth + " " + step;
    progress.say(name);
    Line request = Line.of(step).with("times", count);
    Line heap = pair.heap().call(request, "figures");
    Line disk = pair.disk().call(request, "figures");
    if (disk.number("digest") != heap.number("digest")) {
      throw new IOException(name + " left different states on disk and in the heap");
    }
    report.add(
        name + ", CPU ns each",
        (double) disk.number("cpu") / count,
        against,
        (double) heap.number("cpu") / count);
    return disk;
  }

  /** Another process writes the snapshot to start from, so that the measured ones stay cold. */
  private ReplicaProcess onDisk(String work, int rows) throws IOException, InterruptedException {
    progress.say("filling " + work + " with " + rows + " rows");
    ReplicaProcess filler = inHeap(work, rows);
    call(filler, "fill");
    filler.stop();
    return ready(
        site.start("disk-" + rows, StoreProcess.class, site.directory(), "disk", work, rows));
  }

  private ReplicaProcess inHeap(String work, int rows) throws IOException, InterruptedException {
    Jvm jvm =
        Jvm.with(heapOptions)
            .add(StoreProcess.class.getName(), site.directory(), "heap", work, rows);
    return ready(site.start("heap-" + rows, jvm));
  }

  static ReplicaProcess ready(ReplicaProcess process) throws IOException, InterruptedException {
    process.bePatient();
    process.awaitReady();
    return process;
  }

  private static Line call(ReplicaProcess process, String verb)
      throws IOException, InterruptedException {
    return process.call(Line.of(verb), "figures");
  }
}
