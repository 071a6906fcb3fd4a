package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules ST12 and ST13: what overflows, other threads and the collector see of changes in place. */
class ChangesInPlaceTest {

  record Key(String text, int number) {}

  record State(Table<Key, Long> rows, Deadlines<Integer> timers) {}

  private static final Schema<State> SCHEMA = Store.schemaOf(State.class);
  private static final Index<Long, Long> VALUE = Index.of("value", Long.class, it -> it);
  private static final int ROWS = 1500;

  private final Store<State> store = newStore();
  private final State state = store.state();
  private final Random random = new Random(1);
  private int overflows;

  private static Store<State> newStore() {
    Store<State> created = Stores.of(SCHEMA);
    created.declareIndex(created.state().rows(), VALUE, () -> 1);
    return created;
  }

  private static Key key(int number) {
    return new Key(number % 5 + " is followed by a long text", number);
  }

  @BeforeEach
  void fill() {
    for (int i = 0; i < ROWS; i++) {
      state.rows.put(key(i), (long) i);
    }
    store.setGuarded(true);
  }

  private void change(int number, boolean puts) {
    if (number % 3 == 0) {
      state.timers.schedule(number, puts ? number : Timers.NONE);
    } else if (puts) {
      state.rows.merge(key(number), 7L, Long::sum);
    } else {
      state.rows.pollFirstEntry();
    }
  }

  /** On the way up, each change has a little more stack, so it overflows at a later point. */
  @SuppressWarnings("InfiniteRecursion") // the overflow is the subject
  private int changeFromTheBottom(boolean puts) {
    int passed;
    try {
      passed = changeFromTheBottom(puts);
    } catch (StackOverflowError e) {
      return 0;
    }
    try {
      if (passed < 40) {
        change(random.nextInt(2 * ROWS), puts);
      }
      return passed + 1;
    } catch (StackOverflowError e) {
      overflows++;
      return passed;
    }
  }

  private void assertLikeARestoredStore() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    SCHEMA.type().capture(store.version()).writeTo(bytes);
    Store<State> restored = newStore();
    restored.restore(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(store.digest()).isEqualTo(restored.digest());
    assertThat(store.sizes()).isEqualTo(restored.sizes());
    assertThat(store.version().timers.parked()).isEqualTo(restored.state().timers.parked());
    assertThat(store.indexUnlike(restored)).isEmpty();
  }

  @Test
  void aWriteThatOverflowsAnywhereHasNoEffectAndItsCallCanBeKeptOrUndone() throws Exception {
    FutureTask<?> calls =
        new FutureTask<>(
            () -> {
              for (int round = 0; round < 24; round++) {
                long digest = store.digest();
                store.begin(/* mayWrite= */ true);
                IntStream.range(0, 6).forEach(it -> change(it, it < 3)); // It loads the classes.
                changeFromTheBottom(round % 4 < 2);
                if (round % 2 == 0) {
                  store.commit();
                } else {
                  store.undo();
                  assertThat(store.digest()).isEqualTo(digest);
                }
                assertLikeARestoredStore();
              }
              return null;
            });

    new Thread(null, calls, "small stack", 256 << 10).start();

    calls.get();
    assertThat(overflows).isGreaterThan(24);
  }

  @Test
  void aParallelStreamSeesTheChangesOfItsCallWithoutAWarning() {
    store.begin(/* mayWrite= */ true);
    for (long value = 1; value <= 3; value++) {
      long next = value;
      state.rows.replaceAll((key, old) -> next);

      assertThat(IntStream.range(0, ROWS).parallel().mapToLong(it -> state.rows.get(key(it))).sum())
          .isEqualTo(ROWS * value);
    }
    store.undo();
    store.begin(/* mayWrite= */ false);

    assertThat(IntStream.range(0, ROWS).parallel().allMatch(it -> state.rows.get(key(it)) == it))
        .isTrue();
    assertThat(store.findings()).isEmpty();
  }

  /** With one or two cores, the default executor of a future starts such a thread. */
  @Test
  void aFutureOnAThreadOfItsOwnCountsLikeOneInTheCommonPool() {
    store.begin(/* mayWrite= */ true);
    state.rows.put(key(1), -1L);

    var read =
        CompletableFuture.supplyAsync(
            () -> state.rows.get(key(1)), task -> new Thread(task).start());

    assertThat(read.join()).isEqualTo(-1);
    store.undo();
  }

  @Test
  void belowLevel15AnUnrelatedThreadSeesWholeWritesCannotWriteAndIsNamed() throws Exception {
    store.followLevel(() -> false);
    FutureTask<?> reader =
        new FutureTask<>(
            () -> {
              for (int i = 0; i < 100; i++) {
                Table<Key, Long> rows = SCHEMA.type().detach(state.rows);
                assertThat(new ArrayList<>(rows.keySet()))
                    .hasSize(rows.size())
                    .hasSize(rows.by(VALUE).size())
                    .isSortedAccordingTo(rows.comparator());
              }
              assertThatThrownBy(state.rows::clear).hasMessageContaining("only in apply()");
              return null;
            });
    store.begin(/* mayWrite= */ true);
    state.rows.put(key(0), 1L);

    new Thread(reader, "http-7").start();
    while (!reader.isDone()) {
      change(random.nextInt(2 * ROWS), random.nextBoolean());
    }
    store.commit();

    reader.get();
    assertLikeARestoredStore();
    assertThat(store.findings()).singleElement().asString().contains("'http-7' reads State.rows");
  }

  @Test
  void anUnrelatedThreadNeverSeesARowThatMayBeUndone() throws Exception {
    store.begin(/* mayWrite= */ true);
    assertThat(readOnAnotherThread().get()).isZero();

    state.rows.put(key(0), 7L);
    assertThat(IntStream.range(0, ROWS).parallel().allMatch(it -> state.rows.get(key(0)) == 7))
        .isTrue();

    assertThatThrownBy(readOnAnotherThread()::get)
        .hasMessageContainingAll("'http-7' reads State.rows", "Replica.read");
    store.undo();
    store.begin(/* mayWrite= */ true);
    assertThat(readOnAnotherThread().get()).isZero();
    assertThat(store.findings()).isEmpty();
  }

  private FutureTask<Long> readOnAnotherThread() {
    FutureTask<Long> reader = new FutureTask<>(() -> state.rows.get(key(0)));
    new Thread(reader, "http-7").start();
    return reader;
  }

  @Test
  void aLongCallKeepsFewOfItsOwnValuesAndRemovedRowsBecomeUnreachable() {
    List<WeakReference<Object>> gone = new ArrayList<>();
    store.begin(/* mayWrite= */ true);
    gone.addAll(keysAndValuesToRemove());
    state.rows.keySet().removeIf(it -> it.number % 7 != 0);
    store.commit();
    store.begin(/* mayWrite= */ true);
    for (long i = 0; i < 1000; i++) {
      state.rows.put(key(0), i);
      if (i == 900) {
        gone.add(new WeakReference<>(Rows.of(state.rows).bytesOf(key(0))));
      }
    }

    System.gc();

    assertThat(gone).isNotEmpty().allMatch(it -> it.refersTo(null));
    assertThat(state.rows).hasSize(ROWS / 7 + 1);
  }

  @Test
  void nestedSavepointsActLikeCopiesOfTheState() throws IOException {
    for (int round = 0; round < 6; round++) {
      store.begin(/* mayWrite= */ true);
      changeInParts(3);
      store.commit();
      assertLikeARestoredStore();
    }
  }

  private void changeInParts(int depth) {
    List<?> before =
        List.of(new TreeMap<>(state.rows), new TreeMap<>(state.timers.deadlinesMillis()));
    Store<State>.Savepoint savepoint = store.savepoint();
    for (int part = 0; part < 3; part++) {
      for (int left = random.nextInt(random.nextBoolean() ? 5 : 200); left > 0; left--) {
        change(random.nextInt(2 * ROWS), random.nextBoolean());
      }
      if (depth > 0 && random.nextBoolean()) {
        changeInParts(depth - 1);
      }
    }
    if (random.nextBoolean()) {
      savepoint.rollBack();
      assertThat(List.of(state.rows, state.timers.deadlinesMillis())).isEqualTo(before);
    }
  }

  private List<WeakReference<Object>> keysAndValuesToRemove() {
    return state.rows.keySet().stream()
        .filter(it -> it.number % 7 != 0)
        .flatMap(it -> Stream.of(it, Rows.of(state.rows).bytesOf(it)))
        .map(it -> new WeakReference<Object>(it))
        .toList();
  }
}
