package io.github.multipaxos.table.rocksdb;

import static io.github.multipaxos.table.rocksdb.Disk.bytesOf;
import static io.github.multipaxos.table.rocksdb.Disk.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.rocksdb.Disk.RowKey;
import io.github.multipaxos.table.rocksdb.Disk.State;
import io.github.multipaxos.table.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfLevel;

/** The disk answers like the heap (rules ST3, ST4, ST6 and IX2). */
@SuppressWarnings("SameNameButDifferent") // two releases have states of the same name
class BothStoresTest {
  private static final List<String> GROUPS = List.of("", "a", "a\0", "\uFFFF");
  private static final List<String> TEXTS = List.of("", "-", "x", "xy", "z", "\uD83D\uDE00");

  @TempDir private Path directory;

  private static RowKey any(Random random) {
    return new RowKey(GROUPS.get(random.nextInt(GROUPS.size())), 3 * random.nextInt(-5, 100));
  }

  private static Table<RowKey, String> range(State state, Random random) {
    Table<RowKey, String> rows = random.nextBoolean() ? state.rows() : state.rows().descendingMap();
    return switch (random.nextInt(4)) {
      case 0 -> rows;
      case 1 -> rows.tailMap(any(random), random.nextBoolean());
      case 2 -> rows.startingWith(any(random).group());
      default -> rows.startingWith(any(random).group()).headMap(any(random), random.nextBoolean());
    };
  }

  private static Object read(State state, Random random) {
    try {
      return readAny(state, random);
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("unindexed(…)");
      return e.getCause().getMessage();
    }
  }

  private static Object readAny(State state, Random random) {
    var indexed = state.rows().by(Disk.FIRST);
    return switch (random.nextInt(9)) {
      case 0 -> state.rows().get(any(random));
      case 1 -> range(state, random).size();
      case 2 -> range(state, random).isEmpty();
      case 3 -> range(state, random).keySet().parallelStream().toList();
      case 4 -> state.rows().by(Disk.FIRST, "\uD83D").descendingMap().toString();
      case 5 ->
          indexed.get(new Indexed<>("x", any(random)))
              + indexed.firstEntry()
              + state.rows().unindexed(Disk.FIRST).lastEntry();
      case 6 -> List.of(state.timers().nextDeadlineMillis(), state.timers().parked());
      default -> range(state, random).entrySet().stream().limit(random.nextInt(20)).toList();
    };
  }

  private static void change(Store<State> store, Random random, List<Object> answers) {
    State state = store.state();
    switch (random.nextInt(12)) {
      case 0 -> answers.add(state.rows().remove(any(random)));
      case 1, 2, 3 -> answers.add(range(state, random).pollFirstEntry());
      case 4 -> (random.nextInt(8) == 0 ? range(state, random) : new HashMap<>()).clear();
      case 5 ->
          state
              .timers()
              .schedule(
                  random.nextInt(40), random.nextInt(9) == 0 ? Timers.NONE : random.nextInt(50));
      case 6 ->
          answers.add(
              store.nextTimer() != null
                  && state.timers().cancel((Integer) store.nextTimer().key()));
      case 7 -> {
        Stream<RowKey> keys =
            range(state, random).keySet().stream(); // It sees the following change.
        change(store, random, answers);
        answers.add(keys.limit(3).toList());
      }
      case 8 -> {
        Store<State>.Savepoint savepoint = store.savepoint();
        change(store, random, answers);
        change(store, random, answers);
        savepoint.rollBack();
      }
      default -> {
        for (int left = random.nextInt(40) == 0 ? 300 : 2; left > 0; left--) {
          answers.add(state.rows().put(any(random), TEXTS.get(random.nextInt(TEXTS.size()))));
        }
        state.total().set(random.nextLong());
      }
    }
    answers.add(read(state, random));
  }

  private static List<Object> transact(Store<State> store, List<State> kept, long seed) {
    Random random = new Random(seed);
    List<Object> answers = new ArrayList<>();
    store.followLevel(() -> seed % 4 == 0); // Below level 15, a call reads an incomplete index.
    store.begin(/* mayWrite= */ true);
    IntStream.range(0, random.nextInt(5)).forEach(it -> change(store, random, answers));
    if (random.nextInt(4) == 0) {
      store.undo();
    } else {
      store.commit();
    }
    kept.add(store.version());
    answers.add(read(kept.get(random.nextInt(kept.size())), random));
    if (kept.size() > 20) {
      kept.remove(random.nextInt(kept.size()));
    }
    answers.addAll(List.of(store.digest(), store.sizes()));
    return answers;
  }

  private void compare(long seed, long batchBytes, int rounds) throws IOException {
    Random random = new Random(seed);
    Store<State> heap = Disk.inHeap();
    List<State> ofHeap = new ArrayList<>();
    List<State> ofDisk = new ArrayList<>();
    try (Disk disk = new Disk(directory, batchBytes, 2 + (int) seed % 4)) {
      for (int round = 1; round <= rounds; round++) {
        long next = random.nextLong();
        assertThat(transact(disk.store, ofDisk, next))
            .as("seed %d, round %d", seed, round)
            .isEqualTo(transact(heap, ofHeap, next));
        if (round % 100 == 0) {
          assertThat(bytesOf(disk.store.snapshot())).isEqualTo(bytesOf(heap.snapshot()));
          assertThat(bytesOf(heap.snapshot()).length - disk.store.backing().snapshotBytes())
              .as("the bytes besides the rows")
              .isBetween(0L, 40L);
          assertThat(disk.store.indexUnlike(heap)).isEmpty();
          switch (round / 100 % 4) {
            case 0 -> disk.trees.use(Database::compact);
            case 3 -> disk.restart();
            default -> disk.trees.use(db -> db.flush(/* waits= */ true));
          }
          disk.store.backing().maintain();
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 3001)
  void aRandomHistoryGivesTheSameAnswersDigestsAndSnapshots(long batchBytes) throws IOException {
    compare(batchBytes, batchBytes, 800);
  }

  @ParameterizedTest
  @ValueSource(longs = 0)
  @Tag("full")
  void aRandomHistoryGivesTheSameWithTheSmallestBatches(long batchBytes) throws IOException {
    aRandomHistoryGivesTheSameAnswersDigestsAndSnapshots(batchBytes);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  @Tag("full")
  void soDoLongerOnes(int seed) throws IOException {
    compare(seed, 16L << seed, 2000);
  }

  static final class Earlier {
    record State(Map<RowKey, String> rows) {}
  }

  @Test
  void aRestoreTakesRowsInAnyOrderAndRejectsEqualKeys() throws IOException {
    Map<RowKey, String> rows = new LinkedHashMap<>();
    IntStream.range(0, 400)
        .forEach(it -> rows.put(new RowKey("group" + (it < 200 ? it + 100 : 900 - it), 0), "x"));
    byte[] bytes = bytesOf(CborState.of(Earlier.State.class).capture(new Earlier.State(rows)));
    try (Disk disk = new Disk(directory, 0, 64)) {
      for (List<String> pair :
          List.of(List.of("101", "100"), List.of("299", "100"), List.of("501", "700"))) {
        byte[] twice =
            new String(bytes, ISO_8859_1)
                .replace("group" + pair.get(0), "group" + pair.get(1))
                .getBytes(ISO_8859_1);
        assertThatThrownBy(() -> disk.store.restore(new ByteArrayInputStream(twice)))
            .isInstanceOf(IOException.class)
            .hasMessageContaining("group" + pair.get(1));
      }
      disk.store.restore(new ByteArrayInputStream(bytes));
      assertThat(disk.rows).isEqualTo(rows);
    }
  }

  @Test
  void aSmallGroupHasNoDatabaseHoweverOftenItChanges() throws IOException {
    try (Disk disk = new Disk(directory, 20_000, 64)) {
      IntStream.range(0, 100).forEach(it -> disk.fill(100));
      disk.restart();
      assertThat(disk.directory).isEmptyDirectory();
      disk.fill(300);
      assertThat(disk.directory).isNotEmptyDirectory();
    }
  }

  @Test
  void scansPassTombstonesOnceAndDoNotCount() throws IOException {
    try (Disk disk = new Disk(directory, 10_000, 64)) {
      disk.fill(20_000);
      disk.transact(() -> IntStream.range(1, 10_000).forEach(it -> disk.rows.remove(key(it))));
      disk.trees.use(db -> db.rocks.setPerfLevel(PerfLevel.ENABLE_COUNT));
      disk.trees.use(db -> db.rocks.getPerfContext().reset());
      for (int i = 0; i < 300; i++) {
        RowKey second = key(10_000 + i);
        Table<RowKey, String> queue = disk.rows.startingWith("");
        assertThat(queue.keySet().stream().limit(2).toList()).containsExactly(key(0), second);
        assertThat(queue.values().stream().findFirst()).isPresent();
        assertThat(queue.isEmpty() || queue.entrySet().isEmpty()).isFalse();
        disk.transact(() -> disk.rows.remove(second));
      }
      disk.trees.use(
          db -> {
            assertThat(db.rocks.getPerfContext().getInternalDeleteSkippedCount())
                .isBetween(9_000L, 20_000L);
            assertThat(db.rocks.getPerfContext().getIterReadBytes()).isLessThan(1_000_000);
          });
    }
  }

  @Test
  void tooManyEmptyRangesLeaveTheWideOnes() {
    Keys order = new Keys(Long.class);
    EmptyRanges ranges = new EmptyRanges(KeyRange.ALL);
    for (long key = 1_000_000; key < 1_020_000; key += 2) {
      ranges = ranges.after(order.sortBytes(key), true);
    }
    EmptyRanges all = ranges;
    List<KeyRange> left =
        Stream.iterate(
                all.next(new byte[0], false), Objects::nonNull, it -> all.next(it.to(), false))
            .toList();
    assertThat(left).hasSizeLessThanOrEqualTo(EmptyRanges.MAX_RANGES);
    assertThat(left.get(0).contains(order.sortBytes(5L))).isTrue();
  }
}
