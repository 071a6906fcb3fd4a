package io.github.multipaxos.benchmarks.failover;

import io.github.multipaxos.benchmarks.child.Systems;
import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.report.Spread;
import io.github.multipaxos.benchmarks.report.Table;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures how long writes pause when the leader is lost, or the whole cluster restarts. */
@Command(
    name = "failover",
    sortOptions = false,
    description =
        "Starts three processes of each system in turn, with its default timeouts, and measures the"
            + " time from kill -9 of the leader until a later write succeeds, and the same from a"
            + " freeze, which needs Linux or macOS. This library is also restarted as a whole. Takes"
            + " about ten minutes with the other libraries.",
    footerHeading = "%nExit codes: 0 success, 1 a measurement failed, 2 invalid options.%n")
public final class FailoverCommand implements Callable<Integer> {

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "NAME",
      description =
          "Of paxos, paxos-remote (through a remote client), paxos-hosted (6 groups), and with"
              + " -Ppeers aeron-backoff, jgroups, jraft, ratis and zookeeper. Default: all.")
  private List<String> systems =
      Stream.concat(
              Stream.of("paxos", "paxos-remote", "paxos-hosted"),
              Stream.of("aeron-backoff", "jgroups", "jraft", "ratis", "zookeeper")
                  .filter(Map.copyOf(Systems.all())::containsKey))
          .toList();

  @Option(
      names = "--repeat",
      paramLabel = "COUNT",
      description =
          "The samples of each system, each with new processes. Default: ${DEFAULT-VALUE}.")
  private int repeats = 3;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description = "The seconds of writes before each fault. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds = 3;

  @Mixin private final ProcessOptions processes = new ProcessOptions("-Xmx1g");

  @Spec private CommandSpec spec = CommandSpec.create();

  /** The milliseconds that were measured for one system. */
  record Samples(String system, List<Double> kills, List<Double> freezes, List<Double> restarts) {

    List<String> cells() {
      String ratio =
          kills.isEmpty() || freezes.isEmpty()
              ? ""
              : String.format(
                  Locale.ROOT, "%.2f", Spread.of(kills).median() / Spread.of(freezes).median());
      return List.of(system, "" + kills.size(), cell(kills), cell(freezes), ratio, cell(restarts));
    }

    private static String cell(List<Double> millis) {
      if (millis.isEmpty()) {
        return "";
      }
      Spread all = Spread.of(millis);
      return String.format(Locale.ROOT, "%,.0f (%,.0f..%,.0f)", all.median(), all.min(), all.max());
    }
  }

  /** Creates the command with its default options. */
  public FailoverCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    List<Samples> all =
        systems.stream()
            .map(it -> new Samples(it, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()))
            .toList();
    Progress progress =
        Progress.of((long) repeats * all.size(), "", spec.commandLine().getErr()::println);
    int exitCode = 0;
    for (int repeat = 0; repeat < repeats; repeat++) {
      for (Samples samples : all) {
        progress.beginStep();
        progress.report(samples.system());
        try {
          measure(samples);
          progress.say(String.join(" | ", samples.cells()));
        } catch (IOException e) {
          exitCode = 1;
          progress.say(samples.system() + " failed: " + e.getMessage());
        }
      }
    }
    List<List<String>> table = new ArrayList<>();
    table.add(List.of("system", "samples", "kill ms", "freeze ms", "kill / freeze", "restart ms"));
    all.forEach(samples -> table.add(samples.cells()));
    Table.aligned(table, 1).forEach(spec.commandLine().getOut()::println);
    spec.commandLine().getOut().flush();
    return exitCode;
  }

  private void checkOptions() {
    processes.requireRange("--repeat", repeats, 1, 1000);
    processes.require(
        warmupSeconds >= 0 && warmupSeconds <= 600,
        "--warmup must be 0 to 600 seconds, was " + warmupSeconds);
    for (String name : systems) {
      try {
        processes.require(WritingMember.system(name).elects(), name + " elects no leader; omit it");
      } catch (IllegalArgumentException e) {
        throw new ParameterException(spec.commandLine(), e.getMessage(), e);
      }
    }
  }

  private void measure(Samples samples) throws IOException, InterruptedException {
    ReplicatedSystem system = WritingMember.system(samples.system());
    long warmupMillis = Math.round(warmupSeconds * 1000);
    try (Site site = Site.in(processes.directory())) {
      Trio trio = new Trio(site, system, processes.jvm());
      trio.start();
      samples.kills().add((double) trio.loseLeader(true, warmupMillis));
      if (!Systems.isPeer(system.name())) {
        samples.restarts().add((double) trio.restart());
        samples.freezes().add((double) trio.loseLeader(false, warmupMillis));
        return;
      }
    }
    // The other libraries are not restarted, so a freeze needs a new cluster.
    try (Site site = Site.in(processes.directory())) {
      Trio trio = new Trio(site, system, processes.jvm());
      trio.start();
      samples.freezes().add((double) trio.loseLeader(false, warmupMillis));
    }
  }
}
