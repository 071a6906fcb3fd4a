package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.CLUSTER;
import static io.github.multipaxos.log.fixture.TestRecords.NODE;
import static io.github.multipaxos.log.fixture.TestRecords.learnt;
import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.inspect.RecordingVisitor;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreLogTest {
  private final MemoryStore store = new MemoryStore();
  private final List<LogRecord> replayed = new ArrayList<>();

  @TempDir Path directory;
  @TempDir Path other;

  @Test
  void refusesTheDirectoryOfALogWhoseSegmentIsMissing() throws IOException {
    run(FileLog.in(directory), promised(1));
    Files.delete(directory.resolve(LogFormat.segmentName(1)));

    assertRefused(log(), "segment files");
  }

  @Test
  void leavesADirectoryThatReadersOfSegmentsRefuse() throws IOException {
    run(log());

    assertRefused(FileLog.in(directory), "in a RecordStore");
    assertThatIOException()
        .isThrownBy(() -> RecordingVisitor.in(new DiskDirectory(directory)))
        .withMessageContainingAll(directory.toString(), "in a RecordStore");
  }

  @Test
  void refusesAStoreThatIsBehindTheLastCloseEvenByAnInterruptedThread() throws IOException {
    try (FileLog log = log()) {
      open(log, voted(1, 1, "a"), voted(2, 1, "b"));
      Thread.currentThread().interrupt();
    }
    assertThat(Thread.interrupted()).isTrue();
    store.records.removeLast();

    assertRefused(log(), "ends after 1, but had reached 2");
  }

  @Test
  void refusesAStoreThatIsBehindTheLastOpening() throws IOException {
    run(log(), voted(1, 1, "a"));
    store.records.add(voted(2, 1, "written before a crash"));
    crashAfter();
    store.records.removeLast();

    assertRefused(FileLog.in(other, store), "has lost records");
  }

  @Test
  void refusesAStoreThatIsBehindTheLastRiseOfThePromise() throws IOException {
    crashAfter(promised(1), voted(1, 2, "a"));
    store.records.removeLast();

    assertRefused(FileLog.in(other, store), "has lost records");
  }

  @Test
  void refusesAStoreThatHasLostItsFirstRecords() throws IOException {
    crashAfter(learnt(1, "a"));
    store.records.clear();

    assertRefused(FileLog.in(other, store), "has lost records");
  }

  @Test
  void writesNoFileForVotesInThePromisedBallot() throws IOException {
    try (FileLog log = log()) {
      open(log, promised(1));
      byte[] before = Files.readAllBytes(directory.resolve(LogFormat.IDENTITY));

      persist(log, voted(1, 1, "a"));

      assertThat(directory.resolve(LogFormat.IDENTITY)).hasBinaryContent(before);
    }
  }

  @Test
  void notesVotesAfterItsIntervalAlthoughNothingFollowsThem() throws IOException {
    try (FileLog log = new StoreLog(directory, store, Duration.ofMillis(10))) {
      open(log, promised(1));
      byte[] before = Files.readAllBytes(directory.resolve(LogFormat.IDENTITY));

      persist(log, voted(1, 1, "a"));

      await()
          .until(
              () ->
                  !Arrays.equals(
                      before, Files.readAllBytes(directory.resolve(LogFormat.IDENTITY))));
    }
  }

  @Test
  void acceptsACompactedStore() throws IOException {
    LogRecord mark = new LogRecord.Compacted(1);
    try (FileLog log = log()) {
      open(log, voted(1, 1, "a"), mark, promised(1));
      log.compact(1);
    }

    run(log());

    assertThat(replayed).containsExactly(mark, promised(1));
  }

  @Test
  void usesNoRecordOfAnotherDirectorysStore() throws IOException {
    run(log(), promised(1));
    run(FileLog.in(other, new MemoryStore()), promised(1));

    assertRefused(FileLog.in(other, store), "belongs to another directory");
    assertThat(replayed).isEmpty();
  }

  @Test
  void closesTheStoreOnceIfItWasNeverOpened() throws IOException {
    FileLog log = log();

    log.close();
    log.close();

    assertThat(store.closes).isOne();
  }

  @Test
  void closesTheStoreOnceIfOpeningFailsEarly() throws IOException {
    Files.createFile(directory.resolve("foreign"));

    try (FileLog log = log()) {
      assertThatIOException().isThrownBy(() -> open(log));
      assertThat(store.closes).isOne();
    }

    assertThat(store.closes).isOne();
  }

  @Test
  void closesTheStoreOnceAfterItWasOpened() throws IOException {
    run(log());
    assertRefused(FileLog.in(other, store), "another directory");

    assertThat(store.closes).isEqualTo(2);
  }

  private FileLog log() {
    return new StoreLog(directory, store, Duration.ofDays(1));
  }

  private void open(FileLog log, LogRecord... records) throws IOException {
    var _ = log.open(CLUSTER, NODE, Set.of(NODE), replayed::add, (_, _) -> {});
    for (LogRecord record : records) {
      persist(log, record);
    }
  }

  private static void persist(FileLog log, LogRecord record) {
    CompletableFuture<Boolean> durable = new CompletableFuture<>();
    log.append(List.of(record), () -> durable.complete(true));
    var _ = durable.join();
  }

  private void run(FileLog log, LogRecord... records) throws IOException {
    try (log) {
      open(log, records);
    }
  }

  /** Leaves the identity in {@link #other} as it is before the log closes. */
  private void crashAfter(LogRecord... records) throws IOException {
    try (FileLog log = log()) {
      open(log, records);
      Files.copy(directory.resolve(LogFormat.IDENTITY), other.resolve(LogFormat.IDENTITY));
    }
  }

  private void assertRefused(FileLog log, String reason) {
    assertThatIOException().isThrownBy(() -> run(log)).withMessageContaining(reason);
  }

  /** Can be opened again, and serves no reads. */
  private static final class MemoryStore implements RecordStore {
    private final List<LogRecord> records = new ArrayList<>();
    private long owner;
    private int compacted;
    private int closes;

    @Override
    public long open(long opener) {
      owner = owner == 0 ? opener : owner;
      return owner;
    }

    @Override
    public long replay(Consumer<LogRecord> replay) {
      records.subList(compacted, records.size()).forEach(replay);
      return records.size();
    }

    @Override
    public void write(List<LogRecord> more) {
      records.addAll(more);
    }

    @Override
    public Optional<Decree> decreeOf(long slot) {
      return Optional.empty();
    }

    @Override
    public Optional<Vote> voteOf(long slot) {
      return Optional.empty();
    }

    @Override
    public void compact(long throughSlot) {
      compacted = records.indexOf(new LogRecord.Compacted(throughSlot));
    }

    @Override
    public void close() {
      closes++;
    }
  }
}
