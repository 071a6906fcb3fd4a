package io.github.multipaxos.benchmarks.groups;

import io.github.multipaxos.benchmarks.groups.Hosts.Interval;
import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.paxos.PaxosGroups;
import io.github.multipaxos.benchmarks.system.GroupSystem;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures many groups in each of three processes. */
@Command(
    name = "groups",
    sortOptions = false,
    description =
        "Starts three hosts of each system in turn, and measures threads, rate and CPU time with 1"
            + " and 16 synced commands of 128 B outstanding at each group's leader, and when idle."
            + " Then kills, restarts and floods hosts of this library that use TLS; these get"
            + " -Xmx512m, and not the default of --jvm. CPU time is that"
            + " of all hosts together. Threads and memory are those of the host that has most.",
    footerHeading = "%nExit codes: 0 success, 1 a measurement failed, 2 invalid options.%n")
public final class GroupsCommand implements Callable<Integer> {

  private static final int MOST_GROUPS = 1000;
  private static final int LARGE_BYTES = 16 << 10;
  private static final String WARM_JVM = "-Xms1g -Xmx1g";
  private static final List<String> SMALL_HEAP = List.of("-Xmx512m", "-XX:+ExitOnOutOfMemoryError");

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "NAME",
      description =
          "Of paxos, paxos-tls, and with -Ppeers jraft and ratis. Default: all but paxos-tls.")
  private List<String> systems = GroupSystems.compared().stream().map(GroupSystem::name).toList();

  @Option(
      names = "--groups",
      paramLabel = "COUNT",
      description = "The groups of the comparison; 0 omits it. Default: ${DEFAULT-VALUE}.")
  private int groups = 100;

  @Option(
      names = "--fault-groups",
      paramLabel = "COUNT",
      description =
          "The groups of the hosts that are killed and flooded; 0 omits that. Default:"
              + " ${DEFAULT-VALUE}.")
  private int faultGroups = 256;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description = "The seconds of load before the comparison. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds = 36;

  @Option(
      names = "--seconds",
      paramLabel = "TIME",
      description = "The duration of each measurement. Default: ${DEFAULT-VALUE}.")
  private double seconds = 10;

  @Mixin private final ProcessOptions processes = new ProcessOptions(WARM_JVM);

  @Spec private CommandSpec spec = CommandSpec.create();

  private boolean hasFailed;

  /** Creates the command with its default options. */
  public GroupsCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<GroupSystem> compared = checkOptions();
    if (groups > 0) {
      List<String> options = processes.jvm();
      List<Column> columns = new ArrayList<>();
      for (GroupSystem system : compared) {
        columns.add(run(system, groups, options, this::compare));
      }
      print(groups, options, columns);
    }
    if (faultGroups > 0) {
      List<String> options = new ArrayList<>(processes.hasJvm() ? processes.jvm() : List.of());
      options.addAll(SMALL_HEAP);
      print(
          faultGroups,
          options,
          List.of(run(PaxosGroups.ENCRYPTED, faultGroups, options, this::injectFaults)));
    }
    return hasFailed ? 1 : 0;
  }

  private List<GroupSystem> checkOptions() {
    processes.requireRange("--groups", groups, 0, MOST_GROUPS);
    processes.requireRange("--fault-groups", faultGroups, 0, MOST_GROUPS);
    processes.require(
        groups + faultGroups > 0, "--groups and --fault-groups are both 0; raise one of them");
    processes.require(
        warmupSeconds >= 0 && warmupSeconds <= 600,
        "--warmup must be 0 to 600 seconds, was " + warmupSeconds);
    processes.require(
        seconds >= 0.01 && seconds <= 600, "--seconds must be 0.01 to 600, was " + seconds);
    try {
      return systems.stream().map(GroupSystems::named).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Returns what was measured. If a system fails, that is a part, and the others still run. */
  private Column run(GroupSystem system, int count, List<String> options, Procedure procedure)
      throws IOException, InterruptedException {
    Column column = new Column(system);
    try (Hosts hosts = new Hosts(system, count, options, processes.directory())) {
      column.put("seconds of the first start", "%.1f", hosts.start());
      hosts.awaitSpreadLeaders();
      procedure.run(hosts, column);
    } catch (FailedRunException e) {
      hasFailed = true;
      report(system.name() + " failed: " + e.getMessage());
    }
    return column;
  }

  private void compare(Hosts hosts, Column column) throws FailedRunException, InterruptedException {
    for (int window : List.of(16, 1)) { // both, because each takes its own paths through the code
      hosts.load(window);
      hosts.measure(warmupSeconds / 2);
    }
    for (int window : List.of(1, 16)) {
      hosts.load(window);
      hosts.awaitProgress();
      hosts.measure(seconds / 5);
      Interval busy = hosts.measure(seconds);
      String load = ", " + window + " outstanding";
      column.put("commands per second" + load, "%,.0f", busy.commands() / busy.seconds());
      column.putCpu("CPU ms per command" + load, "%.3f", busy, 1000.0 / busy.commands());
      column.put("failed commands" + load, "%,d", busy.failed());
    }
    column.putThreads(hosts);
    hosts.load(0);
    hosts.measure(seconds / 2);
    Interval idle = hosts.measure(seconds);
    column.putCpu("idle CPU s per minute", "%.1f", idle, 60 / idle.seconds());
    column.put("leaders on each host", "%s", hosts.leaders());
    column.put("resident MiB at most", "%,d", hosts.highest("usage", "resident") >> 20);
  }

  private void injectFaults(Hosts hosts, Column column)
      throws IOException, FailedRunException, InterruptedException {
    hosts.load(1);
    hosts.awaitProgress();
    hosts.measure(seconds);
    column.putThreads(hosts);
    hosts.load(0);
    hosts.measure(seconds / 5);
    column.put("live heap MiB when idle", "%d", hosts.highest("heap", "live") >> 20);
    column.put("leaders on each host", "%s", hosts.leaders());
    column.put("seconds from a kill until all groups have leaders", "%.1f", hosts.killBusiest());
    column.put("seconds from its restart until the host is ready", "%.1f", hosts.start());
    hosts.awaitSteadyLeaders(seconds / 5);
    for (int bytes : List.of(GroupLoad.PAYLOAD_BYTES, LARGE_BYTES)) {
      hosts.flood(bytes);
      Interval flood = hosts.measure(seconds);
      String load = String.format(Locale.ROOT, ", flooded with %,d B", bytes);
      column.put(
          "commands completed / failed" + load, "%,d / %,d", flood.commands(), flood.failed());
      column.put("new leaders" + load, "%d", flood.elections());
      column.put("live heap MiB" + load, "%d", hosts.highest("heap", "live") >> 20);
      column.put("seconds until all groups have recovered" + load, "%.1f", hosts.recover());
    }
    column.put("most threads, with kill and flood", "%d", hosts.highest("usage", "mostThreads"));
    column.put("resident MiB at most", "%,d", hosts.highest("usage", "resident") >> 20);
  }

  private void print(int count, List<String> options, List<Column> columns) {
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        Locale.ROOT,
        "3 hosts on %d cores, heartbeat %d ms, measurements of %s s, %s%n",
        Runtime.getRuntime().availableProcessors(),
        GroupSystem.HEARTBEAT.toMillis(),
        seconds,
        String.join(" ", options));
    columns.forEach(it -> out.println(it.system.name() + ": " + it.system.settings()));
    out.println();
    out.println(row(count + " groups", columns.stream().map(it -> it.system.name()).toList()));
    out.println("|---|" + "--:|".repeat(columns.size()));
    for (String name :
        columns.stream().flatMap(it -> it.cells.keySet().stream()).distinct().toList()) {
      out.println(
          row(name, columns.stream().map(it -> it.cells.getOrDefault(name, "failed")).toList()));
    }
    out.println();
    out.flush();
  }

  private static String row(String name, List<String> cells) {
    return "| " + name + " | " + String.join(" | ", cells) + " |";
  }

  private void report(String line) {
    spec.commandLine().getErr().println(line);
    spec.commandLine().getErr().flush();
  }

  private interface Procedure {
    void run(Hosts hosts, Column column)
        throws IOException, FailedRunException, InterruptedException;
  }

  /** The results of one system. Each is also reported at once, as progress. */
  private final class Column {
    private final GroupSystem system;
    private final Map<String, String> cells = new LinkedHashMap<>();

    Column(GroupSystem system) {
      this.system = system;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    void put(String name, String format, Object... values) {
      cells.put(name, String.format(Locale.ROOT, format, values));
      report(system.name() + ": " + name + ": " + cells.get(name));
    }

    /** Tells the compilers' part, which shows whether the warm-up was long enough. */
    void putCpu(String name, String format, Interval interval, double factor) {
      put(
          name + " (of which JIT)",
          format + " (" + format + ")",
          interval.cpuSeconds() * factor,
          interval.compilerSeconds() * factor);
    }

    void putThreads(Hosts hosts) throws FailedRunException, InterruptedException {
      put(
          "threads under load, without the JVM's (most so far)",
          "%,d (%,d)",
          hosts.highest("usage", "threads"),
          hosts.highest("usage", "mostThreads"));
    }
  }
}
