package io.github.multipaxos.benchmarks.zones;

import io.github.multipaxos.benchmarks.zones.Placement.Caller;
import io.github.multipaxos.logging.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures what writes, reads and the loss of a leader cost when the members are far apart. */
@Command(
    name = "zones",
    sortOptions = false,
    description = {
      "Reports what writes and reads cost at each member of four placements, and how long writes"
          + " pause when the leader of three equally distant voters is lost. Each cell has a median"
          + " in milliseconds for each round trip.",
      "",
      "Real nodes run in virtual time, so the results do not depend on the machine. Near members"
          + " are 2 ms apart, a sync takes 1 ms, computing takes no time, and links lose nothing."
          + " The measured member gets 100 calls of each kind a second, with leases of 400 ms."
    },
    footerHeading = "%nExit codes: 0 success, 1 failure, 2 invalid options.%n")
public final class ZonesCommand implements Callable<Integer> {

  private static final Duration LEASE = Duration.ofMillis(400);
  private static final List<Duration> LEASES = List.of(Duration.ZERO, LEASE, Duration.ofSeconds(1));
  private static final int MAX_ROUND_TRIP_MILLIS = 300;

  @Option(
      names = "--round-trips",
      defaultValue = "2,30,150",
      split = ",",
      paramLabel = "MILLIS",
      description = "The round trips of the far links. Default: ${DEFAULT-VALUE}.")
  private List<Integer> roundTrips = List.of();

  @Option(
      names = "--seconds",
      defaultValue = "5",
      paramLabel = "TIME",
      description = "The virtual seconds of each measurement of calls. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(
      names = "--failovers",
      defaultValue = "11",
      paramLabel = "COUNT",
      description =
          "The number of lost leaders for each median; 0 omits that table. Default:"
              + " ${DEFAULT-VALUE}.")
  private int failovers;

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Creates the command with its default options. */
  public ZonesCommand() {}

  @Override
  public Integer call() {
    require("--seconds", seconds, 1, 600);
    require("--failovers", failovers, 0, 1000);
    if (roundTrips.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "--round-trips must name a round trip");
    }
    roundTrips.forEach(it -> require("--round-trips", it, 1, MAX_ROUND_TRIP_MILLIS));
    long callers = Placement.ALL.stream().mapToLong(it -> it.callers().size()).sum();
    long clusters = roundTrips.size() * (callers + 2L * LEASES.size() * failovers);
    Progress progress = Progress.of(clusters, "clusters", spec.commandLine().getErr()::println);
    List<String> lines = new ArrayList<>();
    lines.add("Milliseconds at round trips of " + cell(times().stream()) + " ms:");
    lines.addAll(latencyTable(progress));
    if (failovers > 0) {
      lines.addAll(pauseTable(progress));
    }
    PrintWriter out = spec.commandLine().getOut();
    lines.forEach(out::println);
    out.flush();
    return 0;
  }

  private List<String> latencyTable(Progress progress) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add("| placement | called at | write | linearizable read | lease read | local read |");
    lines.add("|---|---|--:|--:|--:|--:|");
    for (Placement placement : Placement.ALL) {
      for (Caller caller : placement.callers()) {
        List<List<Duration>> byRoundTrip = new ArrayList<>();
        for (Duration roundTrip : times()) {
          PlacedCluster cluster = new PlacedCluster(placement, roundTrip, LEASE, 1);
          byRoundTrip.add(cluster.latencies(caller, Duration.ofSeconds(seconds)));
          progress.add(1);
        }
        List<String> cells = new ArrayList<>(List.of(placement.name(), caller.name()));
        for (int i = 0; i < byRoundTrip.get(0).size(); i++) {
          int kind = i;
          cells.add(cell(byRoundTrip.stream().map(it -> it.get(kind))));
        }
        lines.add(row(cells));
      }
    }
    return lines;
  }

  private List<String> pauseTable(Progress progress) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add("| `leaseDuration` | the leader is killed | the leader freezes |");
    lines.add("|---|--:|--:|");
    for (Duration lease : LEASES) {
      List<String> cells = new ArrayList<>();
      cells.add(lease.isZero() ? "none" : millis(lease) + " ms");
      for (boolean freezes : List.of(false, true)) {
        cells.add(cell(times().stream().map(it -> medianPause(it, lease, freezes, progress))));
      }
      lines.add(row(cells));
    }
    return lines;
  }

  private Duration medianPause(
      Duration roundTrip, Duration lease, boolean freezes, Progress progress) {
    List<Duration> pauses = new ArrayList<>();
    for (int seed = 1; seed <= failovers; seed++) {
      PlacedCluster cluster = new PlacedCluster(Placement.THREE_PLACES, roundTrip, lease, seed);
      pauses.add(cluster.pauseAfterLosingTheLeader(freezes));
      progress.add(1);
    }
    return pauses.stream().sorted().toList().get(failovers / 2);
  }

  private List<Duration> times() {
    return roundTrips.stream().map(Duration::ofMillis).toList();
  }

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |";
  }

  private static String cell(Stream<Duration> times) {
    return times.map(ZonesCommand::millis).collect(Collectors.joining(" / "));
  }

  private static String millis(Duration time) {
    return String.format(Locale.ROOT, "%,.0f", time.toNanos() / 1e6);
  }

  private void require(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new ParameterException(
          spec.commandLine(), option + " must be " + least + " to " + most + ", was " + value);
    }
  }
}
