package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.replicate.Baseline;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares a service on this library with the same service on PostgreSQL. */
@Command(
    name = "service",
    sortOptions = false,
    description =
        "Measures a bank of 100,000 accounts with record rows and an index: a transfer, a transfer"
            + " with an idempotency key, and a point read. The caller is in the leader's process"
            + " (embedded), or has a remote client. The same bank runs on a primary and two"
            + " standbys of PostgreSQL, if that is installed. All take turns, and the sums of all"
            + " copies are checked at the end. As root, PostgreSQL runs as the user nobody, who"
            + " must be able to enter --directory. JIT is the share of the machine's CPU time that"
            + " the compilers took; if it is high, use a longer --warmup, or add"
            + " -XX:FreqInlineSize=60 -XX:InlineSmallCode=700 to --jvm.",
    footerHeading = "%nExit codes: 0 success, 1 a failure or a wrong sum, 2 invalid options.%n")
public final class ServiceCommand implements Callable<Integer> {

  /** Only the driver of PostgreSQL needs compilers, and its code is small. */
  private static final double POSTGRES_WARMUP_SECONDS = 20;

  @Option(
      names = "--window",
      split = ",",
      defaultValue = "16,256",
      paramLabel = "COUNT",
      description = "The numbers of requests in flight, W. Default: ${DEFAULT-VALUE}.")
  private List<Integer> windows = List.of();

  @Option(
      names = "--connections",
      split = ",",
      defaultValue = "8,16,32,64,128,256",
      paramLabel = "COUNT",
      description =
          "The numbers of connections with which PostgreSQL is measured in each turn. Its best is"
              + " the one with the highest median. Default: ${DEFAULT-VALUE}.")
  private List<Integer> connections = List.of();

  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "A built checkout of another version of the library, or a directory with its jars. The"
              + " same bank runs on those jars, and takes turns as baseline.")
  private @Nullable Path baseline;

  @Option(
      names = "--http",
      description =
          "Compare the remote client with W connections to the status port of the leader, and"
              + " leave out PostgreSQL and the embedded caller. W may be at most 200.")
  private boolean isHttp;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "The seconds of warm-up for each build; at most 20 for PostgreSQL. Default:"
              + " ${DEFAULT-VALUE}.")
  private double warmupSeconds = 100;

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      description =
          "The seconds for which a load runs before each measurement. With a key, this library"
              + " runs at least until it removes keys. Default: ${DEFAULT-VALUE}.")
  private double settleSeconds = 0.3;

  @Option(
      names = "--seconds",
      paramLabel = "TIME",
      description = "The duration of each measurement in seconds. Default: ${DEFAULT-VALUE}.")
  private double seconds = 2;

  @Option(
      names = "--repeat",
      paramLabel = "COUNT",
      description = "The number of turns. Default: ${DEFAULT-VALUE}.")
  private int repeats = 5;

  @Mixin
  private final ProcessOptions options = new ProcessOptions("-Xms1g -Xmx1g -XX:+UseParallelGC");

  @Spec private CommandSpec spec = CommandSpec.create();

  private final Supplier<Optional<Path>> postgresPrograms;

  /** Creates the command, which looks for the installed PostgreSQL. */
  public ServiceCommand() {
    this(PostgresProcess::programs);
  }

  ServiceCommand(Supplier<Optional<Path>> postgresPrograms) {
    this.postgresPrograms = postgresPrograms;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, FailedRunException, SQLException {
    checkOptions();
    Optional<Baseline> other = baseline();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    Optional<Path> programs = isHttp ? Optional.empty() : postgresPrograms.get();
    if (programs.isEmpty() && !isHttp) {
      out.println(
          "PostgreSQL is not measured, because its initdb is neither in the PATH nor under"
              + " /usr/lib/postgresql. Install it to compare with it.");
      out.flush();
    }
    try (Site site = Site.in(options.directory())) {
      List<Side> sides = new ArrayList<>();
      if (programs.isPresent()) {
        err.println(PostgresSide.NAME + " starting");
        sides.add(new PostgresSide(site, options, programs.get(), connections));
      }
      err.println(PaxosSide.NAME + " starting");
      PaxosSide own = new PaxosSide(site, options.jvm(), windows, Optional.empty());
      sides.add(own);
      if (isHttp) {
        own.addHttp(site, options.jvm());
      }
      if (other.isPresent()) {
        err.println(PaxosSide.BASELINE + " starting");
        sides.add(new PaxosSide(site, options.jvm(), windows, other));
      }
      measure(sides, err).forEach(out::println);
      out.flush();
    }
    return 0;
  }

  private void checkOptions() {
    windows.forEach(it -> options.requireRange("--window", it, 1, isHttp ? 200 : 4096));
    connections.forEach(it -> options.requireRange("--connections", it, 1, 1000));
    options.require(!windows.isEmpty(), "--window needs a number");
    options.require(!connections.isEmpty(), "--connections needs a number");
    options.requireRange("--warmup", warmupSeconds, 0, 600);
    options.requireRange("--settle", settleSeconds, 0, 600);
    options.require(
        seconds > 0 && seconds <= 3600,
        "--seconds must be more than 0 and at most 3600, was " + seconds);
    options.requireRange("--repeat", repeats, 1, 1000);
    windows = windows.stream().distinct().toList();
    connections = connections.stream().distinct().toList();
  }

  private Optional<Baseline> baseline() {
    try {
      return Optional.ofNullable(baseline).map(it -> new Baseline(it, Baseline.TABLES));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private List<String> measure(List<Side> sides, PrintWriter err)
      throws InterruptedException, FailedRunException {
    Turns turns = new Turns(sides, err::println);
    for (Side side : sides) {
      turns.warmUp(
          side,
          side instanceof PostgresSide
              ? Math.min(warmupSeconds, POSTGRES_WARMUP_SECONDS)
              : warmupSeconds);
    }
    ServiceReport report = new ServiceReport(turns.measure(repeats, settleSeconds, seconds));
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "Medians of %d turns of %s s after %s s of warm-up; %d processors, java %d, %s",
            repeats,
            seconds,
            warmupSeconds,
            Runtime.getRuntime().availableProcessors(),
            Runtime.version().feature(),
            options.jvm().isEmpty() ? "default JVM options" : String.join(" ", options.jvm())));
    sides.forEach(side -> lines.add(side.name() + ": " + side.settings()));
    for (List<String> table : List.of(report.rates(), report.ratios())) {
      if (!table.isEmpty()) {
        lines.add("");
        lines.addAll(table);
      }
    }
    lines.add("");
    for (Side side : sides) {
      lines.add(Turns.checkSums(side));
    }
    return lines;
  }
}
