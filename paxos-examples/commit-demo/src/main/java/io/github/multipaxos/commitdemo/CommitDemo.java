package io.github.multipaxos.commitdemo;

import io.github.multipaxos.benchmarks.bank.Bank;
import io.github.multipaxos.benchmarks.bank.DatabaseOptions;
import io.github.multipaxos.benchmarks.bank.Instance;
import io.github.multipaxos.benchmarks.bank.Step;
import io.github.multipaxos.benchmarks.line.Commands;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Kills coordinators after each step of a commit, and shows how long their rows stay locked. */
@Command(
    name = "commit-demo",
    sortOptions = false,
    customSynopsis = "mvn -Pcommit-demo [-Ddemo.args=\"OPTIONS\"]",
    description =
        "Runs transfers between two databases, kills the coordinator after each step of a commit,"
            + " and shows how long rows stay locked with plain two-phase commit and with"
            + " paxos-commit. Checks the sum of all accounts.",
    footerHeading = "%nExit codes: 0 success, 1 the demo failed, 2 invalid options.%n")
public final class CommitDemo implements Callable<Integer> {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration TRAFFIC = Duration.ofMillis(300);
  private static final int CLIENTS = 2;
  private static final int MOST_SECONDS = 60;
  private static final String TABLE_ROW = "  %-20s %-26s %s";

  @Mixin private final DatabaseOptions databases = new DatabaseOptions();

  @Option(
      names = "--restart-after",
      defaultValue = "10",
      paramLabel = "SECONDS",
      description = "When the plain coordinator is restarted. Default: ${DEFAULT-VALUE}.")
  private int restartSeconds;

  @Option(
      names = "--ttl",
      defaultValue = "3",
      paramLabel = "SECONDS",
      description = "The time to live of a coordinator's session. Default: ${DEFAULT-VALUE}.")
  private int ttlSeconds;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Where the servers keep their files. Default: that for temporary files.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** What became of a transfer whose coordinator was killed. */
  private record Ending(double lockedSeconds, boolean hasCommitted) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT, "%.1f s, %s", lockedSeconds, hasCommitted ? "committed" : "rolled back");
    }
  }

  private CommitDemo() {}

  /** Runs the demo. */
  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return Commands.parserOf(new CommitDemo());
  }

  @Override
  public Integer call() throws Exception {
    databases.check(spec.commandLine());
    requireSeconds("--restart-after", restartSeconds, 0);
    requireSeconds("--ttl", ttlSeconds, 1);
    Duration ttl = Duration.ofSeconds(ttlSeconds);
    List<String> table = new ArrayList<>();
    try (Bank bank = Bank.open(databases, 2 * CLIENTS, directory, Bank.SMALL_JVMS, this::say)) {
      say("starting the coordinators, each in a process of its own");
      Instance plain = bank.startPlain(false);
      Instance ours = bank.startRemote(ttl, TIMEOUT);
      long transfers = 0;
      for (Step step : Step.values()) {
        say("");
        say("[" + (table.size() + 1) + "/" + Step.values().length + "] after " + step.text());
        Instance survivor = bank.startRemote(ttl, TIMEOUT);
        transfers += runTraffic(plain) + runTraffic(ours);
        table.add(killAfter(step, bank, plain, ours));
        ours = survivor;
      }
      report(table, transfers, bank.checkSum());
    }
    return 0;
  }

  private long runTraffic(Instance instance) throws InterruptedException, FailedRunException {
    Instance.Load load = instance.load(CLIENTS, TRAFFIC);
    if (!load.failure().isEmpty()) {
      say("  an ordinary transfer failed: " + load.failure());
    }
    return load.transfers();
  }

  private void requireSeconds(String option, int seconds, int least) {
    if (seconds < least || seconds > MOST_SECONDS) {
      throw new ParameterException(
          spec.commandLine(),
          option + " must be " + least + " to " + MOST_SECONDS + " seconds, was " + seconds);
    }
  }

  /** Kills both coordinators at a step, and returns the row of the table. */
  private String killAfter(Step step, Bank bank, Instance plain, Instance ours) throws Exception {
    int plainAccount = bank.pause(plain, step);
    int ourAccount = bank.pause(ours, step);
    long killedNanos = System.nanoTime();
    plain.process().kill();
    ours.process().kill();
    say("  kill -9 of both coordinators, each in the middle of a transfer");
    var restart =
        new FutureTask<Boolean>(
            () -> {
              Thread.sleep(restartSeconds * 1000L);
              boolean wasLocked = bank.isLocked(plainAccount);
              say("  plain: " + (wasLocked ? "still locked; " : "") + "restarting its coordinator");
              plain.process().start();
              return wasLocked;
            });
    Thread restarter = new Thread(restart, "restart");
    restarter.setDaemon(true);
    restarter.start();
    Map<Integer, String> names = Map.of(plainAccount, "plain", ourAccount, "paxos-commit");
    Map<Integer, Ending> endings = new HashMap<>();
    Bank.await(
        "the rows are free",
        () -> {
          for (int account : List.of(plainAccount, ourAccount)) {
            if (!endings.containsKey(account) && !bank.isLocked(account)) {
              double seconds = (System.nanoTime() - killedNanos) / 1e9;
              endings.put(account, new Ending(seconds, bank.hasCommitted(account)));
              say("  " + names.get(account) + ": the rows are free after " + endings.get(account));
            }
          }
          return endings.size() == 2;
        });
    restart.get();
    if (endings.values().stream().anyMatch(it -> it.hasCommitted() != step.isDecided())) {
      throw new FailedRunException(
          "a transfer that was cut after " + step.text() + " ended wrongly");
    }
    return String.format(
        TABLE_ROW, step.text(), endings.get(plainAccount), endings.get(ourAccount));
  }

  private void report(List<String> table, long transfers, long sum) {
    say("");
    say("How long the rows stayed locked:");
    say("");
    say(String.format(TABLE_ROW, "killed after", "plain two-phase commit", "paxos-commit"));
    table.forEach(this::say);
    say("");
    say(
        "Plain two-phase commit waits until its coordinator is back with its log. The demo chose to");
    say(
        "restart it after "
            + restartSeconds
            + " s; a quicker restart frees the rows sooner, and a lost disk never does.");
    say(
        "With paxos-commit no killed process came back: another instance finished the transfer once");
    say(
        "the dead one's session had expired, here after "
            + ttlSeconds
            + " s ("
            + ClientOptions.defaults().ttl().toSeconds()
            + " s by default).");
    say("");
    say(
        String.format(
            Locale.ROOT,
            "The sum of all accounts is still %,d, after these and %,d other transfers.",
            sum,
            transfers));
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
