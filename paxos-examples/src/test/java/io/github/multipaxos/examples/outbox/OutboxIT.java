package io.github.multipaxos.examples.outbox;

import static io.github.multipaxos.testkit.process.Wait.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.examples.outbox.Jobs.Job;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The example in three processes, with a PostgreSQL server of its own. */
@Tag("full")
@EnabledIf("isInstalled")
class OutboxIT {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Pattern LEADING = Pattern.compile("leading from slot (\\d+)");

  private final List<Integer> ports = Stream.generate(Loopback::freePort).limit(3).toList();
  private final String servers = ports.stream().map(it -> "127.0.0.1:" + it).collect(joining(","));
  private final String members =
      IntStream.rangeClosed(1, 3)
          .mapToObj(id -> id + "=127.0.0.1:" + Loopback.freePort())
          .collect(joining(","));
  private final Map<Integer, Child> running = new ConcurrentHashMap<>();
  private final List<Job> acknowledged = new CopyOnWriteArrayList<>();
  private final FutureTask<Boolean> load = new FutureTask<>(this::load);
  private volatile boolean isEnding;
  private Site site;
  private String url;

  @TempDir private Path directory;

  static boolean isInstalled() {
    return PostgresProcess.programs().isPresent();
  }

  @Test
  @Timeout(600)
  void eachFinishedJobIsStoredOnceDespiteBadInputAndFailingLeaders() throws Exception {
    try (Site own = Site.in(directory)) {
      site = own;
      var postgres = PostgresProcess.startForTest(site, PostgresProcess.programs().orElseThrow());
      url = postgres.url() + "?user=test&sslmode=disable";
      try {
        for (int id = 1; id <= 3; id++) {
          start(id);
        }
        new Thread(load).start();
        failLeader(false);
        failLeader(true);
        awaitMoreJobs();
        isEnding = true;
        assertThat(load.get()).isTrue();

        // The outbox keeps the order, so all earlier jobs are stored when this one is.
        run("submit", "--servers", servers, "the last job");
        assertThat(run("work", "--servers", servers)).containsPattern("finished .*the last job");
        until(() -> stored().stream().anyMatch(it -> it.title().equals("the last job")));

        assertThat(stored()).doesNotHaveDuplicates().containsSubsequence(acknowledged);
        assertThat(numbers("SELECT key FROM finished_jobs ORDER BY position")).isSorted();
      } finally {
        isEnding = true;
        load.cancel(true);
      }
    }
  }

  /** Holds a batch up in PostgreSQL until the next leader has sent its rows too. */
  private void failLeader(boolean isPaused) throws Exception {
    awaitMoreJobs();
    try (Connection connection = DriverManager.getConnection(url);
        Statement lock = connection.createStatement()) {
      connection.setAutoCommit(false);
      lock.execute("SELECT FROM outbox_progress FOR UPDATE");
      until(() -> heldBatches() >= 1);
      int old = leader();
      if (isPaused) {
        running.get(old).signal("STOP");
      } else {
        running.remove(old).kill();
      }
      until(() -> leader() != old && heldBatches() >= 2);
      connection.commit();
      awaitMoreJobs();
      if (isPaused) {
        running.get(old).signal("CONT");
      } else {
        start(old);
      }
    }
  }

  private int heldBatches() throws SQLException {
    return numbers("SELECT pid FROM pg_locks WHERE NOT granted").size();
  }

  private void awaitMoreJobs() {
    int count = acknowledged.size() + 10;
    until(() -> acknowledged.size() >= count);
    until(() -> !numbers("SELECT 1 FROM pg_tables WHERE tablename = 'finished_jobs'").isEmpty());
    until(() -> stored().contains(acknowledged.get(count - 1)));
  }

  private boolean load() {
    try (var client = RemoteClient.builder(new Jobs().service()).seeds(servers).start()) {
      for (int round = 0; !isEnding; round++) {
        try {
          runJob(client, "job '" + round + "', \"é\" \\ {😀}");
        } catch (CompletionException e) {
          if (!isOutage(e.getCause())) {
            throw e;
          }
        }
      }
    }
    return true;
  }

  private void runJob(PaxosClient<Jobs.Command, Optional<Job>, ?> client, String title) {
    client.exec(new Jobs.Submit(title), PATIENCE).join();
    assertThat(failureOf(client, new Jobs.Take(Long.MAX_VALUE))).matches(OutboxIT::hasThrown);
    assertThat(failureOf(client, new Jobs.Submit("x".repeat(Jobs.MAX_TITLE_CHARS - 1) + "😀")))
        .matches(OutboxIT::hasThrown);
    assertThat(failureOf(client, new Jobs.Submit("😀".substring(1))))
        .hasMessageContaining("surrogate");
    for (var refused :
        List.of(new Jobs.Submit("a\0b"), new Jobs.Finish(-1), new Jobs.Sent(Long.MAX_VALUE))) {
      assertThat(failureOf(client, refused)).isInstanceOf(RefusedException.class);
    }
    Job job = client.exec(new Jobs.Take(3_600_000), PATIENCE).join().orElseThrow();
    acknowledged.add(client.exec(new Jobs.Finish(job.id()), PATIENCE).join().orElseThrow());
  }

  private static Throwable failureOf(PaxosClient<Jobs.Command, ?, ?> client, Jobs.Command command) {
    Throwable failure = catchThrowable(() -> client.exec(command, PATIENCE).join());
    assertThat(failure).as("%s", command).isInstanceOf(CompletionException.class);
    if (isOutage(failure.getCause())) {
      throw (CompletionException) failure;
    }
    return failure.getCause();
  }

  private static boolean hasThrown(Throwable failure) {
    return failure instanceof PaxosException it && it.code().equals(ErrorCodes.APPLY_FAILED);
  }

  /** On a slow machine, the session may expire while a leader is replaced. */
  private static boolean isOutage(Throwable failure) {
    return (failure instanceof RejectedException || failure instanceof OutcomeUnknownException)
        && !hasThrown(failure);
  }

  private void until(Callable<Boolean> condition) {
    await()
        .until(
            () -> {
              for (Child member : running.values()) {
                assertThat(member.isAlive()).as(member::output).isTrue();
              }
              if (load.isDone()) {
                assertThat(load.get()).isTrue();
              }
              return condition.call();
            });
  }

  private int leader() {
    return running.keySet().stream()
        .max(Comparator.comparingLong(id -> term(running.get(id))))
        .orElseThrow();
  }

  private static long term(Child member) {
    return LEADING
        .matcher(member.output())
        .results()
        .mapToLong(it -> Long.parseLong(it.group(1)))
        .max()
        .orElse(0);
  }

  private void start(int id) throws IOException {
    running.put(
        id,
        launch(
            "member",
            "--id=" + id,
            "--members=" + members,
            "--data=" + directory.resolve("data-" + id),
            "--port=" + ports.get(id - 1),
            "--database=" + url));
  }

  private String run(String... words) throws IOException {
    return launch(words).awaitSuccess();
  }

  private Child launch(String... words) throws IOException {
    return site.launch(words[0], Jvm.small(128).main(OutboxExample.class).addAll(List.of(words)));
  }

  private List<Job> stored() throws SQLException {
    return select(
        "SELECT job, title FROM finished_jobs ORDER BY position",
        row -> new Job(row.getLong(1), row.getString(2)));
  }

  private List<Long> numbers(String sql) throws SQLException {
    return select(sql, row -> row.getLong(1));
  }

  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private <T> List<T> select(String sql, RowReader<T> reader) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<T> all = new ArrayList<>();
      while (rows.next()) {
        all.add(reader.read(rows));
      }
      return all;
    }
  }
}
