package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The types that a state of tables may have, and the values that fail when they are put. */
class SchemaTest {

  record WithMap(Map<String, Long> all) {}

  record WithNumber(long count) {}

  record WithTimers(Timers<String> bells) {}

  record Nested(Table<String, Table<String, Long>> all) {}

  record Sorted(Table<String, TreeMap<String, Long>> all) {}

  record Growing(Cell<ArrayList<String>> all) {}

  record Counted(Table<String, Tokens> all) {}

  record Itself(Table<String, Itself> all) {}

  record Optionals(Table<String, Optional<Long>> all) {}

  record Real(Deadlines<Double> all) {}

  record Path(List<String> parts) {}

  record Paths(Table<Path, Long> all) {}

  record Maybe(@Nullable String name) {}

  record Maybes(Table<Maybe, Long> all) {}

  @RemovedComponents("branch")
  record Shorter(String name) {}

  record Shorters(Table<Shorter, Long> all) {}

  record Reversed(Table<String, Long> all) {
    Reversed {
      all = all.descendingMap();
    }
  }

  static Stream<Arguments> refused() {
    return Stream.of(
        arguments(Long.class, "is a record"),
        arguments(WithMap.class, "WithMap.all: the state of a TableMachine has only"),
        arguments(WithNumber.class, "declare it as a Cell"),
        arguments(WithTimers.class, "declare it as Deadlines"),
        arguments(Nested.class, "with startingWith"),
        arguments(Sorted.class, "a change of its TreeMap would be lost; declare a List"),
        arguments(Growing.class, "a change of its ArrayList would be lost"),
        arguments(Counted.class, "a component of the type Tokens"),
        arguments(Itself.class, "a row cannot contain the state"),
        arguments(Optionals.class, "leave out the Optional"),
        arguments(Real.class, "Double cannot be a key, or a part of one; use a String"),
        arguments(Paths.class, "Path.parts: List cannot be a key"),
        arguments(Maybes.class, "Maybe.name: a part of a key cannot be null"),
        arguments(Shorters.class, "a key cannot lose a component"),
        arguments(Reversed.class, "Reversed.all: its constructor or its accessor replaces it"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void aRefusalNamesThePlaceAndTheWayOut(Class<?> state, String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Stores.of(Store.schemaOf(state)))
        .withMessageContaining(text);
  }

  @Test
  void aTableIsRefusedInACommandAndInTheStateOfARecordMachine() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CborCodec.of(Reversed.class))
        .withMessageContaining("In a result or an event, declare a Map");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CborState.of(Reversed.class))
        .withMessageContaining("a component of the state of a TableMachine");
  }

  record Pair<T>(T first, boolean second) {}

  record Wide(DayOfWeek day, Pair<Integer> pair, UUID id, Instant at, LocalDate on) {}

  record Wides(Table<Wide, byte[]> all) {}

  @Test
  void keysAreComparedByTheirComponentsAsDeclared() {
    Table<Wide, byte[]> all = Stores.of(Store.<Wides>schemaOf(Wides.class)).state().all();
    List<Wide> ascending =
        List.of(
            wide(DayOfWeek.MONDAY, -30, true),
            wide(DayOfWeek.MONDAY, 2, false),
            wide(DayOfWeek.MONDAY, 2, true),
            wide(DayOfWeek.FRIDAY, -40, false));

    List.of(2, 0, 3, 1).forEach(it -> all.put(ascending.get(it), new byte[] {1}));

    assertThat(all.keySet()).containsExactlyElementsOf(ascending);
    assertThat(all.startingWith(DayOfWeek.MONDAY, new Pair<>(2, true)).keySet())
        .containsExactly(ascending.get(2));
  }

  private static Wide wide(DayOfWeek day, int first, boolean second) {
    return new Wide(day, new Pair<>(first, second), new UUID(1, 2), Instant.EPOCH, LocalDate.EPOCH);
  }

  record Few(List<String> names) {
    Few {
      if (names.size() > 1) {
        throw new IllegalArgumentException("too many");
      }
    }
  }

  record Escaped(String text) {
    Escaped {
      text = text.replace("&", "&amp;");
    }
  }

  record Chain(Optional<Chain> next) {}

  record Values(
      Table<String, Few> few, Table<Escaped, Escaped> escaped, Table<String, Chain> chains) {}

  private final Schema<Values> schema = Store.schemaOf(Values.class);
  private final Store<Values> store = Stores.of(schema);

  @Test
  void aValueThatARestartWouldNotBringBackFailsAtPut() {
    Values state = store.state();
    Few grown = new Few(new ArrayList<>());
    grown.names().addAll(List.of("a", "b"));
    Escaped plain = new Escaped("a");

    assertThatThrownBy(() -> state.few().put("k", grown)).hasMessageContaining("too many");
    assertThatThrownBy(() -> state.chains().put("k", new Chain(null)))
        .hasMessageContaining("Chain.next is null");
    assertThatThrownBy(() -> state.few().put("\uD83D", new Few(List.of())))
        .hasMessageContaining("Values.few: the text contains half of a surrogate pair");
    assertThatThrownBy(() -> state.escaped().put(plain, new Escaped("&")))
        .hasMessageContaining("a restart would change this value");
    assertThatThrownBy(() -> state.escaped().put(new Escaped("&"), plain))
        .hasMessageContaining("a restart would change this key");
    assertThat(store.digest()).isZero();
  }

  @Test
  void theDeepestValueThatCanBePutFitsASnapshot() throws IOException {
    Chain chain = new Chain(Optional.empty());
    for (int depth = 1; depth < CborCodec.MAX_DEPTH - 3; depth++) {
      chain = new Chain(Optional.of(chain));
    }
    Chain deeper = new Chain(Optional.of(chain));
    var _ = CborCodec.of(Chain.class).encode(deeper); // only a snapshot makes it too deep

    store.state().chains().put("k", chain);

    assertThatThrownBy(() -> store.state().chains().put("k", deeper))
        .hasMessageContaining("nested more than");
    assertThat(schema.type().restore(snapshotOf(schema, store)).chains()).containsValue(chain);
  }

  private static <S> ByteArrayInputStream snapshotOf(Schema<S> schema, Store<S> store)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    schema.type().capture(store.version()).writeTo(out);
    return new ByteArrayInputStream(out.toByteArray());
  }

  @SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
  static final class Later {
    record Escaped(String text) {
      Escaped {
        text = text.toLowerCase(Locale.ROOT);
      }
    }

    record Values(Table<Escaped, Escaped> escaped) {}
  }

  @Test
  void twoKeysThatHaveBecomeEqualFailTheRestore() {
    store.state().escaped().put(new Escaped("a"), new Escaped("1"));
    store.state().escaped().put(new Escaped("A"), new Escaped("2"));

    assertThatThrownBy(
            () -> Stores.of(Store.schemaOf(Later.Values.class)).restore(snapshotOf(schema, store)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("two stored keys count as the same");
  }

  record Links(Table<String, URI> all) {}

  @Test
  void aScalarThatCannotBeReadFailsAtPut() {
    Table<String, URI> all = Stores.of(Store.<Links>schemaOf(Links.class)).state().all();
    URI relative = URI.create("http://h/d/").relativize(URI.create("http://h/d/12:30.txt"));

    assertThatIllegalArgumentException().isThrownBy(() -> all.put("k", relative));
    assertThat(all).isEmpty();
  }

  record Bid(BigDecimal price, int number) {}

  record Bids(Table<Bid, Long> all, Deadlines<BigDecimal> timers) {}

  @Test
  void equalDecimalsAreOneKeyWithOneHash() {
    Random random = new Random(1);
    Store<Bids> bids = Stores.of(Store.schemaOf(Bids.class));
    Map<BigDecimal, Long> model = new TreeMap<>();
    for (long i = 0; i < 500; i++) {
      BigDecimal price =
          BigDecimal.valueOf(random.nextInt(60) - 30, 1).setScale(1 + random.nextInt(3));
      assertThat(bids.state().all.put(new Bid(price, 1), i)).isEqualTo(model.put(price, i));
      bids.state().timers.schedule(price, i);
    }

    assertThat(bids.state().all.keySet())
        .extracting(Bid::price)
        .isEqualTo(model.keySet().stream().map(BigDecimal::stripTrailingZeros).toList());
    for (BigDecimal price : model.keySet()) {
      bids.state().all.remove(new Bid(price.setScale(7), 1));
      bids.state().timers.cancel(price.setScale(7));
    }
    assertThat(bids.digest()).isZero();
    assertThatThrownBy(() -> bids.state().timers.cancel(BigDecimal.TEN.pow(1001)))
        .hasMessageContaining("1,000 digits");
  }

  @Test
  void aSortedCollectionIsReadOnlyAndHasTheBytesOfAPlainOne() {
    record Loose(Set<String> tags, Map<Integer, Long> bids, Set<Long> none) {}
    record Ordered(
        SortedSet<String> tags, NavigableMap<Integer, Long> bids, NavigableSet<Long> none) {}
    record One(Cell<Loose> row) {}
    record Other(Cell<Ordered> row) {}
    Store<One> plain = Stores.of(Store.schemaOf(One.class));
    Store<Other> sorted = Stores.of(Store.schemaOf(Other.class));
    Loose row = new Loose(Set.of("aa", "b"), Map.of(-1, 0L, 1, 0L), Set.of());

    plain.state().row.set(row);
    sorted
        .state()
        .row
        .set(new Ordered(new TreeSet<>(row.tags), new TreeMap<>(row.bids), new TreeSet<>()));

    Ordered read = sorted.state().row.get().orElseThrow();
    assertThat(sorted.digest()).isEqualTo(plain.digest());
    assertThat(read.tags).containsExactly("aa", "b").isUnmodifiable();
    assertThat(read.bids.keySet()).containsExactly(-1, 1).isUnmodifiable();
    assertThat(read.none).isUnmodifiable();
    assertThat(schema.type().detach(read)).isEqualTo(read);
    assertThatThrownBy(
            () ->
                sorted
                    .state()
                    .row
                    .set(new Ordered(read.tags, read.bids.descendingMap(), read.none)))
        .hasMessageContaining("comparator");
  }
}
