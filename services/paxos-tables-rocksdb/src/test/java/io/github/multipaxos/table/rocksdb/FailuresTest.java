package io.github.multipaxos.table.rocksdb;

import static io.github.multipaxos.table.rocksdb.Disk.bytesOf;
import static io.github.multipaxos.table.rocksdb.Disk.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.rocksdb.Disk.State;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.StoreFailure;
import io.github.multipaxos.table.store.Stores;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that fails gives no wrong answer, whoever catches its error (rules ST7 and ST8). */
class FailuresTest {
  @TempDir private Path directory;

  private static Object catching(Supplier<Object> call) {
    try {
      return call.get();
    } catch (Throwable e) {
      return "caught";
    }
  }

  /** Adds each answer at the point where a replica would give it. */
  private static void work(Disk disk, List<Object> answers) throws IOException {
    Store<State> store = disk.store;
    disk.fill(8);
    disk.transact(() -> store.state().timers().schedule(1, 5));
    answers.add(store.nextTimer().key());
    store.begin(/* mayWrite= */ true);
    Object old = catching(() -> disk.rows.put(key(1), "x"));
    Object all =
        catching(() -> Stream.of(2, 3).parallel().map(it -> disk.rows.get(key(it))).toList());
    store.commit();
    answers.add(List.of(old, all));
    answers.add(store.read(() -> catching(disk.rows::firstKey)));
    answers.add(
        store.query(it -> catching(it.rows().by(Disk.FIRST)::firstEntry), () -> false).get());
    answers.add(List.of(catching(store.version().rows()::lastKey), store.digest()));
    answers.add(Arrays.toString(bytesOf(store.snapshot())));
    disk.restart();
    store.backing().maintain();
    answers.add(store.digest());
  }

  @Test
  @Tag("full")
  void eachCallFailsInTurn() throws IOException {
    List<Object> right = new ArrayList<>();
    long calls;
    try (Disk disk = new Disk(directory, 0, 64)) {
      work(disk, right);
      calls = disk.calls.get();
    }
    assertThat(calls).isGreaterThan(20);
    for (long call = 1; call <= calls; call++) {
      try (Disk disk = new Disk(directory, 0, 64)) {
        List<Object> answers = new ArrayList<>();
        disk.failingCall = call;
        assertFails(disk, () -> work(disk, answers), "injected");
        assertThat(answers).isEqualTo(right.subList(0, answers.size()));
      }
    }
  }

  private static void assertFails(Disk disk, ThrowingCallable call, String cause) {
    for (ThrowingCallable each :
        List.<ThrowingCallable>of(
            call, disk.store::digest, disk.store::snapshot, disk.store.backing()::maintain)) {
      assertThatThrownBy(each)
          .isInstanceOf(StoreFailure.class)
          .hasMessageContainingAll(cause, "a restart rebuilds");
    }
  }

  private static void fillAndDamage(Disk disk) throws IOException {
    disk.fill(3000);
    disk.trees.use(db -> db.flush(/* waits= */ true));
    Path largest =
        Collections.max(
            FileTrees.filesIn(disk.directory).values(),
            Comparator.comparingLong(it -> it.toFile().length()));
    try (var file = new RandomAccessFile(largest.toFile(), "rw")) {
      file.seek(file.length() / 2);
      file.writeLong(-1);
    }
  }

  @Test
  void aCompactionThatMeetsADamagedBlockIsAFailure() throws IOException {
    try (Disk disk = new Disk(directory, 0, 64)) {
      fillAndDamage(disk);

      assertFails(
          disk,
          () -> {
            for (int i = 0; i < 100; i++) { // At the latest, a write waits for the compaction.
              disk.rows.put(key(0), ("-" + i).repeat(50_000));
              disk.trees.use(db -> db.flush(/* waits= */ true));
            }
          },
          "background compaction error: Corruption");
    }
  }

  @Test
  void aFlushDoesNotWaitForADirectoryThatIsGone() throws IOException {
    try (Disk disk = new Disk(directory, 0, 64)) {
      disk.fill(10);
      FileTrees.delete(disk.directory);

      assertFails(
          disk, () -> disk.trees.use(db -> db.flush(/* waits= */ true)), "background flush error");
    }
  }

  @Test
  void aDirectoryWithoutLocksFailsTheRehearsal() throws IOException {
    RocksFactory.load(directory);
    Files.createDirectory(directory.resolve("LOCK"));

    assertThatThrownBy(() -> Rehearsal.run(directory, Tuning.of(256 << 20, 0)))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("cannot run RocksDB in " + directory, "LOCK", "supports locks");
  }

  @Test
  void aDamagedBlockIsNotTheEndOfATable() throws IOException {
    try (Disk disk = new Disk(directory, 0, 64)) {
      fillAndDamage(disk);
      assertFails(
          disk, () -> disk.transact(() -> catching(disk.rows.startingWith("")::size)), "checksum");
    }
  }

  @Test
  void aSnapshotNoticesALostRow() throws IOException {
    try (Disk disk = new Disk(directory, 0, 64)) {
      disk.fill(10);
      disk.trees.use(
          db -> {
            try (var rows = db.rocks.newIterator()) {
              rows.seekToLast();
              db.rocks.delete(rows.key());
            }
          });
      disk.fill(1);
      assertFails(disk, () -> bytesOf(disk.store.snapshot()), "not those that were put");
    }
  }

  record Fickle(int number) {
    static volatile int refused;

    Fickle {
      if (number == refused) {
        throw new IllegalArgumentException("no longer");
      }
    }
  }

  record Fickles(Table<Fickle, String> rows) {}

  @Test
  void aKeyThatNoLongerDecodesIsAFailure() {
    Store<Fickles> store = Stores.of(Store.schemaOf(Fickles.class));
    store.state().rows().put(new Fickle(7), "x".repeat(200));
    Fickle.refused = 7;

    assertThatThrownBy(() -> store.read(() -> catching(store.state().rows()::firstKey)))
        .isInstanceOf(StoreFailure.class)
        .hasMessageContaining("can no longer be decoded");
  }
}
