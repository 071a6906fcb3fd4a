package io.github.multipaxos.table.rocksdb;

import static io.github.multipaxos.table.rocksdb.Disk.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.rocksdb.Disk.RowKey;
import io.github.multipaxos.table.store.EndedVersionException;
import io.github.multipaxos.table.store.StoreFailure;
import io.github.multipaxos.table.store.StoredBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.CompactionOptions;
import org.rocksdb.MutableColumnFamilyOptions;

/** Nothing needs closing, and an erasure leaves nothing (rules ST5, ST9 and ST10). */
class VersionsTest {
  private Disk disk;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    disk = new Disk(directory, 0, 64);
    disk.fill(1000);
  }

  @AfterEach
  void close() {
    disk.close();
  }

  @Test
  void aSupersededVersionEndsAfterTenMinutesWithoutARead() {
    Table<RowKey, String> kept = disk.store.version().rows();
    Table<RowKey, String> copied = StoredBytes.head(kept, 2, 1000);
    disk.rest(Duration.ofHours(1));
    disk.transact(disk.rows::clear);
    for (int i = 0; i < 3; i++) {
      disk.rest(Duration.ofMinutes(9));
      assertThat(kept.get(key(1))).isEqualTo("-row 1");
    }
    disk.rest(Duration.ofMinutes(10));

    assertThatThrownBy(kept::firstKey)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("read the table again");
    assertThat(copied).containsOnlyKeys(key(0), key(1));
    disk.store.checkIntact();
    assertThatThrownBy(
            () ->
                disk.transact(
                    () -> assertThatThrownBy(kept::firstKey).hasMessageContaining("in a field")))
        .isInstanceOf(StoreFailure.class);
  }

  @Test
  void theFilesOfAClearedTableGoWithItsLastVersion() throws IOException {
    disk.restart();
    disk.rest(Duration.ofMinutes(10));
    assertThat(disk.trees.diskBytes()).isGreaterThan(30_000);
    Table<RowKey, String> kept = disk.store.version().rows();
    disk.transact(disk.rows::clear);
    disk.rest(Duration.ofMinutes(1));
    assertThat(kept.values().stream().toList()).hasSize(1000);

    disk.rest(Duration.ofMinutes(10));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              disk.rest(Duration.ZERO);
              return disk.trees.diskBytes() < 10_000;
            });
  }

  @Test
  @Tag("full")
  void aMillionAbandonedIteratorsKeepNothing() {
    for (int i = 0; i < 1_000_000; i++) {
      assertThat(disk.rows.keySet().iterator().hasNext()).isTrue();
      if (i % 1000 == 0) {
        disk.rows.put(key(500), "-" + i);
      }
    }
    await()
        .until(
            () -> {
              System.gc();
              return disk.property("num-snapshots") == 1;
            });
    disk.trees.use(Database::compact);
    assertThat(disk.property("total-sst-files-size")).isLessThan(100_000);
    assertThat(disk.property("num-live-versions")).isOne();
  }

  @Test
  void closingEndsTheScansThatAreUnderWay() throws Exception {
    Table<RowKey, String> kept = disk.store.version().rows().startingWith("");
    CountDownLatch running = new CountDownLatch(20);
    Callable<Void> scan =
        () -> {
          while (true) {
            assertThat(kept.size()).isEqualTo(1000);
            running.countDown();
          }
        };
    List<FutureTask<Void>> scans = Stream.generate(() -> new FutureTask<>(scan)).limit(4).toList();
    scans.forEach(it -> new Thread(it).start());
    running.await();

    disk.close();

    scans.forEach(
        it -> assertThatThrownBy(it::get).hasCauseInstanceOf(EndedVersionException.class));
    assertThat(disk.directory).doesNotExist();
  }

  private String allFiles() throws IOException {
    StringBuilder all = new StringBuilder();
    disk.trees.use(db -> db.rocks.pauseBackgroundWork());
    for (Path file : FileTrees.filesIn(disk.directory).values()) {
      all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    disk.trees.use(db -> db.rocks.continueBackgroundWork());
    return all.toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anErasureLeavesNeitherTheValueNorAnyEncodingOfTheKey(boolean clears) throws IOException {
    String[] traces = {"Secret", "Joanna", "Kpboob"};
    disk.rows.put(new RowKey("Joanna", 1), "Secret");
    disk.restart();
    Table<RowKey, String> kept = disk.store.version().rows();
    disk.transact(clears ? disk.rows::clear : disk.rows::pollLastEntry);
    disk.store.backing().beginPurge();
    disk.rest(Duration.ofSeconds(59));
    assertThat(disk.store.backing().purge()).isFalse();
    assertThat(kept.lastEntry().getValue()).isEqualTo("Secret");
    assertThat(traces).allMatch(allFiles()::contains);

    disk.rest(Duration.ofSeconds(1));
    await().atMost(Duration.ofMinutes(1)).until(disk.store.backing()::purge);

    assertThat(traces).noneMatch(allFiles()::contains);
    assertThatThrownBy(kept::lastEntry).isInstanceOf(EndedVersionException.class);
    assertThat(disk.rows.startingWith("")).hasSize(clears ? 0 : 1000);
  }

  /** If that file were simply deleted, nothing would hide or erase the rows below it. */
  @Test
  void aClearedTableIsErasedIfItsTombstoneHasAFileOfItsOwn() throws IOException {
    disk.rows.put(key(0), "-Secret");
    disk.trees.use(Database::compact);
    Table<RowKey, String> kept = disk.store.version().rows();
    disk.transact(disk.rows::clear);
    disk.trees.use(
        db -> {
          db.rocks.setOptions(
              MutableColumnFamilyOptions.builder().setDisableAutoCompactions(true).build());
          db.flush(/* waits= */ true);
          List<String> flushed =
              db.rocks.getLiveFilesMetaData().stream()
                  .filter(it -> it.level() == 0)
                  .map(it -> it.fileName())
                  .toList();
          try (CompactionOptions how = new CompactionOptions()) {
            db.rocks.compactFiles(how, flushed, db.rocks.numberLevels() - 2, 0, null);
          }
        });
    assertThat(allFiles()).contains(kept.get(key(0)));
    disk.rest(Duration.ofMinutes(10));

    disk.store.backing().beginPurge();
    await().atMost(Duration.ofMinutes(1)).until(disk.store.backing()::purge);

    assertThat(List.of("Secret")).noneMatch(allFiles()::contains);
  }

  @Test
  void laterVersionsKnowTheEmptyRangeThatAQueryHasFound() {
    disk.transact(disk.rows.headMap(key(900))::clear);
    Table<RowKey, String> query = disk.store.version().rows();
    disk.rows.put(key(999), "-changed");
    assertThat(query.firstKey()).isEqualTo(key(900));
    disk.rest(Duration.ZERO);
    long before = disk.calls.get();

    assertThat(disk.store.version().rows().firstKey()).isEqualTo(key(900));

    assertThat(disk.calls).hasValue(before + 1);
  }

  @Test
  void theStartWarnsOfTooLittleMemory() {
    assertThat(Budget.warning(512 << 20, 256 << 20, 1024 << 20)).isEmpty();
    assertThat(Budget.warning(513 << 20, 256 << 20, 1024 << 20).orElseThrow())
        .contains("513 MiB", "tables.memory");
  }
}
