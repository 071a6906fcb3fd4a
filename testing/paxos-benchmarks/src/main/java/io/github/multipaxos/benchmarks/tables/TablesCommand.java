package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.replicate.Baseline;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Site;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures the speed and the size of tables, each against a reference in the same run. */
@Command(
    name = "tables",
    sortOptions = false,
    description = {
      "Measures a TableMachine, and prints medians with their ratios to a reference. The parts:",
      "rows: a transaction and the heap against a TreeMap; taking a version.",
      "index: inserts, updates and a restore with one index against none.",
      "codec: CborCodec against a hand-written codec, warm and in a new process.",
      "growth: snapshot, restore and heap against a tenth of the rows.",
      "propose: three members against a RecordMachine with a map; ten times the rows; 10,000"
          + " failing commands a second.",
      "service: call against exec, with and without a key; writes beside scans; an outbox.",
      "migration: calls during a migration against those before it; its time against a tenth of the"
          + " rows.",
      "jobs: pauses and elections with a timer for each job, while snapshots are taken and a"
          + " member joins. By default it starts four processes of up to 4 GiB.",
      "disk: transactions, a restore and a snapshot on disk against the heap, and against a tenth"
          + " of the rows.",
      "keys: a day of idempotency keys in the heap and on disk, while they expire and are erased.",
      "disk-cluster: members with tables on disk under load, with snapshots, kills and a join."
          + " They have -Xmx256m unless --jvm is given. It needs Linux, and by default 30 GiB of disk.",
      "stores: updates, inserts, scans of 20 rows, a queue, timers and their heap against --baseline.",
      "transfers: the CPU time of the thread that applies, for a transfer of the command service with"
          + " and without an idempotency key, against --baseline."
    },
    footerHeading = "%nExit codes: 0 success, 1 the measurement failed, 2 invalid options.%n")
public final class TablesCommand implements Callable<Integer> {

  private static final List<String> PARTS =
      List.of(
          "rows",
          "index",
          "codec",
          "growth",
          "propose",
          "service",
          "migration",
          "jobs",
          "disk",
          "keys",
          "disk-cluster",
          "stores",
          "transfers");

  @Option(
      names = "--parts",
      split = ",",
      paramLabel = "PART",
      description = "The parts to run. Default: those before disk.")
  private List<String> parts = new ArrayList<>(PARTS.subList(0, PARTS.indexOf("disk")));

  @Option(
      names = "--rows",
      paramLabel = "COUNT",
      description =
          "The rows of a small table, in rows, index, propose, disk-cluster and transfers."
              + " Default: ${DEFAULT-VALUE}.")
  private int rows = 10_000;

  @Option(
      names = "--large-rows",
      paramLabel = "COUNT",
      description =
          "The rows of a large table, in rows, index, growth, service, migration, disk, keys,"
              + " stores and transfers. Default: ${DEFAULT-VALUE}.")
  private int largeRows = 1_000_000;

  @Option(
      names = "--jobs",
      paramLabel = "COUNT",
      description = "The jobs, each with a timer. Default: ${DEFAULT-VALUE}.")
  private int jobs = 5_000_000;

  @Option(
      names = "--operations",
      paramLabel = "COUNT",
      description =
          "The transactions in a turn of rows and stores. A turn of codec has five times as many"
              + " round trips. A turn of disk, and one of scans, has a quarter. Default: ${DEFAULT-VALUE}.")
  private int operations = 200_000;

  @Option(
      names = "--seconds",
      paramLabel = "TIME",
      description =
          "The duration of one load in propose, service, migration, disk-cluster and transfers."
              + " In jobs, the load runs alone for five times as long. Default: ${DEFAULT-VALUE}.")
  private double seconds = 10;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "The seconds of warm-up in propose, service, migration, jobs and disk-cluster, and its"
              + " limit in transfers. Default: ${DEFAULT-VALUE}.")
  private int warmupSeconds = 90;

  @Option(
      names = "--repeat",
      paramLabel = "COUNT",
      description = "The number of turns. Default: ${DEFAULT-VALUE}.")
  private int repeat = 5;

  @Option(
      names = "--state",
      paramLabel = "MIB",
      description = "The size of the rows in disk-cluster. Default: ${DEFAULT-VALUE}.")
  private int stateMebibytes = 2048;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description =
          "The benchmarks.jar of another version. It is the reference in stores and transfers,"
              + " and its heap is the reference in disk. Default: this build.")
  private @Nullable Path baseline;

  @Mixin private final ProcessOptions processes = new ProcessOptions("-Xms1g -Xmx4g");

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Creates the command with its default options. */
  public TablesCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    processes.require(
        PARTS.containsAll(parts), "--parts must be among " + PARTS + ", was " + parts);
    processes.requireRange("--rows", rows, 100, 10_000_000);
    processes.requireRange("--large-rows", largeRows, 1000, 100_000_000);
    processes.requireRange("--jobs", jobs, 100, 100_000_000);
    processes.requireRange("--operations", operations, 100, 100_000_000);
    processes.require(
        seconds >= 0.05 && seconds <= 600, "--seconds must be 0.05 to 600, was " + seconds);
    processes.requireRange("--warmup", warmupSeconds, 0, 600);
    processes.requireRange("--repeat", repeat, 1, 1000);
    processes.requireRange("--state", stateMebibytes, 1, 1_000_000);
    List<String> heapOptions = new ArrayList<>(processes.jvm());
    heapOptions.addAll(List.of("-cp", heapClassPath()));
    PrintWriter out = spec.commandLine().getOut();
    try (Progress progress =
        Progress.of(parts.size(), "parts", spec.commandLine().getErr()::println)) {
      for (String part : parts) {
        progress.beginStep();
        progress.report(part);
        Report report = new Report(out);
        try {
          measure(part, report, progress, heapOptions);
        } finally {
          report.print();
        }
      }
    }
    return 0;
  }

  private String heapClassPath() {
    try {
      String own = System.getProperty("java.class.path");
      return baseline == null // An older build takes from this one the drivers that it lacks.
          ? own
          : new Baseline(baseline, Baseline.TABLES).classPath() + File.pathSeparator + own;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private void measure(String part, Report report, Progress progress, List<String> heapOptions)
      throws IOException, InterruptedException {
    boolean isSmall = part.equals("disk-cluster") && !processes.hasJvm();
    String heap = baseline == null ? "heap" : "baseline's heap";
    try (Site site =
        Site.in(processes.directory(), isSmall ? List.of("-Xmx256m") : processes.jvm())) {
      LocalParts local = new LocalParts(site, report, progress, repeat, operations);
      ClusterParts cluster = new ClusterParts(site, report, progress, seconds);
      BaselineParts builds = new BaselineParts(site, report, progress, repeat, heapOptions);
      switch (part) {
        case "rows" -> local.rows(rows, largeRows);
        case "index" -> local.index(rows, largeRows);
        case "codec" -> local.codec();
        case "growth" -> local.growth(largeRows);
        case "propose" -> cluster.propose(rows, warmupSeconds, repeat);
        case "service" -> cluster.service(largeRows, warmupSeconds, repeat);
        case "migration" -> cluster.migration(largeRows, warmupSeconds, repeat);
        case "disk" ->
            new StorePart(site, report, progress, repeat, heapOptions, heap)
                .run(largeRows, operations / 4);
        case "keys" -> KeysProcess.measure(site, report, largeRows);
        case "disk-cluster" ->
            new DiskClusterPart(site, report, progress, cluster, 1024 * stateMebibytes)
                .run(rows, warmupSeconds, repeat);
        case "stores" -> builds.stores(largeRows, operations);
        case "transfers" ->
            builds.transfers(
                Stream.of(rows, largeRows).sorted().distinct().toList(), warmupSeconds, seconds);
        default -> cluster.jobs(jobs, warmupSeconds);
      }
    }
  }
}
