package io.github.multipaxos.benchmarks.tables;

import static io.github.multipaxos.benchmarks.tables.ClusterParts.figure;
import static io.github.multipaxos.benchmarks.tables.ClusterParts.freeAddress;
import static io.github.multipaxos.benchmarks.tables.ClusterParts.request;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Takes a cluster with tables on disk through load, snapshots, kills and a join. */
final class DiskClusterPart {

  private static final String DISK = "disk";
  private static final double MEBI = 1 << 20;

  private final Site site;
  private final Report report;
  private final Progress progress;
  private final ClusterParts cluster;
  private final int rows;
  private long acknowledged;
  private long unknown;

  DiskClusterPart(Site site, Report report, Progress progress, ClusterParts cluster, int rows) {
    this.site = site;
    this.report = report;
    this.progress = progress;
    this.cluster = cluster;
    this.rows = rows;
  }

  void run(int heapRows, int warmupSeconds, int repeat) throws IOException, InterruptedException {
    long start = System.nanoTime();
    Line open = cluster.open(DISK, rows);
    report.add("start and fill " + rows + " rows, s", secondsSince(start));
    rates(heapRows, warmupSeconds, repeat);
    snapshots();
    restarts(open);
    join(open);
    audit();
  }

  private Line call(int id, String verb) throws IOException, InterruptedException {
    return cluster.call(id, request(verb, DISK));
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** Counts the commands of a load that has ended, and returns its rate. */
  private double count(Line load) {
    acknowledged += load.number("succeeded");
    unknown += load.number("unknown");
    return figure(load, "rate");
  }

  private void rates(int heapRows, int warmupSeconds, int repeat)
      throws IOException, InterruptedException {
    cluster.open("table", heapRows);
    long warm = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmupSeconds);
    for (long left = warm - System.nanoTime(); left > 0; left = warm - System.nanoTime()) {
      progress.say("warm-up, " + TimeUnit.NANOSECONDS.toSeconds(left) + " s left");
      cluster.run("table", heapRows, 16, 0);
      count(cluster.run(DISK, rows, 16, 0));
    }
    for (String cache : List.of("warm", "cold")) {
      for (int turn = 1; turn <= repeat; turn++) {
        progress.say(cache + " page cache, turn " + turn + " of " + repeat);
        cluster.callAll(request("catch-up", DISK));
        double heap = figure(cluster.run("table", heapRows, 16, 0), "rate");
        if (cache.equals("cold")) {
          evict();
        } else {
          preload();
        }
        double disk = count(cluster.run(DISK, rows, 16, 0));
        report.add(
            "W = 16: commands/s, " + cache + " page cache",
            disk,
            heapRows + " rows in the heap",
            heap);
      }
    }
    cluster.callAll(request("close", "table"));
    report.print();
  }

  /** Reads the files of RocksDB, because a virtual machine may drop idle pages from its cache. */
  private void preload() throws IOException {
    for (Path file : FileTrees.readableIn(site.directory())) {
      if (file.toString().endsWith(".sst")) {
        try {
          Files.copy(file, OutputStream.nullOutputStream());
        } catch (NoSuchFileException e) {
          // A compaction has deleted it.
        }
      }
    }
  }

  /** Drops the files of RocksDB from the page cache. Only synced pages can be dropped. */
  private void evict() throws IOException, InterruptedException {
    for (Path file : FileTrees.readableIn(site.directory())) {
      if (file.toString().endsWith(".sst")) {
        try {
          FileTrees.sync(file);
        } catch (NoSuchFileException e) {
          continue; // A compaction has deleted it.
        }
        Process dd = new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0").start();
        if (dd.waitFor() != 0 && Files.exists(file)) {
          throw new IOException("cannot drop " + file + " from the page cache; install GNU dd");
        }
      }
    }
  }

  /** Starts a load that leaves a lagging member the CPU time to catch up. */
  private long begin(String phase) throws IOException, InterruptedException {
    progress.say(phase);
    cluster.call(
        1,
        request("begin", DISK)
            .with("rows", rows)
            .with("window", 1)
            .with("millis", 0)
            .with("extra", 0)
            .with("amount", 0));
    call(1, "pauses");
    return System.nanoTime();
  }

  private void end(String phase) throws IOException, InterruptedException {
    Line pauses = call(1, "pauses");
    Line load = call(1, "end");
    report.add(phase + ": commands/s at W = 1", count(load));
    report.add(phase + ": failed commands", figure(load, "errors"));
    report.add(phase + ": longest pause without GC, ms", pauses.number("gap") / 1e6);
  }

  private void snapshots() throws IOException, InterruptedException {
    long start = begin("a snapshot on each member");
    cluster.callAll(request("begin-snapshot", DISK));
    cluster.callAll(request("await", DISK));
    report.add("snapshots: three at once, s", secondsSince(start));
    end("snapshots");
    Path home = site.directory().resolve(DISK + "-1");
    double tables = 0;
    double all = 0;
    for (Path file : FileTrees.readableIn(home)) {
      double size = file.toFile().length() / MEBI;
      all += size;
      tables += home.relativize(file).toString().contains("tables") ? size : 0;
    }
    report.add("space of a member's database, MiB", tables, "its rows", rows / 1024.0);
    report.add("space of all its files, MiB", all, "its rows", rows / 1024.0);
    report.print();
  }

  private void kill(int id) throws IOException, InterruptedException {
    peak(id, "until its kill");
    cluster.kill(id);
  }

  private void peak(int id, String when) throws IOException, InterruptedException {
    report.add(
        "member " + id + ": peak memory " + when + ", MiB",
        call(id, "memory").number("peak") / MEBI);
  }

  /** Member 3 is killed as soon as member 2 votes, so that every write needs that vote. */
  private void restarts(Line open) throws IOException, InterruptedException {
    cluster.callAll(request("yield", DISK));
    Line reopen = new Line("reopen", open.values());
    begin("member 2 is killed, and restarts");
    kill(2);
    long start = System.nanoTime();
    cluster.call(2, reopen);
    report.add("member 2: from its start until it votes, s", secondsSince(start));
    end("member 2 is down");
    begin("member 3 is killed while member 2 rebuilds");
    kill(3);
    call(2, "await");
    report.add("member 2: until it has restored, s", secondsSince(start));
    end("member 2 rebuilds, member 3 is down");
    begin("member 2 catches up");
    call(2, "catch-up");
    report.add("member 2: until it is ready, s", secondsSince(start));
    report.print();
    progress.say("member 3 restarts");
    start = System.nanoTime();
    cluster.call(3, reopen);
    report.add("member 3: from its start until it votes, s", secondsSince(start));
    call(3, "await");
    call(3, "catch-up");
    report.add("member 3: until it is ready, s", secondsSince(start));
    end("both catch up");
    report.print();
  }

  private void join(Line open) throws IOException, InterruptedException {
    cluster.callAll(request("yield", DISK));
    long start = begin("member 4 joins");
    String address = freeAddress();
    cluster.call(4, open.with("address", address));
    cluster.call(1, request("add", DISK).with("address", address));
    call(4, "catch-up");
    report.add("join: until it answers a read, s", secondsSince(start));
    end("join");
    kill(1);
    report.print();
  }

  /** Only members that have rebuilt their tables are left. */
  private void audit() throws IOException, InterruptedException {
    progress.say("member 1 is killed, and the others check every row");
    for (int id = 2; id <= 4; id++) {
      call(id, "begin-audit");
    }
    Set<Line> states = new HashSet<>();
    for (int id = 2; id <= 4; id++) {
      states.add(call(id, "await"));
      peak(id, "at the end");
    }
    requireNothingLost(states, rows, acknowledged, unknown);
    report.add("acknowledged commands, none of them lost", (double) acknowledged);
    report.add("commands with an unknown outcome", (double) unknown);
  }

  static void requireNothingLost(Set<Line> states, int rows, long acknowledged, long unknown)
      throws IOException {
    Line state = states.iterator().next();
    long surplus = state.number("updates") - acknowledged;
    if (states.size() > 1 || state.count("intact") != rows || surplus < 0 || surplus > unknown) {
      throw new IOException(
          "expected one state with %s intact rows and %s to %s updates, but the members have %s"
              .formatted(rows, acknowledged, acknowledged + unknown, states));
    }
  }
}
