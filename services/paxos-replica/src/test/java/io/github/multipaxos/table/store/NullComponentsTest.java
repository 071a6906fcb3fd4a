package io.github.multipaxos.table.store;

import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.nullsFirst;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Indexed values with null components, and rows without a value (rules IX3 to IX5). */
class NullComponentsTest {

  record Town(@Nullable String name, @Nullable BigDecimal size) {}

  record Place(@Nullable String country, @Nullable Town town) {
    boolean hasNull() {
      return country == null || town == null || town.name == null || town.size == null;
    }
  }

  record State(Table<Integer, Place> places, @Masked Table<String, String> secrets) {}

  private static final Schema<State> SCHEMA = Store.schemaOf(State.class);
  private static final Index<Place, Place> PLACE =
      Index.of("place", Place.class, (Place it) -> it).uniqueWhen(version -> version >= 2);
  private static final Comparator<Town> TOWNS =
      comparing(Town::name, nullsFirst(naturalOrder()))
          .thenComparing(Town::size, nullsFirst(naturalOrder()));
  private static final Comparator<Place> PLACES =
      comparing(Place::country, nullsFirst(naturalOrder()))
          .thenComparing(Place::town, nullsFirst(TOWNS));
  private static final Place NO_TOWN = new Place("DE", null);

  private int version = 1;
  private int level = 15;
  private final Store<State> store = newStore();
  private final Table<Integer, Place> places = store.state().places();

  private Store<State> newStore() {
    Store<State> created = Stores.of(SCHEMA);
    created.followLevel(() -> level >= 15);
    created.declareIndex(created.state().places(), PLACE, () -> version);
    return created;
  }

  private Store<State> restored() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.snapshot().writeTo(bytes);
    Store<State> other = newStore();
    other.restore(new ByteArrayInputStream(bytes.toByteArray()));
    return other;
  }

  private static Place anyPlace(Random random) {
    List<String> texts = Arrays.asList(null, "", "\0", "a");
    List<BigDecimal> sizes = Arrays.asList(null, BigDecimal.valueOf(-1), BigDecimal.ONE);
    Town town = new Town(texts.get(random.nextInt(4)), sizes.get(random.nextInt(3)));
    return new Place(texts.get(random.nextInt(4)), random.nextInt(5) == 0 ? null : town);
  }

  private static void assertShows(
      Table<Indexed<Place, Integer>, Place> index,
      Map<Integer, Place> model,
      Predicate<Place> filter) {
    List<Integer> expected =
        model.keySet().stream()
            .filter(it -> filter.test(model.get(it)))
            .sorted(comparing(model::get, PLACES))
            .toList();
    assertThat(index.keySet().stream().map(Indexed::key).toList()).isEqualTo(expected);
    assertThat(index.size()).isEqualTo(expected.size());
    assertThat(index.isEmpty()).isEqualTo(expected.isEmpty());
  }

  @Test
  void aNullSortsFirstAndOnlyACommandBelowLevel15MissesItsRow() throws IOException {
    Random random = new Random(1);
    Map<Integer, Place> model = new TreeMap<>();
    for (int round = 0; round < 40; round++) {
      level = 14 + random.nextInt(2);
      boolean isKept = random.nextInt(4) > 0;
      store.begin(/* mayWrite= */ true);
      for (int step = 0; step < 8; step++) {
        int id = random.nextInt(round < 10 ? 3 : 60);
        Place place = random.nextInt(5) == 0 ? null : anyPlace(random);
        places.compute(id, (key, old) -> place);
        model.compute(id, (key, old) -> isKept ? place : old);
      }
      if (isKept) {
        store.commit();
      } else {
        store.undo();
      }

      for (Store<State> each : List.of(store, restored())) {
        Place wanted = anyPlace(random);
        Table<Integer, Place> query = each.version().places();
        assertShows(query.by(PLACE), model, it -> true);
        assertShows(query.by(PLACE, wanted), model, wanted::equals);
        assertShows(
            query.by(PLACE, wanted.country),
            model,
            it -> Objects.equals(it.country, wanted.country));
        assertThat(query.unindexed(PLACE)).isEmpty();

        each.begin(/* mayWrite= */ true);
        Table<Integer, Place> live = each.state().places();
        Predicate<Place> isSeen = it -> level >= 15 || !it.hasNull();
        assertShows(live.by(PLACE), model, isSeen);
        assertShows(live.by(PLACE, ""), model, isSeen.and(it -> "".equals(it.country)));
        assertThat(live.unindexed(PLACE).values())
            .containsExactlyElementsOf(model.values().stream().filter(isSeen.negate()).toList());
        each.commit();
        assertThat(each.findings())
            .filteredOn(it -> it.message().contains("Finalize"))
            .hasSize(model.values().stream().allMatch(isSeen) ? 0 : 1);
      }
    }
  }

  @Test
  void aCommandBelowLevel15GetsTheExceptionsOfItsRelease() {
    places.put(1, NO_TOWN);
    level = 14;
    version = 2;
    store.begin(/* mayWrite= */ true);

    for (Runnable use :
        List.<Runnable>of(
            () -> places.put(1, NO_TOWN),
            () -> places.put(2, NO_TOWN),
            () -> places.by(PLACE, NO_TOWN),
            () -> places.between(PLACE, NO_TOWN, NO_TOWN),
            () -> places.by(PLACE).get(new Indexed<>(NO_TOWN, 1)),
            () -> places.by(PLACE).headMap(new Indexed<>(NO_TOWN, 1)))) {
      assertThatThrownBy(use::run)
          .isInstanceOf(NullPointerException.class)
          .hasMessage("Place.town is null; a key has no nulls");
    }
    assertThatThrownBy(() -> places.by(PLACE, "DE", null)).hasMessageContaining("has no nulls");
  }

  @Test
  void nullsAreEqualInAUniqueIndexAndEarlierRowsThatCollideStay() {
    places.putAll(Map.of(1, NO_TOWN, 2, NO_TOWN));
    version = 2;

    places.put(2, NO_TOWN);
    places.put(3, new Place("FR", null));

    assertThatThrownBy(() -> places.put(4, new Place("FR", null)))
        .hasFieldOrPropertyWithValue("code", ErrorCodes.DUPLICATE);
    assertThat(places.by(PLACE, "DE", null)).hasSize(2);
    assertThat(store.findings())
        .extracting(Finding::code)
        .containsExactly(NodeWarning.OLD_DUPLICATES);
  }

  @Test
  void aRowWithoutAValueFailsAllReadsButThoseOfACommandBelowLevel15AndStaysSecret() {
    Index<String, Integer> number = Index.of("number", Integer.class, Integer::valueOf);
    Table<String, String> secrets = store.state().secrets();
    store.declareIndex(secrets, number, () -> 1);
    secrets.putAll(Map.of("ann", "1", "bob", "pin"));
    level = 14;

    assertThatThrownBy(() -> store.read(secrets.by(number, 1)::firstEntry))
        .hasMessageContaining("'number' of State.secrets cannot be read")
        .hasMessageNotContainingAny("bob", "pin")
        .hasRootCauseMessage("the function throws for the row ***");
    store.begin(/* mayWrite= */ true);
    assertThat(secrets.by(number)).hasSize(1);
    level = 15;
    assertThatThrownBy(secrets.between(number, 0, 9)::size).hasMessageContaining("unindexed(…)");
    secrets.unindexed(number).keySet().forEach(secrets::remove);
    assertThat(secrets.by(number)).hasSize(1);
  }
}
