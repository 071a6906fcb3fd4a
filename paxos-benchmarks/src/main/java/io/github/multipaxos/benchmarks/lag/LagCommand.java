package io.github.multipaxos.benchmarks.lag;

import io.github.multipaxos.benchmarks.paxos.LocalCluster;
import io.github.multipaxos.benchmarks.paxos.LocalCluster.Node;
import io.github.multipaxos.logging.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures the time from the acknowledgement of a command until idle followers apply it. */
@Command(
    name = "lag",
    sortOptions = false,
    description =
        "Proposes single commands about 30 ms apart at the leader of three idle nodes in this"
            + " process, and reports the time from each acknowledgement until the followers apply"
            + " the command. The time is negative if a follower was first.",
    footerHeading = "%nExit codes: 0 success, 1 failure, 2 invalid options.%n")
public final class LagCommand implements Callable<Integer> {

  private static final int PAYLOAD_BYTES = 128;
  private static final int LEAST_PAUSE_MILLIS = 20;
  private static final int MOST_PAUSE_MILLIS = 40;

  @Option(
      names = "--commands",
      defaultValue = "500",
      paramLabel = "COUNT",
      description = "The number of measured commands. Default: ${DEFAULT-VALUE}.")
  private int commands;

  @Option(
      names = "--warmup",
      defaultValue = "15",
      paramLabel = "TIME",
      description = "The duration of the warm-up in seconds. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory for the nodes. Their files are deleted at the end. Default: the directory"
              + " for temporary files.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Creates the command with its default options. */
  public LagCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    require(
        commands >= 1 && commands <= 100_000, "--commands must be 1 to 100000, was " + commands);
    require(
        warmupSeconds >= 0 && warmupSeconds <= 600,
        "--warmup must be 0 to 600 seconds, was " + warmupSeconds);
    PrintWriter err = spec.commandLine().getErr();
    List<Long> lags = new ArrayList<>();
    try (LocalCluster<ApplyClock> cluster = LocalCluster.start(directory, ApplyClock::new)) {
      warmUp(cluster, Progress.of(Math.round(warmupSeconds * 1000), "ms of warm-up", err::println));
      Progress progress = Progress.of(commands, "commands", err::println);
      Random random = new Random(1); // a fixed pause could stay in phase with the nodes' ticks
      for (int i = 0; i < commands; i++) {
        lags.addAll(measure(cluster, random.nextInt(LEAST_PAUSE_MILLIS, MOST_PAUSE_MILLIS + 1)));
        progress.add(1);
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println("| commands | p50 µs | p99 µs | longest µs |");
    out.println("|--:|--:|--:|--:|");
    out.println(row(commands, lags));
    out.flush();
    return 0;
  }

  /** The first half does not wait for the followers, because code is compiled by its calls. */
  private void warmUp(LocalCluster<ApplyClock> cluster, Progress progress)
      throws IOException, InterruptedException {
    Node<ApplyClock> leader = cluster.awaitLeader();
    long start = System.nanoTime();
    long millis = 0;
    while (millis < warmupSeconds * 1000) {
      if (millis < warmupSeconds * 500) {
        leader.paxos().propose(new byte[PAYLOAD_BYTES]).join();
      } else {
        measure(cluster, 0);
      }
      millis = (System.nanoTime() - start) / 1_000_000;
      progress.reached(millis);
    }
  }

  /** Proposes a command and returns the lag of each follower in nanoseconds. */
  private static List<Long> measure(LocalCluster<ApplyClock> cluster, int pauseMillis)
      throws IOException, InterruptedException {
    Node<ApplyClock> leader = cluster.awaitLeader();
    long acknowledgedNanos =
        leader.paxos().propose(new byte[PAYLOAD_BYTES]).thenApply(done -> System.nanoTime()).join();
    Thread.sleep(pauseMillis);
    List<Long> lags = new ArrayList<>();
    for (Node<ApplyClock> follower : cluster.others(leader)) {
      lags.add(follower.machine().awaitNanos(leader.machine().slot()) - acknowledgedNanos);
    }
    return lags;
  }

  /** Returns the row of the table for lags in nanoseconds. */
  static String row(int commands, List<Long> lags) {
    List<Long> sorted = lags.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "| %,d | %,d | %,d | %,d |",
        commands,
        micros(sorted, 50),
        micros(sorted, 99),
        micros(sorted, 100));
  }

  private static long micros(List<Long> sorted, int percentile) {
    return sorted.get((sorted.size() * percentile - 1) / 100) / 1000;
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
