package io.github.multipaxos.log.shared;

import static io.github.multipaxos.log.fixture.TestRecords.CLUSTER;
import static io.github.multipaxos.log.fixture.TestRecords.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedLogsTest {

  private static final FileLogOptions OPTIONS = FileLogOptions.DEFAULT.withSegmentBytes(1 << 16);

  private final List<SharedPool> pools = new ArrayList<>();
  private final List<FileLog> opened = new ArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final SharedLogs logs = new SharedLogs(this::pool, timer);
  private final CompletableFuture<Void> diskWorks = new CompletableFuture<>();

  private SharedPool pool(String role, int threads) {
    SharedPool pool = new SharedPool(role, threads);
    pools.add(pool);
    return pool;
  }

  private FileLog open(FileLogOptions options) throws IOException {
    FileLog log = logs.in("orders", new SimulatedDirectory(), options);
    opened.add(log);
    log.open(CLUSTER, NODE, Set.of(NODE), record -> {}, (reason, cause) -> {});
    return log;
  }

  /** Returns a log whose writer hangs. */
  private FileLog hanging(FileLogOptions options) throws IOException {
    FileLog log = open(options);
    CompletableFuture<Void> hangs = new CompletableFuture<>();
    log.append(
        List.of(),
        () -> {
          hangs.complete(null);
          diskWorks.join();
        });
    awaitWatched(hangs);
    return log;
  }

  private void awaitWatched(CompletableFuture<?> future) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(1))
        .until(
            () -> {
              pools.forEach(SharedPool::check);
              return future.isDone();
            });
  }

  private static CompletableFuture<Void> append(FileLog log, long slot, int bytes) {
    CompletableFuture<Void> durable = new CompletableFuture<>();
    log.append(List.of(TestRecords.learnt(slot, "x".repeat(bytes))), () -> durable.complete(null));
    return durable;
  }

  @AfterEach
  void close() throws IOException {
    diskWorks.complete(null);
    for (FileLog log : opened) {
      log.close();
    }
    timer.shutdownNow();
    pools.forEach(SharedPool::close);
  }

  @Test
  void stopsOnlyTheIdleLogWhoseSegmentIsDeleted(@TempDir Path data) throws IOException {
    CompletableFuture<String> failure = new CompletableFuture<>();
    for (String group : List.of("intact", "lost")) {
      FileLog log = logs.in(group, data.resolve(group), OPTIONS);
      opened.add(log);
      log.open(CLUSTER, NODE, Set.of(NODE), record -> {}, (why, cause) -> failure.complete(why));
    }

    Files.delete(data.resolve("lost").resolve(LogFormat.segmentName(1)));

    awaitWatched(failure);
    assertThat(failure.join()).contains(data.resolve("lost") + " has lost its file");
    awaitWatched(append(opened.get(0), 1, 1));
  }

  @Test
  void writeWhileStalledDisksHoldAllWriters() throws IOException {
    for (int i = 0; i < SharedLogs.WRITERS; i++) {
      hanging(OPTIONS);
    }

    awaitWatched(append(open(OPTIONS), 1, 10));
  }

  @Test
  void writeMoreThanOneTurnTakesWithoutAnotherAppend() throws IOException {
    FileLog log = hanging(OPTIONS);
    CompletableFuture<Void> last = diskWorks;
    for (int slot = 1; slot <= 20; slot++) {
      last = append(log, slot, 10_000);
    }

    diskWorks.complete(null);

    awaitWatched(last);
    assertThat(log.read(1, 20, Long.MAX_VALUE)).hasSize(20);
  }

  @Test
  void stallAboveTheirLimitInsteadOfBlocking() throws IOException {
    FileLog log = hanging(OPTIONS.withUnwrittenBytes(1000));

    var _ = append(log, 1, 600);
    assertThat(log.isStalled()).isFalse();
    CompletableFuture<Void> last = append(log, 2, 600);
    assertThat(log.isStalled()).isTrue();

    diskWorks.complete(null);
    awaitWatched(last);
    assertThat(log.isStalled()).isFalse();
  }

  @Test
  void tellTheOwnerOfADirectory(@TempDir Path data) throws IOException {
    Path directory = data.resolve("groups/orders");
    assertThat(SharedLogs.ownerOf(directory)).isEmpty();

    try (FileLog log = logs.in("orders", directory, OPTIONS)) {
      log.open(CLUSTER, NODE, Set.of(NODE), record -> {}, (reason, cause) -> {});
    }

    assertThat(SharedLogs.ownerOf(directory)).contains(new SharedLogs.Owner(CLUSTER, NODE));
  }
}
