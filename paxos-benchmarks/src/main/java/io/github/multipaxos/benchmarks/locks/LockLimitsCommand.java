package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.report.Spread;
import io.github.multipaxos.benchmarks.report.Table;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures the timers and the sessions of this library's lock service. */
@Command(
    name = "lock-limits",
    sortOptions = false,
    description =
        "Starts three synced servers of this library's lock service. Measures how late timers are on"
            + " the idle cluster, when the lock of a killed holder is free, what many remote"
            + " sessions cost, and how many of them end when the leader is killed.",
    footerHeading = "%nExit codes: 0 success, 1 failure, 2 invalid options.%n")
public final class LockLimitsCommand implements Callable<Integer> {

  @Option(
      names = "--timers",
      defaultValue = "40",
      paramLabel = "COUNT",
      description = "The number of timers; 0 for none. Default: ${DEFAULT-VALUE}.")
  private int timers;

  @Option(
      names = "--holders",
      defaultValue = "3",
      paramLabel = "COUNT",
      description =
          "The number of holders that are killed alone, and again with the leader; 0 for none."
              + " Default: ${DEFAULT-VALUE}.")
  private int holders;

  @Option(
      names = "--ttl",
      defaultValue = "2",
      paramLabel = "TIME",
      description = "The time to live of a holder in seconds. Default: ${DEFAULT-VALUE}.")
  private double ttlSeconds;

  @Option(
      names = "--sessions",
      defaultValue = "10000",
      paramLabel = "COUNT",
      description =
          "The number of sessions, each with a connection; 0 for none. Default: ${DEFAULT-VALUE}.")
  private int sessions;

  @Option(
      names = "--session-ttl",
      defaultValue = "10",
      paramLabel = "TIME",
      description = "The time to live of these sessions in seconds. Default: ${DEFAULT-VALUE}.")
  private double sessionTtlSeconds;

  @Option(
      names = "--warmup",
      defaultValue = "20",
      paramLabel = "TIME",
      description =
          "The seconds between opening the sessions and measuring them. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "10",
      paramLabel = "TIME",
      description = "How long the CPU time of the servers is measured. Default: ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(
      names = "--jvm",
      defaultValue = "-Xms256m -Xmx256m -XX:+UseParallelGC -XX:+ExitOnOutOfMemoryError",
      paramLabel = "OPTIONS",
      description =
          "The JVM options of servers and holders, in one argument. Default: \"${DEFAULT-VALUE}\".")
  private String jvm = "";

  @Mixin private final ClusterOptions options = new ClusterOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<List<String>> rows = new ArrayList<>();

  /** Creates the command with its default options. */
  public LockLimitsCommand() {}

  @Override
  public Integer call() throws Exception {
    options.requireCount("--timers", timers, 0, 10_000);
    options.requireCount("--holders", holders, 0, 100);
    options.requireCount(
        "--sessions", sessions, 0, CoordinationService.SESSION_LIMITS.maxSessions());
    Duration ttl = options.duration("--ttl", ttlSeconds, 1, 60);
    Duration sessionTtl = options.duration("--session-ttl", sessionTtlSeconds, 1, 600);
    Duration warmup = options.duration("--warmup", warmupSeconds, 0, 600);
    Duration duration = options.duration("--seconds", seconds, 0.01, 600);
    rows.add(List.of("measurement", "result"));
    options.say("paxos starting");
    try (LockCluster cluster = options.start(new PaxosLocks(), jvm)) {
      if (timers > 0) {
        addMillis(
            "an idle timer is late by",
            IdleTimers.measure(cluster.clientPorts(), timers, options::say));
      }
      if (holders > 0) {
        addMillis(
            "a killed holder's lock is free after its time to live and",
            killHolders(cluster, ttl, false));
        addMillis("the same if the leader is killed just before", killHolders(cluster, ttl, true));
      }
      if (sessions > 0) {
        try (ManySessions many = new ManySessions()) {
          many.open(cluster.clientPorts(), sessions, sessionTtl, options::say);
          pause(warmup, "warm-up");
          measureCpu(cluster, duration);
          many.requireNoneEnded();
          killLeader(cluster, many, sessionTtl);
        }
      }
    }
    report();
    return 0;
  }

  private List<Double> killHolders(LockCluster cluster, Duration ttl, boolean killsLeader)
      throws Exception {
    List<Double> delays = new ArrayList<>();
    for (int i = 1; i <= holders; i++) {
      double millis = KilledHolder.measure(cluster, ttl, killsLeader);
      delays.add(millis);
      options.say(
          String.format(
              Locale.ROOT,
              "[%d/%d] holder%s killed: %,.1f ms",
              i,
              holders,
              killsLeader ? " and leader" : "",
              millis));
    }
    return delays;
  }

  private void measureCpu(LockCluster cluster, Duration duration)
      throws InterruptedException, FailedRunException {
    LockCluster.Usage before = cluster.usage();
    long startNanos = System.nanoTime();
    pause(duration, "measurement");
    LockCluster.Usage used = cluster.usage().since(before);
    double nanos = (double) (System.nanoTime() - startNanos);
    add(
        String.format(Locale.ROOT, "CPU of all three servers with %,d sessions", sessions),
        String.format(
            Locale.ROOT,
            "%.2f cores; the JIT compilers were at work for %.1f s",
            used.cpuNanos() / nanos,
            used.compilerNanos() / 1e9));
  }

  /** A session that is safe a whole time to live after the kill has been renewed since. */
  private void killLeader(LockCluster cluster, ManySessions many, Duration ttl)
      throws InterruptedException, FailedRunException {
    cluster.kill(cluster.awaitLeader());
    pause(ttl, "waiting after the leader was killed");
    long ended = many.awaitEnded();
    add(
        "sessions that end when the leader is killed",
        String.format(
            Locale.ROOT, "%,d of %,d; %,d were in jeopardy", ended, sessions, many.jeopardized()));
  }

  private void pause(Duration duration, String what) throws InterruptedException {
    Progress progress = Progress.of(duration.toMillis(), "ms of " + what, options::say);
    for (long left = duration.toMillis(); left > 0; left -= 1000) {
      Thread.sleep(Math.min(left, 1000));
      progress.add(1000);
    }
  }

  private void addMillis(String measurement, List<Double> millis) {
    Spread spread = Spread.of(millis);
    add(
        measurement,
        String.format(
            Locale.ROOT,
            "median %,.1f ms, longest %,.1f ms of %d",
            spread.median(),
            spread.max(),
            millis.size()));
  }

  /** Also prints the result at once, so that a later failure does not lose it. */
  private void add(String measurement, String result) {
    rows.add(List.of(measurement, result));
    options.say(measurement + ": " + result);
  }

  private void report() {
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        String.format(
            Locale.ROOT,
            "3 servers with fsync; time to live %s s for holders and %s s for sessions; %s",
            ttlSeconds,
            sessionTtlSeconds,
            ClusterOptions.machine(jvm)));
    out.println();
    Table.aligned(rows, 2).forEach(out::println);
    out.flush();
  }
}
