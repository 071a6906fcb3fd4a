package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.CLUSTER;
import static io.github.multipaxos.log.fixture.TestRecords.NODE;
import static io.github.multipaxos.log.fixture.TestRecords.learnt;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a directory with open files cannot be moved")
class FileWatchTest {

  private static final FileLogOptions OPTIONS = FileLogOptions.DEFAULT.withSegmentBytes(1 << 16);
  private static final String FIRST = LogFormat.segmentName(1);

  @TempDir Path root;

  private final ManualScheduler threads = new ManualScheduler();
  private final List<String> failures = new ArrayList<>();
  private long slot;

  interface Loss {
    void of(Path data) throws IOException;
  }

  static Stream<Named<Loss>> losses() {
    return Stream.of(
        Named.of("the directory is deleted", FileTrees::delete),
        Named.of("the directory is moved", FileWatchTest::moveAway),
        Named.of("a copy replaces the directory", it -> copy(moveAway(it), it)),
        Named.of(
            "a file replaces the directory", it -> Files.copy(moveAway(it).resolve(FIRST), it)),
        Named.of("the segment is deleted", it -> Files.delete(it.resolve(FIRST))),
        Named.of("a copy replaces the segment", it -> replace(it.resolve(FIRST))),
        Named.of("the identity is deleted", it -> Files.delete(it.resolve(LogFormat.IDENTITY))));
  }

  private static Path moveAway(Path data) throws IOException {
    return Files.move(data, data.resolveSibling("moved"));
  }

  private static void copy(Path from, Path to) throws IOException {
    FileTrees.copy(from, Files.createDirectory(to));
  }

  private static void replace(Path file) throws IOException {
    Files.move(Files.copy(file, file.resolveSibling("copy")), file, StandardCopyOption.ATOMIC_MOVE);
  }

  private Path data() {
    return root.resolve("data");
  }

  private FileLog open() throws IOException {
    FileLog log = SimulatedLog.in(new DiskDirectory(data()), OPTIONS, threads, () -> 7);
    log.open(CLUSTER, NODE, Set.of(NODE), record -> {}, (reason, cause) -> failures.add(reason));
    return log;
  }

  private boolean acknowledges(FileLog log, LogRecord... records) {
    AtomicBoolean isDurable = new AtomicBoolean();
    log.append(List.of(records), () -> isDurable.set(true));
    threads.turns();
    return isDurable.get();
  }

  private boolean acknowledges(FileLog log, int bytes) {
    return acknowledges(log, learnt(++slot, "x".repeat(bytes)));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void stopsALogThatHasLostItsFiles(Loss loss) throws IOException {
    try (FileLog log = open()) {
      assertThat(acknowledges(log, 20_000)).isTrue();
      threads.tasks(); // prepares the next segment, which closing the log deletes
      loss.of(data());

      threads.checkFiles();
      threads.checkFiles();

      assertThat(acknowledges(log, 1)).isFalse();
      assertThat(failures)
          .singleElement()
          .asString()
          .contains(data() + " has lost its file", "replace it by a new member");
    }
  }

  @Test
  void stopsALogThatLeavesADeletedSegmentBetweenTwoChecks() throws IOException {
    try (FileLog log = open()) {
      assertThat(acknowledges(log, 40_000)).isTrue();
      assertThat(acknowledges(log, 40_000)).isTrue();

      Files.delete(data().resolve(LogFormat.segmentName(2)));

      assertThat(acknowledges(log, 40_000)).isFalse();
      assertThat(failures).singleElement().asString().contains(LogFormat.segmentName(2));
    }
  }

  @Test
  void letsALogRecycleItsSegmentsBehindASymbolicLink() throws IOException {
    Files.createSymbolicLink(data(), Files.createDirectory(root.resolve("volume")));
    try (FileLog log = open()) {
      for (int round = 0; round < 6; round++) {
        assertThat(acknowledges(log, 40_000)).isTrue();
        assertThat(acknowledges(log, new LogRecord.Compacted(slot))).isTrue();
        log.compact(slot);
        threads.tasks();
        threads.checkFiles();
      }

      Files.delete(data());
      Files.createSymbolicLink(data(), moveAway(root.resolve("volume")));
      threads.checkFiles();

      assertThat(data().resolve(FIRST)).doesNotExist();
      assertThat(failures).isEmpty();
    }
  }

  @Test
  void stopsAnIdleLogOnItsOwnThread() throws IOException {
    CompletableFuture<String> failure = new CompletableFuture<>();
    try (FileLog log = FileLog.in(data(), OPTIONS)) {
      log.open(CLUSTER, NODE, Set.of(NODE), record -> {}, (why, cause) -> failure.complete(why));

      moveAway(data());

      assertThat(failure).succeedsWithin(Duration.ofMinutes(1)).asString().contains("has lost");
    }
  }
}
