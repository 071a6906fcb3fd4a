package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.line.ProcessOptions;
import io.github.multipaxos.benchmarks.replicate.Baseline;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
            + " with an idempotency key, a point read, and one with a lease. The caller is in the"
            + " leader's process"
            + " (embedded), or has a remote client. The same bank runs on a primary and two"
            + " standbys of PostgreSQL, if that is installed. All take turns, and the sums of all"
            + " copies are checked at the end. As root, PostgreSQL runs as the user nobody, who"
            + " must be able to enter --directory. CPU is the time of all processes of a side, with its"
            + " callers. JIT is the share of the machine's CPU time that the compilers took. A ratio"
            + " is that of two median rates, with the range of single turns.",
    footerHeading = "%nExit codes: 0 success, 1 a failure or a wrong sum, 2 invalid options.%n")
public final class ServiceCommand implements Callable<Integer> {

  /** Only the driver of PostgreSQL needs compilers, and its code is small. */
  private static final double POSTGRES_WARMUP_SECONDS = 40;

  private static final double SEARCH_SECONDS = 3;

  @Option(
      names = "--requests",
      split = ",",
      paramLabel = "NAME",
      description =
          "Of transfer, keyed, read and lease. With lease, the members have leases, which no other"
              + " request uses. Default: all; with --http all but lease.")
  private List<String> requests = List.of();

  @Option(names = "--remote-only", description = "Leave out the embedded caller.")
  private boolean isRemoteOnly;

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
      defaultValue = "8,16,32,64,128,256,512,1024",
      paramLabel = "COUNT",
      description =
          "The numbers of connections that PostgreSQL tries before the turns, until its rate has"
              + " twice been below its best. It tries them with JDBC and with pgbench. The turns"
              + " measure the faster driver with its best number, and with the smallest W."
              + " Default: ${DEFAULT-VALUE}.")
  private List<Integer> connections = List.of();

  @Option(
      names = "--segments",
      paramLabel = "COUNT",
      description =
          "How many log segments of 16 MiB each server of PostgreSQL gets to reuse, up to 128. Default:"
              + " ${DEFAULT-VALUE}.")
  private int segments = 64;

  @Option(
      names = "--retention",
      paramLabel = "DURATION",
      description =
          "How long this library keeps a key, such as 1h. PostgreSQL keeps all. If that is longer"
              + " than the run, raise the heap with --jvm. Default: 200ms.")
  private @Nullable String retention;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description =
          "The benchmarks.jar of another version of the library. Its bank takes turns as"
              + " baseline.")
  private @Nullable Path baseline;

  @Option(
      names = "--baseline-only",
      split = ",",
      paramLabel = "REQUEST:W",
      description =
          "Measure the baseline only with these loads, such as keyed:256,read:16. It still warms up"
              + " with all. Default: all.")
  private List<String> baselineLoads = List.of();

  @Option(
      names = "--http",
      description =
          "Compare the remote client with W connections to the port for calls of the leader, and"
              + " leave out PostgreSQL and the embedded caller. W may be at most 200.")
  private boolean isHttp;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "The most seconds of warm-up for each build, and at most 40 for PostgreSQL. On Linux, it"
              + " ends as soon as the compilers are idle. Default: ${DEFAULT-VALUE}.")
  private double warmupSeconds = 300;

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
  private double seconds = 10;

  @Option(
      names = "--repeat",
      paramLabel = "COUNT",
      description = "The number of turns. Default: ${DEFAULT-VALUE}.")
  private int repeats = 3;

  @Mixin private final ProcessOptions options = new ProcessOptions("-Xms1g -Xmx1g");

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
        sides.add(
            new PostgresSide(
                site, options, programs.get(), sqlLoads(), Collections.max(connections), segments));
      }
      err.println(PaxosSide.NAME + " starting");
      PaxosSide own =
          new PaxosSide(site, options.jvm(), loads(), retention(), it -> true, Optional.empty());
      sides.add(own);
      if (isHttp) {
        own.addHttp(site, options.jvm());
      }
      if (other.isPresent()) {
        err.println(PaxosSide.BASELINE + " starting");
        sides.add(
            new PaxosSide(
                site,
                options.jvm(),
                loads(),
                retention(),
                it -> baselineLoads.isEmpty() || baselineLoads.contains(word(it)),
                other));
      }
      measure(sides, err).forEach(out::println);
      out.flush();
    }
    return 0;
  }

  private void checkOptions() {
    windows.forEach(it -> options.requireRange("--window", it, 1, isHttp ? 200 : 4096));
    connections.forEach(it -> options.requireRange("--connections", it, 1, 2048));
    options.require(!windows.isEmpty(), "--window needs a number");
    options.require(!connections.isEmpty(), "--connections needs a number");
    options.requireRange("--warmup", warmupSeconds, 0, 600);
    options.requireRange("--settle", settleSeconds, 0, 600);
    options.require(
        seconds > 0 && seconds <= 3600,
        "--seconds must be more than 0 and at most 3600, was " + seconds);
    options.requireRange("--segments", segments, 0, 128);
    options.require(
        retention().equals(BankProcess.RETENTION) || (baseline == null && !isHttp),
        "--baseline and --http always have the default of --retention; leave that out");
    options.requireRange("--repeat", repeats, 1, 1000);
    windows = windows.stream().distinct().toList();
    connections = connections.stream().distinct().toList();
    List<String> known = offered().map(Operation::word).toList();
    options.require(
        known.containsAll(requests), "--requests must be among " + known + ", was " + requests);
    options.require(
        baselineLoads.isEmpty() || baseline != null, "--baseline-only needs --baseline");
    List<String> loads = loads().stream().map(ServiceCommand::word).distinct().toList();
    options.require(
        loads.containsAll(baselineLoads),
        "--baseline-only must be among " + loads + ", was " + baselineLoads);
  }

  private Duration retention() {
    Duration given;
    try {
      given = retention == null ? BankProcess.RETENTION : Values.duration(retention);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--retention: " + e.getMessage(), e);
    }
    options.require(
        given.toMillis() >= 1 && given.compareTo(Duration.ofDays(30)) <= 0,
        "--retention must be 1ms to 30d, was " + retention);
    return given;
  }

  private Stream<Operation> offered() {
    return Stream.of(Operation.values()).filter(it -> !isHttp || it != Operation.LEASE_READ);
  }

  private List<Operation> operations() {
    return offered().filter(it -> requests.isEmpty() || requests.contains(it.word())).toList();
  }

  private List<Operation> sqlOperations() {
    return operations().stream().map(Operation::inSql).distinct().toList();
  }

  private static String word(Cell cell) {
    return cell.operation().word() + ":" + cell.window();
  }

  private List<Cell> loads() {
    List<Cell> loads = new ArrayList<>();
    for (Operation operation : operations()) {
      for (int window : windows) {
        if (!isHttp && !isRemoteOnly) {
          loads.add(new Cell(operation, PaxosSide.NAME, true, window));
        }
        loads.add(new Cell(operation, PaxosSide.NAME, false, window));
      }
    }
    return loads;
  }

  private List<Cell> sqlLoads() {
    int fewest = Math.min(Collections.min(windows), Collections.max(connections));
    return sqlOperations().stream().map(it -> sqlLoad(it, fewest)).toList();
  }

  private static Cell sqlLoad(Operation operation, int connections) {
    return new Cell(operation, PostgresSide.NAME, false, connections);
  }

  /**
   * Gives the turns the best driver and number of connections for each request. Returns its
   * findings.
   */
  private List<String> search(PostgresSide postgres, Turns turns, PrintWriter err)
      throws InterruptedException, FailedRunException {
    List<String> lines = new ArrayList<>();
    for (Operation operation : sqlOperations()) {
      Map<String, ConnectionSearch> byDriver = new LinkedHashMap<>();
      for (String driver : postgres.drivers()) {
        postgres.use(driver, operation);
        ConnectionSearch search = search(postgres, operation, turns);
        byDriver.put(driver, search);
        err.println(driver + ", " + operation.title() + ", by connections: " + search.text());
      }
      String best =
          Collections.max(
                  byDriver.entrySet(), Comparator.comparingDouble(it -> it.getValue().rate()))
              .getKey();
      postgres.use(best, operation);
      byDriver.forEach(
          (driver, search) -> {
            if (driver.equals(best)) {
              postgres.add(sqlLoad(operation, search.best()));
            }
            lines.add(
                "%s with %s%s, %s, by connections: %s"
                    .formatted(
                        PostgresSide.NAME,
                        driver,
                        driver.equals(best) ? " (takes the turns)" : "",
                        operation.title(),
                        search.text()));
          });
    }
    return lines;
  }

  private ConnectionSearch search(PostgresSide postgres, Operation operation, Turns turns)
      throws InterruptedException, FailedRunException {
    return ConnectionSearch.of(
        connections,
        it -> {
          Cell cell = sqlLoad(operation, it);
          // A new connection must first fill its caches.
          double rate =
              turns
                  .run(postgres, cell, 3 * settleSeconds, Math.min(seconds, SEARCH_SECONDS))
                  .rate();
          postgres.awaitRest(operation);
          return rate;
        });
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
    List<String> preparation = new ArrayList<>();
    for (Side side : sides) {
      double limit =
          side instanceof PostgresSide
              ? Math.min(warmupSeconds, POSTGRES_WARMUP_SECONDS)
              : warmupSeconds;
      preparation.add(side.name() + ": " + turns.warmUp(side, limit).text());
      if (side instanceof PostgresSide postgres) {
        preparation.addAll(search(postgres, turns, err));
      }
    }
    ServiceReport report = new ServiceReport(turns.measure(repeats, settleSeconds, seconds));
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "Medians of %d turns of %s s; %d processors, java %d, %s",
            repeats,
            seconds,
            Runtime.getRuntime().availableProcessors(),
            Runtime.version().feature(),
            options.jvm().isEmpty() ? "default JVM options" : String.join(" ", options.jvm())));
    sides.forEach(side -> lines.add(side.name() + ": " + side.settings()));
    for (List<String> table : List.of(preparation, report.rates(), report.ratios())) {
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
