package io.github.multipaxos.rocksdb.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.rocksdb.NeedsRocksDb;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.conformance.DurableLogConformance;
import io.github.multipaxos.testkit.conformance.LogStorage;
import io.github.multipaxos.testkit.conformance.SnapshotStoreConformance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

@NeedsRocksDb
class RocksRecordsTest implements DurableLogConformance, SnapshotStoreConformance {
  private static final NodeId NODE = NodeId.of(1);
  private static final LogRecord PROMISE = new LogRecord.Promised(new Ballot(1, NODE));

  @TempDir Path parent;

  @Override
  public LogStorage newStorage() throws IOException {
    return new RocksStorage(parent, RocksRecords.class);
  }

  private DurableLog log(String directory, String records) {
    return FileLog.in(
        parent.resolve(directory), new RocksRecords(parent.resolve(records), _ -> {}));
  }

  /** Opens a log, appends to it and closes it, and returns what it has replayed. */
  private static List<LogRecord> run(DurableLog log, LogRecord... records) throws IOException {
    List<LogRecord> replayed = new ArrayList<>();
    try (log) {
      var _ = log.open(new ClusterId("test"), NODE, Set.of(NODE), replayed::add, (_, _) -> {});
      log.append(List.of(records), () -> {});
    }
    return replayed;
  }

  @Test
  void isRefusedIfItHasLostTheFileOfItsLatestWrites() throws IOException {
    var _ = run(log("a", "records"), PROMISE);
    try (var files = Files.newDirectoryStream(parent.resolve("records"), "*.log")) {
      for (Path file : files) {
        Files.delete(file);
      }
    }

    assertThatIOException().isThrownBy(() -> run(log("a", "records")));
  }

  @Test
  void isRefusedBesideAnotherDirectory() throws IOException {
    var _ = run(log("a", "records"), PROMISE);

    assertThatIOException()
        .isThrownBy(() -> run(log("b", "records")))
        .withMessageContaining("belongs to another directory");
    assertThat(run(log("a", "records"))).containsExactly(PROMISE);
  }

  @Test
  void letsRocksDbVerifyTheFilesOfItsLog() throws IOException {
    var _ = run(log("a", "records"));

    assertThat(parent.resolve("records/LOG"))
        .content()
        .contains("track_and_verify_wals_in_manifest: 1");
  }

  @Test
  void throwsAtAGapInItsKeys() throws Exception {
    var _ = run(log("a", "records"), PROMISE, PROMISE, PROMISE);
    try (RocksDB db = RocksDB.open(parent.resolve("records").toString())) {
      db.delete(new byte[] {0, 0, 0, 0, 0, 0, 0, 1});
    }

    assertThatIOException()
        .isThrownBy(() -> run(log("a", "records")))
        .withMessageContaining("has lost record 1");
  }

  @Test
  void deletesWhatIsCompacted() throws IOException {
    LogRecord mark = new LogRecord.Compacted(1);
    var _ = run(log("a", "records"), new LogRecord.Learnt(1, Decree.Noop.INSTANCE), mark, PROMISE);

    try (RocksRecords store = new RocksRecords(parent.resolve("records"), _ -> {})) {
      var _ = store.open(0);
      var _ = store.replay(_ -> {});
      store.compact(1);
    }

    assertThat(run(log("a", "records"))).containsExactly(mark, PROMISE);
  }
}
