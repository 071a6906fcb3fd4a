package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.KeyRange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("SameNameButDifferent") // the two classes of one application have the same names
class StoreTest {

  record Entry(String account, long number) {}

  record Note(String text, List<Long> amounts) {}

  record State(Table<Entry, Note> notes, Cell<Long> total, Deadlines<String> bells, Tokens ids) {}

  static final class Before {
    record State(Map<Entry, Note> notes, Long total, Timers<String> bells, Tokens ids) {}
  }

  record Texts(Table<String, Long> all) {}

  private static final Schema<State> SCHEMA = Store.schemaOf(State.class);
  private static final Moment AT = new Moment(1, 5);

  private final Store<State> store = Stores.of(SCHEMA);
  private final State state = store.state();

  private static byte[] bytesOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }

  private static Store<State> restored(Snapshot snapshot) throws IOException {
    Store<State> other = Stores.of(SCHEMA);
    other.restore(new ByteArrayInputStream(bytesOf(snapshot)));
    return other;
  }

  private Snapshot snapshot() {
    return SCHEMA.type().capture(store.version());
  }

  private static Entry key(Random random) {
    return new Entry("a".repeat(random.nextInt(4)), random.nextInt(12) - 6);
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void randomTransactionsActLikeATreeMapAndEachSnapshotKeepsItsMoment(long seed)
      throws IOException {
    Random random = new Random(seed);
    var order = Comparator.comparing(Entry::account).thenComparingLong(Entry::number);
    TreeMap<Entry, Note> model = new TreeMap<>(order);
    record Taken(Snapshot snapshot, Map<Entry, Note> notes, long token, long digest) {}
    List<Taken> taken = new ArrayList<>();
    long token = 0;

    for (int round = 0; round < 2000; round++) {
      TreeMap<Entry, Note> changed = new TreeMap<>(model);
      long digest = store.digest();
      store.begin(/* mayWrite= */ true);
      for (int step = random.nextInt(5); step > 0; step--) {
        change(random, changed);
        assertThat(state.notes().entrySet()).containsExactlyElementsOf(changed.entrySet());
      }
      long drawn = state.ids().next(AT);
      if (random.nextInt(4) == 0) {
        store.undo();
        assertThat(store.digest()).isEqualTo(digest);
      } else {
        store.commit();
        model = changed;
        token = drawn;
      }
      assertThat(state.notes()).isEqualTo(model);
      assertThat(state.ids().last()).isEqualTo(token);
      if (round % 100 == 0) {
        taken.add(new Taken(snapshot(), model, token, store.digest()));
      }
    }

    for (Taken each : taken) {
      Store<State> other = restored(each.snapshot());
      assertThat(other.state().notes()).isEqualTo(each.notes());
      assertThat(other.state().ids().last()).isEqualTo(each.token());
      assertThat(other.digest()).isEqualTo(each.digest());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  @Tag("full")
  void randomTransactionsActLikeATreeMapWithFurtherSeeds(long seed) throws IOException {
    randomTransactionsActLikeATreeMapAndEachSnapshotKeepsItsMoment(seed);
  }

  private void change(Random random, NavigableMap<Entry, Note> model) {
    Entry key = key(random);
    Note note = new Note("n", List.of(random.nextLong()));
    switch (random.nextInt(12)) {
      case 0 -> assertThat(state.notes().remove(key)).isEqualTo(model.remove(key));
      case 1 -> {
        state.notes().startingWith(key.account()).tailMap(key).clear();
        model
            .keySet()
            .removeIf(it -> it.account().equals(key.account()) && it.number() >= key.number());
      }
      case 2 ->
          assertThat(state.notes().descendingMap().headMap(key).pollLastEntry())
              .isEqualTo(model.descendingMap().headMap(key, false).pollLastEntry());
      case 3 ->
          assertThat(state.notes().startingWith(key.account()).keySet())
              .containsExactlyElementsOf(
                  model.keySet().stream()
                      .filter(it -> it.account().equals(key.account()))
                      .toList());
      case 4 -> state.bells().schedule(key.account(), key.number());
      case 5 -> state.total().set(key.number());
      default -> assertThat(state.notes().put(key, note)).isEqualTo(model.put(key, note));
    }
  }

  @Test
  void aLoopMayChangeItsTable() {
    Table<String, Long> all = Stores.of(Store.<Texts>schemaOf(Texts.class)).state().all();
    all.putAll(Map.of("a", 1L, "b", 2L));

    all.forEach((key, value) -> all.put(key + key, value));

    assertThat(all.keySet()).containsExactly("a", "aa", "b", "bb");
  }

  @Test
  void textsStartWithAText() {
    Table<String, Long> all = Stores.of(Store.<Texts>schemaOf(Texts.class)).state().all();
    List.of("a", "a\uFFFF", "a\uFFFFz", "ab", "b", "\uFFFF", "").forEach(it -> all.put(it, 1L));

    assertThat(all.startingWith("a").keySet()).containsExactly("a", "ab", "a\uFFFF", "a\uFFFFz");
    assertThat(all.startingWith("a\uFFFF").keySet()).containsExactly("a\uFFFF", "a\uFFFFz");
    assertThat(all.startingWith("\uFFFF").keySet()).containsExactly("\uFFFF");
    assertThat(all.startingWith("")).isEqualTo(all);
    assertThat(all.startingWith("a").startingWith("b")).isEmpty();
  }

  @Test
  void aWrongKeyOrPrefixIsNamedAlsoByAnEmptyTable() {
    Map<Entry, Note> notes = state.notes();
    Object text = "ann";

    assertThatThrownBy(() -> notes.get(text)).hasMessageContaining("the keys are of");
    assertThatThrownBy(() -> notes.get(new Entry(null, 1))).hasMessageContaining("Entry.account");
    assertThatThrownBy(() -> state.notes().startingWith(5)).hasMessageContaining("[String, Long]");
    assertThatThrownBy(() -> state.notes().startingWith("ann").put(new Entry("bob", 1), note()))
        .hasMessageContaining("outside the range");
    assertThat(state.notes().startingWith("ann", 5)).isEmpty();
  }

  private static Note note() {
    return new Note("n", new ArrayList<>(List.of(1L)));
  }

  @Test
  void everyValueThatComesBackIsAReadOnlyCopy() {
    Entry key = new Entry("ann", 1);
    Note given = note();

    Note computed = state.notes().computeIfAbsent(key, any -> given);
    given.amounts().add(2L);

    assertThat(state.notes().get(key).amounts()).containsExactly(1L);
    assertThatThrownBy(() -> computed.amounts().add(3L))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> state.notes().merge(key, given, (old, it) -> it).amounts().add(3L))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void whatLeavesIsAReadOnlyVersionForAnyThread() {
    state.notes().put(new Entry("ann", 1), note());
    state.total().set(7L);
    store.setGuarded(true);
    store.begin(/* mayWrite= */ true);
    State left = SCHEMA.type().detach(state);
    var keys = SCHEMA.type().detach(state.notes().keySet());
    state.notes().clear();
    state.total().clear();
    store.commit();

    assertThat(CompletableFuture.supplyAsync(() -> List.copyOf(left.notes().values())).join())
        .containsExactly(note());
    assertThat(left.total().get()).contains(7L);
    assertThat(keys).containsExactly(new Entry("ann", 1));
    assertThatThrownBy(() -> left.notes().clear()).hasMessageContaining("read-only version");
  }

  @Test
  void aGuardedStateIsUsableOnlyInACallAndChangesOnlyInOneThatWrites() {
    store.setGuarded(true);
    assertThatThrownBy(() -> state.notes().size()).hasMessageContaining("Replica.read");
    state.ids().next(AT);

    store.begin(/* mayWrite= */ false);
    assertThat(state.notes()).isEmpty();
    assertThat(state.ids().last()).isZero();
    assertThatThrownBy(() -> state.total().set(1L)).hasMessageContaining("only in apply()");
    assertThat(CompletableFuture.supplyAsync(state.notes()::size).join()).isZero();
    state.ids().next(AT);
    store.undo();

    assertThat(store.digest()).isZero();
  }

  /** Releases compare the digest and read the snapshot, so both must stay as they are. */
  @Test
  void theDigestAndTheSnapshotAreFixed() throws IOException {
    state.notes().put(new Entry("ann", 1), note());
    state.total().set(7L);
    state.bells().schedule("b", 9);
    state.ids().next(AT);

    assertThat(store.digest()).isEqualTo(6527347049701627429L);
    assertThat(HexFormat.of().formatHex(bytesOf(snapshot())))
        .isEqualTo(
            "82655374617465a4636964731913886562656c6c73a1616209656e6f746573a1a2666e756d62657201"
                + "676163636f756e7463616e6ea26474657874616e67616d6f756e7473810165746f74616c07");
    assertThat(SCHEMA.type().digestVersion()).isEqualTo(0x7AB1_0001);
  }

  @Test
  void theSnapshotsOfBothClassesAreAlike() throws IOException {
    CborState<Before.State> before = CborState.of(Before.State.class);
    Timers<String> bells = new Timers<>();
    bells.schedule("b", 9);
    Tokens ids = new Tokens();
    ids.next(AT);
    var old = new Before.State(Map.of(new Entry("ann", 1), note()), 7L, bells, ids);

    Store<State> moved = restored(before.capture(old));

    assertThat(moved.state().total().get()).isEqualTo(Optional.of(7L));
    assertThat(moved.nextTimer().key()).isEqualTo("b");
    assertThat(bytesOf(SCHEMA.type().capture(moved.version())))
        .isEqualTo(bytesOf(before.capture(old)));
  }

  @Test
  void aNullOfARecordMachineIsAnEmptyCellButNoRow() throws IOException {
    CborState<Before.State> before = CborState.of(Before.State.class);
    Map<Entry, Note> notes = new HashMap<>();
    var old = new Before.State(notes, null, new Timers<>(), new Tokens());
    assertThat(restored(before.capture(old)).digest()).isZero();

    notes.put(new Entry("ann", 1), null);
    assertThatThrownBy(() -> restored(before.capture(old)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("State.notes: a table has no nulls");
    notes.put(new Entry("ann", 1), new Note(null, List.of()));
    assertThatThrownBy(() -> restored(before.capture(old)))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("Note.text is null", "the row Entry[account=ann, number=1]");
  }

  @Test
  void theVersionOfARangeKeepsOnlyItsRows() {
    state.notes().put(new Entry("ann", 1), note());
    state.notes().put(new Entry("bob", 1), note());

    var version = SCHEMA.type().detach(state.notes().startingWith("bob").descendingMap());

    assertThat(Rows.of(version).tree().count(KeyRange.ALL)).isOne();
    assertThat(version).containsOnlyKeys(new Entry("bob", 1));
  }
}
