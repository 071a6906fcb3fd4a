package io.github.multipaxos.benchmarks.commit;

import io.github.multipaxos.benchmarks.bank.Bank;
import io.github.multipaxos.benchmarks.bank.DatabaseOptions;
import io.github.multipaxos.benchmarks.bank.Instance;
import io.github.multipaxos.benchmarks.bank.Jvm;
import io.github.multipaxos.benchmarks.bank.Step;
import io.github.multipaxos.benchmarks.locks.ClusterOptions;
import io.github.multipaxos.benchmarks.report.Spread;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Compares paxos-commit with plain two-phase commit. */
@Command(
    name = "commit",
    sortOptions = false,
    description =
        "Runs transfers between two databases with plain two-phase commit and with paxos-commit on"
            + " three synced members, at 1 and 16 clients. The coordinators take turns. Also"
            + " measures how long rows stay locked after a coordinator is killed, and checks the sum.",
    footerHeading = "%nExit codes: 0 success, 1 a run failed, 2 invalid options.%n")
public final class CommitCommand implements Callable<Integer> {

  private static final List<Integer> CLIENTS = List.of(1, Bank.MOST_CLIENTS);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration LOAD_TTL = ClientOptions.defaults().ttl();
  private static final int WARMUP_ROUNDS = 4;

  @Mixin private final DatabaseOptions databases = new DatabaseOptions();

  @Option(
      names = "--warmup",
      defaultValue = "16",
      paramLabel = "TIME",
      description = "The warm-up of each coordinator in seconds. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "2",
      paramLabel = "TIME",
      description = "The duration of each measurement. Default: ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(
      names = "--repeat",
      defaultValue = "5",
      paramLabel = "COUNT",
      description = "The number of measurements of each cell. Default: ${DEFAULT-VALUE}.")
  private int repeats;

  @Option(
      names = "--kills",
      defaultValue = "3",
      paramLabel = "COUNT",
      description = "The number of coordinators to kill. Default: ${DEFAULT-VALUE}.")
  private int kills;

  @Option(
      names = "--ttl",
      defaultValue = "3",
      paramLabel = "TIME",
      description = "The time to live of their sessions in seconds. Default: ${DEFAULT-VALUE}.")
  private double ttlSeconds;

  @Option(
      names = "--jvm",
      defaultValue = "-Xms512m -Xmx512m",
      paramLabel = "OPTIONS",
      description = "The options of all JVMs, in one argument. Default: \"${DEFAULT-VALUE}\".")
  private String jvm = "";

  @Mixin private final ClusterOptions options = new ClusterOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  /** A coordinator, and its rates in the order of the repeats, by the number of clients. */
  private record Row(String name, Instance instance, Map<Integer, List<Double>> rates) {
    Row(String name, Instance instance) {
      this(name, instance, new HashMap<>());
    }

    double measure(int clients, Duration duration) throws InterruptedException, FailedRunException {
      Instance.Load load = instance.load(clients, duration);
      if (!load.failure().isEmpty()) {
        throw new FailedRunException(name + ": a transfer failed: " + load.failure());
      }
      return load.rate();
    }

    List<Double> at(int clients) {
      return rates.computeIfAbsent(clients, key -> new ArrayList<>());
    }
  }

  /** Creates the command with its default options. */
  public CommitCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException, FailedRunException, SQLException {
    databases.check(spec.commandLine());
    Duration warmup = options.duration("--warmup", warmupSeconds, 0, 240);
    Duration duration = options.duration("--seconds", seconds, 0.01, 60);
    Duration ttl = options.duration("--ttl", ttlSeconds, 1, 60);
    options.requireCount("--repeat", repeats, 1, 100);
    options.requireCount("--kills", kills, 0, 20);
    try (Bank bank =
        Bank.open(
            databases,
            2 * Bank.MOST_CLIENTS,
            options.directory(),
            ClusterOptions.words(jvm),
            options::say)) {
      List<Double> lockedSeconds = killCoordinators(bank, ttl);
      List<Row> rows = startCoordinators(bank);
      Jvm leader = bank.leader();
      warmUp(rows, warmup);
      measure(rows, duration);
      if (!bank.leader().equals(leader)) {
        options.say("warning: the leader has changed, so the embedded rows are mislabelled");
      }
      bank.checkSum();
      report(bank.products(), rows, lockedSeconds);
    }
    return 0;
  }

  /** Each victim is the oldest instance and so the elected resolver, which is the worst case. */
  private List<Double> killCoordinators(Bank bank, Duration ttl)
      throws IOException, InterruptedException, FailedRunException, SQLException {
    List<Double> lockedSeconds = new ArrayList<>();
    if (kills == 0) {
      return lockedSeconds;
    }
    Instance victim = bank.startRemote(ttl, TIMEOUT);
    for (int kill = 1; kill <= kills; kill++) {
      options.say("killing coordinator " + kill + " of " + kills);
      Instance survivor = bank.startRemote(ttl, TIMEOUT);
      List<Integer> accounts = new ArrayList<>();
      for (Step step : Step.values()) {
        accounts.add(bank.pause(victim, step));
      }
      long startNanos = System.nanoTime();
      victim.process().kill();
      for (int account : accounts) {
        Bank.await("account " + account + " is free", () -> !bank.isLocked(account));
      }
      lockedSeconds.add((System.nanoTime() - startNanos) / 1e9);
      victim = survivor;
    }
    victim.process().kill();
    return lockedSeconds;
  }

  private static List<Row> startCoordinators(Bank bank)
      throws IOException, InterruptedException, FailedRunException, SQLException {
    Jvm leader = bank.leader();
    Jvm follower = bank.members().get(leader.equals(bank.members().get(0)) ? 1 : 0);
    return List.of(
        new Row("plain, sequential", bank.startPlain(false)),
        new Row("plain, parallel", bank.startPlain(true)),
        new Row("embedded in the leader", bank.embedIn(leader, LOAD_TTL, TIMEOUT)),
        new Row("embedded in a follower", bank.embedIn(follower, LOAD_TTL, TIMEOUT)),
        new Row("remote client", bank.startRemote(LOAD_TTL, TIMEOUT)));
  }

  private void warmUp(List<Row> rows, Duration warmup)
      throws InterruptedException, FailedRunException {
    Duration share = warmup.dividedBy(WARMUP_ROUNDS * 4L);
    for (int round = 1; round <= WARMUP_ROUNDS; round++) {
      for (Row row : rows) {
        row.measure(1, share);
        double rate = row.measure(Bank.MOST_CLIENTS, share.multipliedBy(3));
        options.say(
            format("warm-up %d of %d, %s: %,.0f a second", round, WARMUP_ROUNDS, row.name(), rate));
      }
    }
  }

  /** The order rotates, so that no coordinator always follows the same one. */
  private void measure(List<Row> rows, Duration duration)
      throws InterruptedException, FailedRunException {
    Progress progress =
        Progress.of((long) repeats * CLIENTS.size() * rows.size(), "measurements", options::say);
    List<Row> order = new ArrayList<>(rows);
    for (int repeat = 0; repeat < repeats; repeat++) {
      for (int clients : CLIENTS) {
        for (Row row : order) {
          progress.beginStep();
          double rate = row.measure(clients, duration);
          row.at(clients).add(rate);
          progress.report(format("%s, %s: %,.0f a second", row.name(), clients(clients), rate));
        }
      }
      Collections.rotate(order, 1);
    }
  }

  private void report(String products, List<Row> rows, List<Double> lockedSeconds) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        format(
            "%s; 3 members with fsync; median (min..max) of %d repeats of %s s after %s s of warm-up; %s%n",
            products, repeats, seconds, warmupSeconds, ClusterOptions.machine(jvm)));
    out.print(format("| %-22s |", "coordinator"));
    for (int clients : CLIENTS) {
      out.print(format(" %23s | %18s |", "transfers/s, " + clients(clients), "to faster plain"));
    }
    out.println(format("%n|---|%s", "--:|".repeat(2 * CLIENTS.size())));
    for (Row row : rows) {
      out.print(format("| %-22s |", row.name()));
      for (int clients : CLIENTS) {
        List<Double> rates = row.at(clients);
        List<Double> plain = fasterPlain(rows, clients);
        List<Double> ratios =
            IntStream.range(0, repeats).mapToObj(i -> rates.get(i) / plain.get(i)).toList();
        out.print(format(" %23s | %18s |", spread("%,.0f", rates), spread("%.2f", ratios)));
      }
      out.println();
    }
    if (!lockedSeconds.isEmpty()) {
      out.println(
          format(
              "%nAll rows are free %s s after the kill of a coordinator with a time to live of %s s; %d killed.",
              spread("%.2f", lockedSeconds), ttlSeconds, kills));
    }
    out.flush();
  }

  /** The first two rows are the plain ones. */
  private static List<Double> fasterPlain(List<Row> rows, int clients) {
    return Collections.max(
        List.of(rows.get(0).at(clients), rows.get(1).at(clients)),
        Comparator.comparingDouble(rates -> Spread.of(rates).median()));
  }

  private static String clients(int count) {
    return count + (count == 1 ? " client" : " clients");
  }

  private static String spread(String figure, List<Double> values) {
    Spread spread = Spread.of(values);
    return format("# (#..#)".replace("#", figure), spread.median(), spread.min(), spread.max());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not among the dependencies
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
