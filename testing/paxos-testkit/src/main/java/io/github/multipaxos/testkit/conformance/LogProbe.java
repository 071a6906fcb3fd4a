package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.spi.LogEraser;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Opens a log for a check, and records what the log reports. */
final class LogProbe implements AutoCloseable {

  static final ClusterId CLUSTER = new ClusterId("conformance");
  static final NodeId NODE = NodeId.of(1);
  static final Set<NodeId> VOTERS = Set.of(NODE, NodeId.of(2), NodeId.of(3));

  private final LogFixture fixture;
  private final DurableLog log;
  private final List<LogRecord> replayed = new ArrayList<>();
  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final AtomicInteger failures = new AtomicInteger();
  private final Identity identity;
  private boolean closed;

  private LogProbe(LogFixture fixture, LogStorage storage) throws Exception {
    this.fixture = fixture;
    this.log = storage.newLog();
    this.identity =
        log.open(CLUSTER, NODE, VOTERS, replayed::add, (reason, cause) -> failed(reason));
  }

  static LogProbe open(LogFixture fixture, LogStorage storage) throws Exception {
    return new LogProbe(fixture, storage);
  }

  /** Opens a log, closes it, and returns the records that it replayed. */
  static List<LogRecord> replayOf(LogFixture fixture, LogStorage storage) throws Exception {
    try (LogProbe log = open(fixture, storage)) {
      return log.replayed();
    }
  }

  private void failed(String reason) {
    failures.incrementAndGet();
    failure.complete(reason);
  }

  Optional<LocalFacts> facts() {
    return log.facts();
  }

  Optional<LogEraser> eraser() {
    return log.eraser();
  }

  Identity identity() {
    return identity;
  }

  List<LogRecord> replayed() {
    return List.copyOf(replayed);
  }

  int failures() {
    return failures.get();
  }

  /** Waits for the failure of the log, and returns the reported reason. */
  String awaitFailure() throws Exception {
    return await(failure, "the log called its FailureListener");
  }

  /** Appends records. The returned future completes when the callback runs. */
  CompletableFuture<Void> append(LogRecord... records) {
    return append(List.of(records));
  }

  CompletableFuture<Void> append(List<LogRecord> records) {
    CompletableFuture<Void> durable = new CompletableFuture<>();
    append(records, () -> durable.complete(null));
    return durable;
  }

  void append(List<LogRecord> records, Runnable whenDurable) {
    log.append(records, whenDurable);
  }

  PeerMemory peers() {
    return log.peers();
  }

  Set<NodeId> firstVoters() {
    return log.firstEpoch().voters();
  }

  /** Appends records and waits for the callback. */
  void persist(LogRecord... records) throws Exception {
    persist(List.of(records));
  }

  void persist(List<LogRecord> records) throws Exception {
    awaitDurable(append(records));
  }

  void awaitDurable(CompletableFuture<Void> durable) throws Exception {
    await(durable, "the log ran the callback of an append");
  }

  <T> T await(CompletableFuture<T> future, String what) throws Exception {
    try {
      return future.get(fixture.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return fail("waited " + fixture.timeout() + ", but this did not happen: " + what);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Exception cause) {
        throw cause;
      }
      if (e.getCause() instanceof Error cause) {
        throw cause;
      }
      throw e;
    }
  }

  Duration timeout() {
    return fixture.timeout();
  }

  List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return log.read(firstSlot, throughSlot, maxBytes);
  }

  List<Decree> read(long firstSlot, long throughSlot) throws IOException {
    return read(firstSlot, throughSlot, Long.MAX_VALUE);
  }

  List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return log.readVotes(firstSlot, throughSlot, maxBytes);
  }

  List<Vote> readVotes(long firstSlot, long throughSlot) throws IOException {
    return readVotes(firstSlot, throughSlot, Long.MAX_VALUE);
  }

  /** Calls {@link #read} on a thread that cannot throw checked exceptions. */
  List<Decree> readUnchecked(long firstSlot, long throughSlot) {
    try {
      return read(firstSlot, throughSlot);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void compact(long throughSlot) throws IOException {
    log.compact(throughSlot);
  }

  /** Calls {@link #compact} on a thread that cannot throw checked exceptions. */
  void compactUnchecked(long throughSlot) {
    try {
      compact(throughSlot);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  SnapshotStore snapshots() {
    return log.snapshots();
  }

  /** Closes the log, and fails if that takes longer than the timeout. */
  void closeNow() throws IOException {
    if (!closed) {
      closed = true;
      assertTimeoutPreemptively(fixture.timeout(), log::close, "DurableLog.close did not return");
    }
  }

  @Override
  public void close() throws IOException {
    closeNow();
  }
}
