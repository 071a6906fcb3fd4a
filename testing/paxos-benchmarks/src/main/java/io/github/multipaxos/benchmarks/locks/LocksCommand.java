package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares the locks and watches of several lock services. */
@Command(
    name = "locks",
    sortOptions = false,
    description =
        "Starts three synced servers and a process of clients for each lock service, warms them up,"
            + " and measures lock cycles, hand-overs and the time from a write to a watcher. The"
            + " services take turns. Every cycle checks mutual exclusion.",
    footerHeading = "%nExit codes: 0 success, 1 a service failed, 2 invalid options.%n")
public final class LocksCommand implements Callable<Integer> {

  private static final double MOST_COMPILER_SHARE = 0.05;

  /** A process must answer within 90 s, and a step of the warm-up is a tenth of it. */
  private static final int MOST_SECONDS = 60;

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "NAME",
      description =
          "paxos, and with -Ppeers also zookeeper and etcd, which must be in the PATH. Default: all"
              + " that are available.")
  private List<String> systems = List.of();

  @Option(
      names = "--warmup",
      defaultValue = "45",
      paramLabel = "TIME",
      description = "The warm-up of each service in seconds. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "2",
      paramLabel = "TIME",
      description = "The duration of each measurement. Default: ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(
      names = "--repeat",
      defaultValue = "3",
      paramLabel = "COUNT",
      description = "The number of measurements of each cell. Default: ${DEFAULT-VALUE}.")
  private int repeats;

  @Option(
      names = "--clients",
      paramLabel = "WHERE",
      description =
          "The servers of the clients: leader, follower, or spread over all with the first at the"
              + " leader. The watcher is always at another follower. Default: ${DEFAULT-VALUE}.")
  private Placement placement = Placement.SPREAD;

  @Option(
      names = "--jvm",
      defaultValue = "-Xms512m -Xmx512m",
      paramLabel = "OPTIONS",
      description =
          "The JVM options of servers and clients, in one argument. Default: \"${DEFAULT-VALUE}\".")
  private String jvm = "";

  @Mixin private final ClusterOptions options = new ClusterOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<LockCluster> clusters = new ArrayList<>();
  private final List<MeasuredService> running = new ArrayList<>();

  /** Creates the command with its default options. */
  public LocksCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Duration warmup = options.duration("--warmup", warmupSeconds, 0, 10 * MOST_SECONDS);
    Duration duration = options.duration("--seconds", seconds, 0.01, MOST_SECONDS);
    options.requireCount("--repeat", repeats, 1, 100);
    List<LockService> services = services();
    LockTable table = new LockTable(new PaxosLocks().variants());
    try {
      for (LockService service : services) {
        start(service, warmup);
      }
      measure(duration, table);
    } finally {
      clusters.forEach(LockCluster::close);
    }
    report(services, table);
    return running.size() == services.size() ? 0 : 1;
  }

  private List<LockService> services() {
    List<LockService> asked;
    try {
      asked =
          systems.isEmpty()
              ? LockServices.all()
              : systems.stream().distinct().map(LockServices::named).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
    List<LockService> available = new ArrayList<>();
    for (LockService service : asked) {
      Optional<String> missing = service.missing();
      if (missing.isPresent()) {
        String message = service.name() + " cannot be measured: " + missing.get();
        options.require(systems.isEmpty(), message);
        options.say(message);
      } else {
        available.add(service);
      }
    }
    return available;
  }

  private void start(LockService service, Duration warmup)
      throws IOException, InterruptedException {
    options.say(service.name() + " starting");
    try {
      LockCluster cluster = options.start(service, jvm);
      clusters.add(cluster);
      MeasuredService measured = new MeasuredService(service, cluster, placement);
      if (!warmup.isZero()) {
        measured.warmUp(warmup, options::say);
      }
      running.add(measured);
    } catch (FailedRunException e) {
      options.say(service.name() + " is left out: " + e.getMessage());
    }
  }

  /** The services take turns in each cell, so that a drift of the machine affects them alike. */
  private void measure(Duration duration, LockTable table) throws InterruptedException {
    long steps =
        Stream.of(Cell.values())
            .flatMap(cell -> running.stream().flatMap(service -> service.rows(cell).stream()))
            .count();
    Progress progress = Progress.of(steps * repeats, "measurements", options::say);
    for (int repeat = 0; repeat < repeats; repeat++) {
      for (Cell cell : Cell.values()) {
        for (MeasuredService service : List.copyOf(running)) {
          try {
            for (String row : service.rows(cell)) {
              progress.beginStep();
              table.add(row, cell, service.measure(row, cell, duration, progress::report));
            }
          } catch (FailedRunException e) {
            running.remove(service);
            options.say(service.name() + " is left out from here on: " + e.getMessage());
          }
        }
      }
    }
  }

  private void report(List<LockService> services, LockTable table) {
    for (MeasuredService service : running) {
      if (service.compilerShare() > MOST_COMPILER_SHARE) {
        options.say(
            String.format(
                Locale.ROOT,
                "warning: the JIT compilers took %.0f %% of the CPU time of %s; use a longer --warmup",
                100 * service.compilerShare(),
                service.name()));
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        Locale.ROOT,
        "3 servers with fsync, clients: %s; median (min..max) of %d repeats of %s s after %s s of warm-up; %s%n",
        placement,
        repeats,
        seconds,
        warmupSeconds,
        ClusterOptions.machine(jvm));
    services.forEach(service -> out.println(service.name() + ": " + service.settings()));
    out.println();
    table.lines().forEach(out::println);
    out.flush();
  }
}
