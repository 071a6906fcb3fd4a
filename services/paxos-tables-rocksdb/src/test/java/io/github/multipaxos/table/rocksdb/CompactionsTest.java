package io.github.multipaxos.table.rocksdb;

import static io.github.multipaxos.table.rocksdb.Disk.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.rocksdb.Disk.RowKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Env;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** RocksDB rewrites nothing in vain, and its backlog can be seen (rules ST3 and ST15). */
class CompactionsTest {
  private Disk disk;
  private RocksDB rocks;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    disk = new Disk(directory, 0, 64);
    disk.fill(1000);
    disk.trees.use(db -> rocks = db.rocks);
  }

  @AfterEach
  void close() {
    disk.close();
  }

  private long snapshots() {
    try {
      return rocks.getLongProperty("rocksdb.num-snapshots");
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }

  private List<String> files() {
    return rocks.getLiveFilesMetaData().stream().map(LiveFileMetaData::fileName).toList();
  }

  private void allowCompactions(boolean areAllowed) throws RocksDBException {
    rocks.setOptions(
        MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!areAllowed).build());
  }

  @Test
  void aRestoreTakesNoBaseBetweenItsTables() throws IOException {
    disk.transact(
        () -> IntStream.range(0, 100).forEach(it -> disk.store.state().timers().schedule(it, it)));
    List<Long> counts = new ArrayList<>();
    disk.beforeCall = () -> counts.add(snapshots());

    disk.restart();

    // The snapshot that is restored and the emptied tables have one base each.
    assertThat(counts).hasSizeGreaterThan(100).allMatch(it -> it <= 2);
  }

  @Test
  void restoredFilesHaveNoSequenceNumberToLose() throws IOException, RocksDBException {
    allowCompactions(false);
    disk.trees.use(db -> db.flush(/* waits= */ true));
    List<String> earlier = files();

    disk.restart();

    assertThat(rocks.getLiveFilesMetaData())
        .filteredOn(it -> !earlier.contains(it.fileName()) && it.numEntries() > 100)
        .isNotEmpty()
        .allMatch(it -> it.largestSeqno() == 0);
  }

  @Test
  void aVersionOfARestoredTableKeepsItsRows() throws IOException {
    disk.restart();
    Table<RowKey, String> kept = disk.store.version().rows();

    disk.rows.put(key(1), "-changed");

    assertThat(kept.get(key(1))).isEqualTo("-row 1");
  }

  @Test
  void theEndOfABaseRewritesNoRecentFile() {
    var old = rocks.getSnapshot();
    disk.rows.put(key(1), "-changed");
    disk.rows.put(key(2), "-changed");
    disk.trees.use(db -> db.touch(/* waits= */ true));
    disk.trees.use(Database::compact);
    // RocksDB returns from a compaction before the thread that has run it is counted as idle.
    await().until(() -> disk.property("num-running-compactions") == 0);
    List<String> before = files();

    disk.rows.put(key(3), "-changed");
    rocks.releaseSnapshot(old);

    assertThat(disk.property("compaction-pending")).isZero();
    assertThat(disk.property("num-running-compactions")).isZero();
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void eachCoreCanCompactAGroup() {
    assertThat(Env.getDefault().getBackgroundThreads(Priority.LOW))
        .isGreaterThanOrEqualTo(Runtime.getRuntime().availableProcessors());
  }

  @Test
  void aWriteWaitsForCompactionsThatAreBehindAndReportsThat() throws Exception {
    allowCompactions(false);
    while (files().size() < 36) {
      disk.trees.use(db -> db.touch(/* waits= */ true));
    }
    disk.rest(Duration.ZERO);
    assertThat(disk.store.statistics().pendingCompactionBytes()).isPositive();
    assertThat(disk.store.statistics().diskStalls()).isZero();

    FutureTask<String> write = new FutureTask<>(() -> disk.rows.put(key(1), "-changed"));
    new Thread(write).start();
    await().until(() -> !disk.store.statistics().diskStalls().isZero());
    assertThat(write).isNotDone();
    allowCompactions(true);

    assertThat(write.get()).isEqualTo("-row 1");
    disk.rest(Duration.ZERO);
    assertThat(disk.store.statistics().pendingCompactionBytes()).isZero();
  }
}
