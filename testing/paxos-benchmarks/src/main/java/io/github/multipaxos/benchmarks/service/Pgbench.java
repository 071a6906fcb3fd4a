package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Sends the statements of {@link SqlProcess} with PostgreSQL's own load generator. */
final class Pgbench {

  private static final String VARIABLES =
      """
      \\set from random(0, %1$d - 1)
      \\set to (:from + random(1, %1$d - 1)) %% %1$d
      \\set high random(0, 999999999999999999)
      \\set low random(0, 999999999999999999)
      """
          .formatted(ServiceBank.ACCOUNTS);

  private static final double MIN_SETTLE_SECONDS = 0.5;
  private static final int ATTEMPTS = 8;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Site site;
  private final Path program;
  private final String server;
  private final String user;
  private final String password;
  private long transfers;
  private double loginSeconds = 0.01;

  Pgbench(Site site, Path program, String server, String user, String password) {
    this.site = site;
    this.program = program;
    this.server = server;
    this.user = user;
    this.password = password;
  }

  /** Returns how many transfers all runs have committed. */
  long transfers() {
    return transfers;
  }

  private static String scriptOf(Operation operation) {
    String sql = SqlProcess.statementOf(operation);
    List<String> parameters =
        List.of(":from", "-125", "125", ":from", ":to", "'ann:' || :high::text || :low::text");
    for (String each : parameters) {
      sql = sql.replaceFirst("\\?", each);
    }
    return VARIABLES + sql + ";\n";
  }

  /**
   * Measures a load. Each run has new connections, which first fill their caches. The time of
   * pgbench includes their logins, so a run that those have cut short is repeated.
   */
  Turns.Result run(Cell cell, double settleSeconds, double seconds)
      throws InterruptedException, FailedRunException {
    double settle = Math.max(settleSeconds, MIN_SETTLE_SECONDS);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long total = (long) Math.ceil(cell.window() * loginSeconds + settle + seconds);
      Optional<Turns.Result> result = run(cell, total, settle, seconds);
      if (result.isPresent()) {
        return result.get();
      }
      loginSeconds *= 2;
    }
    throw new FailedRunException("pgbench connects too slowly; run nothing else on this machine");
  }

  private Optional<Turns.Result> run(Cell cell, long total, double settleSeconds, double seconds)
      throws InterruptedException, FailedRunException {
    int threads = Math.min(cell.window(), Runtime.getRuntime().availableProcessors());
    try (Site run = site.nested()) {
      Files.writeString(run.directory().resolve("script"), scriptOf(cell.operation()));
      ProcessBuilder builder =
          new ProcessBuilder(
                  program.toString(),
                  "--no-vacuum",
                  "--protocol=prepared",
                  "--file=script",
                  "--log",
                  "--client=" + cell.window(),
                  "--jobs=" + threads,
                  "--time=" + total,
                  "--username=" + user,
                  server)
              .directory(run.directory().toFile());
      builder.environment().keySet().removeIf(it -> it.startsWith("PG"));
      builder.environment().put("PGPASSWORD", password);
      Child child = run.launch("pgbench", builder);
      if (!child.process().waitFor(PATIENCE.plusSeconds(total)) || child.awaitExit() != 0) {
        throw new FailedRunException("pgbench failed: " + String.join(" / ", child.lastErrors(3)));
      }
      return read(run.directory(), cell.operation(), settleSeconds, seconds);
    } catch (IOException e) {
      throw new FailedRunException("pgbench failed: " + e.getMessage());
    }
  }

  /** A line of a log has a transaction's latency, and then its end, both in microseconds. */
  private Optional<Turns.Result> read(
      Path directory, Operation operation, double settleSeconds, double seconds)
      throws IOException {
    Histogram latencies = new Histogram(3);
    LongSummaryStatistics ends = new LongSummaryStatistics();
    try (var logs = Files.newDirectoryStream(directory, "pgbench_log.*")) {
      for (Path log : logs) {
        long settled = Long.MAX_VALUE;
        try (Stream<String> lines = Files.lines(log)) {
          for (String line : (Iterable<String>) lines::iterator) {
            String[] words = line.split(" ", -1);
            if (words[2].equals("failed")) {
              continue;
            }
            long end = Long.parseLong(words[4]) * 1_000_000 + Long.parseLong(words[5]);
            settled = Math.min(settled, end + Math.round(settleSeconds * 1e6));
            transfers += operation.isRead() ? 0 : 1;
            if (end >= settled) {
              latencies.recordValue(Long.parseLong(words[2]));
              ends.accept(end);
            }
          }
        }
      }
    }
    double measured = ends.getCount() == 0 ? 0 : (ends.getMax() - ends.getMin()) / 1e6;
    double p99Millis = latencies.getValueAtPercentile(99) / 1e3;
    return measured < 0.9 * seconds
        ? Optional.empty()
        : Optional.of(new Turns.Result(ends.getCount() / measured, p99Millis, Double.NaN, 0));
  }
}
