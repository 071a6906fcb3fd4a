package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Rule BD3. */
class BudgetTest {
  private static final AtomicInteger CREATED = new AtomicInteger();

  record Row(String text, Set<Integer> tags) {
    Row {
      CREATED.incrementAndGet();
    }
  }

  record State(Table<String, Row> rows) {}

  record Page(Map<String, Row> rows, Set<String> keys, Optional<Page> next) {}

  record Sorted(SortedMap<String, Row> rows) {}

  private final Codec<Page> pages = CborCodec.of(Page.class).withNulls();

  private static Table<String, Row> table(int size) {
    Table<String, Row> rows = Stores.<State>of(Store.schemaOf(State.class)).state().rows();
    for (int i = 0; i < size; i++) {
      rows.put("k" + i, new Row("x".repeat(100), Set.of(i, -1)));
    }
    return rows;
  }

  private static <T> void assertFitsExactly(Codec<T> codec, T value) {
    byte[] bytes = codec.encode(value);
    assertThat(BoundedCodec.tryEncode(codec, value, bytes.length)).isEqualTo(bytes);
    assertThat(BoundedCodec.tryEncode(codec, value, bytes.length - 1)).isNull();
  }

  @Test
  void aBudgetChangesNoByteOfWhatFits() {
    Table<String, Row> rows = table(30);
    for (Map<String, Row> view :
        List.<Map<String, Row>>of(
            rows,
            rows.descendingMap(),
            rows.tailMap("k4"),
            rows.headMap("k1"),
            table(0),
            Map.copyOf(rows))) {
      Page page = new Page(view, view.keySet(), Optional.empty());
      assertFitsExactly(pages, new Page(view, Set.of(), Optional.of(page)));
    }
    assertFitsExactly(CborCodec.of(Sorted.class).withNulls(), new Sorted(rows));
  }

  @Test
  void readsNoRowBeyondTheBudget() {
    Page page = new Page(table(500), Set.of(), Optional.empty());
    CREATED.set(0);

    assertThat(BoundedCodec.tryEncode(pages, new Page(Map.of(), Set.of(), Optional.of(page)), 1000))
        .isNull();
    assertThat(CREATED).hasValueBetween(1, 10);
  }

  record Tree(List<Tree> children) {}

  @Test
  void copiesNoOtherCollectionBeyondTheBudget() {
    Tree tree = new Tree(List.of());
    for (int i = 0; i < 40; i++) {
      tree = new Tree(List.of(tree, tree));
    }

    assertThat(BoundedCodec.tryEncode(CborCodec.of(Tree.class).withNulls(), tree, 1000)).isNull();
  }

  @Test
  void comparesTablesRowByRow() {
    Sorted one = new Sorted(table(100));
    Sorted other = new Sorted(table(101));
    CborState<Sorted> type = CborState.of(Sorted.class);
    assertThat(type.difference(one, one)).isEmpty();
    assertThat(type.difference(one, other).orElseThrow()).contains("[k100] is absent");
    other.rows().put("k0", new Row("y", Set.of(0, -1)));
    CREATED.set(0);

    assertThat(type.difference(one, other).orElseThrow()).contains("rows[k0].text");
    assertThat(CREATED).hasValue(2);
  }
}
