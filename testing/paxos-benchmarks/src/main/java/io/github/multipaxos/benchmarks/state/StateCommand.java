package io.github.multipaxos.benchmarks.state;

import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.report.Table;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Measures the cost of comparing a large state. Comparisons follow the clock and not the commands,
 * so a light load shows their cost, which the noise of a full load would hide.
 */
@Command(
    name = "state",
    sortOptions = false,
    description =
        "Runs two single replicas of a RecordMachine with many entries at the same time, each in a"
            + " process and under a light load. One compares its state, and the other has no"
            + " digest. Reports the difference of their CPU times as a share of one core, and the"
            + " mean time for which a copy of the state holds up commands.",
    footerHeading = "%nExit codes: 0 success, 1 the measurement failed, 2 invalid options.%n")
public final class StateCommand implements Callable<Integer> {

  @Option(
      names = "--entries",
      paramLabel = "COUNT",
      description = "The entries of the state's map. Default: ${DEFAULT-VALUE}.")
  private int entries = 1_000_000;

  @Option(
      names = "--seconds",
      paramLabel = "TIME",
      description =
          "The duration of the measurement. Use a power of two, as the time between comparisons is"
              + " one. Default: ${DEFAULT-VALUE}.")
  private int seconds = 128;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "The seconds of load before it, with the first comparison. Default: ${DEFAULT-VALUE}.")
  private int warmupSeconds = 10;

  @Mixin private final ProcessOptions processes = new ProcessOptions("-Xms1g -Xmx1g");

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Creates the command with its default options. */
  public StateCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    processes.requireRange("--entries", entries, 20_000, 100_000_000);
    processes.requireRange("--seconds", seconds, 1, 65_536);
    processes.requireRange("--warmup", warmupSeconds, 0, 600);
    try (Site site = Site.in(processes.directory(), processes.jvm())) {
      ReplicaProcess checked = start(site, true);
      ReplicaProcess unchecked = start(site, false);
      checked.awaitReady();
      unchecked.awaitReady();
      FutureTask<Line> without = new FutureTask<>(() -> measure(unchecked));
      new Thread(without, "benchmark-unchecked").start();
      PrintWriter out = spec.commandLine().getOut();
      report(entries, seconds, measure(checked), without.get()).forEach(out::println);
      out.flush();
    }
    return 0;
  }

  private ReplicaProcess start(Site site, boolean compares) throws IOException {
    String name = compares ? "checked" : "unchecked";
    ReplicaProcess process =
        site.start(
            name, StateProcess.class, site.directory(), compares, entries, Loopback.freePort());
    process.bePatient();
    return process;
  }

  private Line measure(ReplicaProcess process) throws IOException, InterruptedException {
    process.call(Line.of("run").with("seconds", warmupSeconds), "figures");
    return process.call(Line.of("run").with("seconds", seconds), "figures");
  }

  static List<String> report(int entries, int seconds, Line with, Line without) throws IOException {
    int comparisons = with.count("copies");
    if (comparisons == 0) {
      throw new IOException("no comparison began in " + seconds + " s; use more --seconds");
    }
    double millions = entries / 1e6;
    double costSeconds = (with.number("cpu") - without.number("cpu")) / 1e9;
    return Table.aligned(
        List.of(
            List.of(
                String.format(Locale.ROOT, "%,d entries, %d s", entries, seconds),
                "compared",
                "not compared"),
            List.of("copies of the state", with.text("copies"), without.text("copies")),
            List.of(
                "CPU s", decimal(with.number("cpu") / 1e9), decimal(without.number("cpu") / 1e9)),
            List.of("cost, % of one core", decimal(100 * costSeconds / seconds), ""),
            List.of(
                "CPU s of a comparison, per million entries",
                decimal(costSeconds / comparisons / millions),
                ""),
            List.of(
                "pause of a copy, ms per million entries",
                decimal(with.number("paused") / 1e6 / comparisons / millions),
                "")),
        1);
  }

  private static String decimal(double value) {
    return String.format(Locale.ROOT, "%,.2f", value);
  }
}
