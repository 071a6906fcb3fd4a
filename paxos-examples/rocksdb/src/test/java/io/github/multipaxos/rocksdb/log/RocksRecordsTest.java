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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;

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
        parent.resolve(directory), new RocksRecords(parent.resolve(records), new Options()));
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
  void isRefusedIfItHasLostItsRecords() throws IOException {
    var _ = run(log("a", "records"), PROMISE);

    assertThatIOException()
        .isThrownBy(() -> run(log("a", "empty")))
        .withMessageContaining("its RecordStore is empty");
    assertThat(run(log("a", "records"))).containsExactly(PROMISE);
  }

  @Test
  void isRefusedBesideANewDirectory() throws IOException {
    var _ = run(log("a", "records"), PROMISE);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatIOException()
          .isThrownBy(() -> run(log("b", "records")))
          .withMessageContaining("is new, but its RecordStore has records");
    }
  }

  @Test
  void doesNotShareADirectoryWithSegments() throws IOException {
    var _ = run(log("a", "records"), PROMISE);
    var _ = run(FileLog.in(parent.resolve("b")), PROMISE);

    assertThatIOException().isThrownBy(() -> run(FileLog.in(parent.resolve("a"))));
    assertThatIOException()
        .isThrownBy(() -> run(log("b", "empty")))
        .withMessageContaining("segment files");
    assertThat(run(log("a", "records"))).containsExactly(PROMISE);
  }

  @Test
  void deletesWhatIsCompacted() throws IOException {
    LogRecord mark = new LogRecord.Compacted(1);
    var _ = run(log("a", "records"), new LogRecord.Learnt(1, Decree.Noop.INSTANCE), mark, PROMISE);

    try (RocksRecords store = new RocksRecords(parent.resolve("records"), new Options())) {
      store.open(_ -> {});
      store.compact(1);
    }

    assertThat(run(log("a", "records"))).containsExactly(mark, PROMISE);
  }
}
