package io.github.multipaxos.benchmarks.transfer;

import io.github.multipaxos.logging.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures log catch-up and snapshot transfer over a grid of bandwidths and round trips. */
@Command(
    name = "transfer",
    sortOptions = false,
    description =
        "Lets a node fetch a log and a snapshot over lines with a bandwidth and a delay, and"
            + " reports the share of the line, the bytes sent and the longest heartbeat gap.",
    footerHeading = "%nExit codes: 0 success, 1 failure, 2 invalid options.%n")
public final class TransferCommand implements Callable<Integer> {

  private static final long BYTES_PER_MEGABIT = 125_000;

  @Option(
      names = "--megabits",
      defaultValue = "5,100,1000",
      split = ",",
      paramLabel = "MBIT",
      description = "The bandwidths, in Mbit/s. Default: ${DEFAULT-VALUE}.")
  private List<Integer> megabits = List.of();

  @Option(
      names = "--round-trips",
      defaultValue = "1,200",
      split = ",",
      paramLabel = "MILLIS",
      description = "The round trips, in milliseconds. Default: ${DEFAULT-VALUE}.")
  private List<Integer> roundTrips = List.of();

  @Option(
      names = "--seconds",
      defaultValue = "10",
      paramLabel = "SECONDS",
      description =
          "The size of the data, as the time that the line needs for it. Default:"
              + " ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory for the nodes, with space for three times the data. Their files are"
              + " deleted at the end. Default: the directory for temporary files.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(names = "--help", usageHelp = true, description = "Print this help and exit.")
  private boolean helpRequested;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Creates the command with its default options. */
  public TransferCommand() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    megabits.forEach(each -> requireWithin("--megabits", each, 1, 100_000));
    roundTrips.forEach(each -> requireWithin("--round-trips", each, 0, 1000));
    requireWithin("--seconds", seconds, 0.01, 3600);
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    out.println(
        "| data | Mbit/s | round trip | share of the line | sent / data | longest heartbeat gap |"
            + " disconnects |");
    out.println("|---|--:|--:|--:|--:|--:|--:|");
    out.flush();
    Progress progress =
        Progress.of(2L * megabits.size() * roundTrips.size(), "measurements", err::println);
    for (String data : List.of("log", "snapshot")) {
      for (int bandwidth : megabits) {
        for (int millis : roundTrips) {
          progress.beginStep();
          progress.report(data + ", " + bandwidth + " Mbit/s, " + millis + " ms");
          out.println(measure(data, bandwidth, millis));
          out.flush();
        }
      }
    }
    return 0;
  }

  private String measure(String data, int bandwidth, int millis)
      throws IOException, InterruptedException {
    long rate = bandwidth * BYTES_PER_MEGABIT;
    Transfer.Result result =
        new Transfer(
                data.equals("snapshot"), rate, Duration.ofMillis(millis), (long) (rate * seconds))
            .run(directory);
    return String.format(
        Locale.ROOT,
        "| %s | %d | %d ms | %.0f %% | %.2f | %d ms | %d |",
        data,
        bandwidth,
        millis,
        100 * 1e9 * result.dataBytes() / result.nanos() / rate,
        (double) result.carriedBytes() / result.dataBytes(),
        result.heartbeatGapNanos() / 1_000_000,
        result.disconnects());
  }

  private void requireWithin(String option, Number value, Number least, Number most) {
    if (!(value.doubleValue() >= least.doubleValue()
        && value.doubleValue() <= most.doubleValue())) {
      throw new ParameterException(
          spec.commandLine(), option + " must be " + least + " to " + most + ", was " + value);
    }
  }
}
