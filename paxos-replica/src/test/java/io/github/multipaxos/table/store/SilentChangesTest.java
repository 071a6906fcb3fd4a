package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.schema.Schema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SilentChangesTest {
  record Card(String number) {
    @Override
    public String number() {
      return "****" + number.substring(4);
    }
  }

  record Course(Set<String> waiting, Map<Integer, String> bids, List<byte[]> files) {
    @Override
    public List<byte[]> files() {
      return files.stream().map(byte[]::clone).toList();
    }
  }

  record State(Table<Card, Long> byCard, Cell<List<Card>> cards, Cell<Course> course) {}

  private static final Card CARD = new Card("12345678");

  private final Store<State> store = Stores.of(Store.schemaOf(State.class));

  private static List<String> logOfTwo(Runnable call) {
    List<String> log = new ArrayList<>();
    return AsyncLogger.diverted(
        log::add,
        () -> {
          call.run();
          call.run();
          return log;
        });
  }

  private List<String> logOfTwoWrites(Runnable write) {
    store.setGuarded(true);
    return logOfTwo(
        () -> {
          store.begin(/* mayWrite= */ true);
          write.run();
          store.commit();
        });
  }

  private static void assertWarnsOfCard(List<String> log) {
    assertThat(log).singleElement().asString().contains("Card.number()").doesNotContain("5678");
  }

  @Test
  void warnsOnceOfAMaskInARowAndStoresItAsBefore() {
    assertWarnsOfCard(logOfTwoWrites(() -> store.state().cards().set(List.of(CARD))));
    store.setGuarded(false);
    assertThat(store.state().cards().toString()).contains("****5678");
  }

  @Test
  void warnsOfAMaskInAKey() {
    assertWarnsOfCard(logOfTwoWrites(() -> store.state().byCard().put(CARD, 1L)));
  }

  @Test
  void warnsOfAMaskInACommandButNotInAnAnswer() {
    Codec<Card> codec = CborCodec.of(Card.class);

    assertThat(logOfTwo(() -> assertThat(codec.withNulls().encode(CARD)).isNotEmpty())).isEmpty();
    assertWarnsOfCard(logOfTwo(() -> assertThat(codec.encode(CARD)).isNotEmpty()));
  }

  @Test
  void warnsOnceOfEachLostOrder() {
    Course course =
        new Course(
            new LinkedHashSet<>(List.of("annabel", "cy")),
            new TreeMap<>(Map.of(-1, "", 1, "")),
            List.of());

    assertThat(logOfTwoWrites(() -> store.state().course().set(course)))
        .satisfiesExactly(
            it -> assertThat(it).contains("Course.bids has lost its order"),
            it -> assertThat(it).contains("Course.waiting has lost its order"));
  }

  @Test
  void acceptsAnOrderThatTheConstructorBringsBack() {
    record Tags(Set<String> all) {
      Tags {
        all = new TreeSet<>(all);
      }
    }
    record Tagged(Cell<Tags> tags) {}
    Schema<Tagged> schema = Store.schemaOf(Tagged.class);

    Stores.of(schema).state().tags().set(new Tags(Set.of("aa", "b")));

    assertThat(schema.changes().messages()).isEmpty();
  }

  @Test
  void acceptsADefensiveCopyAKeptOrderAndASetWithoutOrder() {
    store
        .state()
        .course()
        .set(
            new Course(
                new HashSet<>(List.of("aa", "z")),
                new TreeMap<>(Map.of(1, "", 2, "")),
                List.of(new byte[] {1})));

    assertThat(store.silentChanges()).isEmpty();
  }
}
