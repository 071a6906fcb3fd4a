package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.report.BenchmarkRun;
import io.github.multipaxos.benchmarks.report.Chart;
import io.github.multipaxos.benchmarks.report.ColdReport;
import io.github.multipaxos.benchmarks.report.ColdRun;
import io.github.multipaxos.benchmarks.report.Csv;
import io.github.multipaxos.benchmarks.report.Summary;
import io.github.multipaxos.benchmarks.report.Table;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares the throughput and latency of several systems, each in separate processes. */
@Command(
    name = "replicate",
    sortOptions = false,
    description =
        "Starts and warms up the replica processes of several systems in turn, keeps a fixed number"
            + " of operations in flight at one replica, and reports throughput and latency. limit"
            + " is measured before each measurement of another system. Aeron spins while idle, so"
            + " it is suspended between its measurements. For paxos-spin, and for Aeron with a"
            + " fault, limit is measured before the system starts and after it ends. The other"
            + " paths of a command, such as paxos-exec, take turns with the first of paxos,"
            + " paxos-bank and paxos-replica that is measured, and are reported relative"
            + " to it. r+w calls are the system calls that /proc counts: reads and"
            + " writes, but no send, recv, sync or wait. Wake-ups are voluntary context switches. JIT is"
            + " the CPU time of the compilers.",
    footerHeading = "%nExit codes: 0 success, 1 all measurements failed, 2 invalid options.%n")
public final class ReplicateCommand implements Callable<Integer> {

  @Mixin private final ReplicateOptions options = new ReplicateOptions();

  @Option(
      names = "--csv",
      paramLabel = "FILE",
      description = "Write the results of all runs to this CSV file.")
  private @Nullable Path csv;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description =
          "Write a chart of the throughput relative to limit to this SVG file. Not with --cold.")
  private @Nullable Path chart;

  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Site site = Site.in(options.directory())) {
      TemporaryDirectory memory =
          site.own(
              () -> TemporaryDirectory.inMemory(options.directory()), TemporaryDirectory::close);
      BenchmarkPlan plan = plan(site.directory(), memory.path());
      PrintWriter err = given().commandLine().getErr();
      Progress progress = Progress.of(plan.measurements(), "measurements", err::println);
      List<?> runs =
          plan.setting().isCold()
              ? measureCold(site, plan, progress)
              : measure(site, plan, progress);
      return runs.isEmpty() ? 1 : 0;
    }
  }

  private BenchmarkPlan plan(Path directory, Path memoryDirectory) {
    try {
      BenchmarkPlan plan = options.plan(directory, memoryDirectory);
      requireWritable("--csv", csv);
      requireWritable("--chart", chart);
      if (chart != null && plan.setting().isCold()) {
        throw new IllegalArgumentException("--chart shows warm results; with --cold, use --csv");
      }
      if (chart != null
          && plan.systems().stream().noneMatch(it -> it.name().equals(Systems.LIMIT))) {
        throw new IllegalArgumentException(
            "--chart shows results relative to limit; add limit to --systems");
      }
      return plan;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(given().commandLine(), e.getMessage(), e);
    }
  }

  private static void requireWritable(String option, @Nullable Path file) {
    if (file == null) {
      return;
    }
    Path directory = file.toAbsolutePath().resolveSibling(".");
    if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : directory)) {
      throw new IllegalArgumentException(
          "cannot write " + file + "; give " + option + " a file in a writable directory");
    }
  }

  private CommandSpec given() {
    if (spec == null) {
      throw new IllegalStateException("the command line has not been parsed yet");
    }
    return spec;
  }

  private List<BenchmarkRun> measure(Site site, BenchmarkPlan plan, Progress progress)
      throws IOException, InterruptedException {
    Map<String, Warmup.Result> warmups = new LinkedHashMap<>();
    List<BenchmarkRun> runs =
        new BenchmarkRunner(
                plan,
                progress,
                system ->
                    new WarmProcesses(
                        site, system, plan, progress::report, it -> warmups.put(system.name(), it)),
                this::write)
            .run();
    List<String> lines = new ArrayList<>(Table.lines(Summary.of(runs)));
    if (plan.baseline().isPresent()) {
      lines.add("");
      lines.addAll(Table.ratios(runs, plan.baseline().get().of(), Baseline.NAME));
    }
    if (!plan.paths().isEmpty()) {
      lines.add("");
      lines.addAll(
          Table.paths(
              runs, plan.paths().stream().map(ReplicatedSystem::name).toList(), plan.yardstick()));
    }
    if (!warmups.isEmpty()) {
      lines.add("");
      warmups.forEach((name, warmup) -> lines.add(name + ": " + warmup.text()));
    }
    report(plan, lines);
    return runs;
  }

  private List<ColdRun> measureCold(Site site, BenchmarkPlan plan, Progress progress)
      throws IOException, InterruptedException {
    List<ColdRun> runs = new ColdRunner(site, plan, progress, this::writeCold).run();
    ColdReport report = new ColdReport(runs);
    List<String> lines = new ArrayList<>(List.of("Operations per second (p99 in ms):", ""));
    lines.addAll(report.intervals());
    lines.addAll(List.of("", "Seconds 10 to 20; JIT s includes the start or the election:", ""));
    lines.addAll(report.summary(Systems::isPeer, Systems.LIMIT, Baseline.NAME));
    if (plan.setting().seconds() < 20) {
      lines.addAll(List.of("", "The run ended before second 20; use --seconds 20 or more."));
    }
    report(plan, lines);
    return runs;
  }

  private void writeCold(List<ColdRun> runs) {
    try {
      if (csv != null) {
        Files.write(csv, new ColdReport(runs).csv());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot write " + e.getMessage(), e);
    }
  }

  private void report(BenchmarkPlan plan, List<String> lines) {
    PrintWriter out = given().commandLine().getOut();
    out.println(options.conditions());
    for (ReplicatedSystem system : plan.systems()) {
      out.println(system.name() + ": " + system.settings());
    }
    out.println();
    lines.forEach(out::println);
    out.flush();
  }

  /** Rewrites all files after each run, so that an interrupted benchmark keeps its results. */
  private void write(List<BenchmarkRun> runs) {
    try {
      if (csv != null) {
        Files.write(csv, Csv.lines(runs));
      }
      if (chart != null) {
        Files.writeString(chart, Chart.svg(Summary.of(runs), Systems.LIMIT));
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot write " + e.getMessage(), e);
    }
  }
}
