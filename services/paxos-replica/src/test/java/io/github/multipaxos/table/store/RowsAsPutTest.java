package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Rules TB2 and TB8: a row reads as it was put, and the digest does not depend on its order. */
class RowsAsPutTest {

  record Card(String number) {
    @Override
    public String number() {
      return "****" + number.substring(4);
    }
  }

  /** Its accessors copy, and undo what its constructor does. */
  record Price(long cents, List<byte[]> files) {
    Price {
      cents *= 100;
    }

    @Override
    public long cents() {
      return cents / 100;
    }

    @Override
    public List<byte[]> files() {
      return files.stream().map(byte[]::clone).toList();
    }
  }

  record Course(Set<String> waiting, Map<Integer, Set<Set<String>>> teams) {}

  record State(
      Table<Card, Card> cards,
      Cell<List<Card>> wallet,
      Deadlines<Card> expiry,
      Cell<Price> price,
      Table<Integer, Course> courses) {}

  private static final Card CARD = new Card("12345678");
  private static final Card MASKED = new Card(CARD.number());

  private final Store<State> store = newStore();
  private final Table<Integer, Course> courses = store.state().courses();

  private static Store<State> newStore() {
    return Stores.of(Store.schemaOf(State.class));
  }

  private static Set<String> linked(String... names) {
    return new LinkedHashSet<>(List.of(names));
  }

  private static Course courseOf(Set<String> one, Set<String> other) {
    Map<Integer, Set<Set<String>>> teams = new TreeMap<>(Collections.reverseOrder());
    teams.put(1, new LinkedHashSet<>(List.of(one, other)));
    teams.put(2, Set.of(one, other));
    return new Course(one, teams);
  }

  private static void assertRefused(ThrowingCallable put) {
    assertThatIllegalArgumentException()
        .isThrownBy(put)
        .withMessageContaining("the accessor Card.number()")
        .withMessageNotContaining("5678");
  }

  @Test
  void refusesAMaskInAValueAKeyACellAndATimer() {
    State state = store.state();

    assertRefused(() -> state.cards().put(MASKED, CARD));
    assertRefused(() -> state.cards().put(CARD, MASKED));
    assertRefused(() -> state.wallet().set(List.of(CARD)));
    assertRefused(() -> state.expiry().schedule(CARD, 1));

    assertThat(store.digest()).isZero();
    assertThat(state.cards().put(MASKED, MASKED)).isNull();
  }

  @Test
  void takesAccessorsThatLoseNothing() {
    store.state().price().set(new Price(3, List.of(new byte[] {1})));

    assertThat(store.state().price().get().orElseThrow().cents()).isEqualTo(3);
  }

  @Test
  void keepsTheOrderWhenARowIsCopiedExtendedAndRestored() throws IOException {
    courses.put(1, courseOf(linked("zoe", "annabel", "cy"), linked("b", "a")));
    Set<String> waiting = new LinkedHashSet<>(courses.get(1).waiting());
    waiting.add("bo");
    courses.put(1, new Course(waiting, courses.get(1).teams()));

    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    store.snapshot().writeTo(snapshot);
    Store<State> restored = newStore();
    restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));

    assertThat(restored.digest()).isEqualTo(store.digest());
    assertThat(List.of(courses.get(1), restored.state().courses().get(1)))
        .allSatisfy(
            it -> {
              assertThat(it.waiting()).containsExactly("zoe", "annabel", "cy", "bo");
              assertThat(it.teams().keySet()).containsExactly(2, 1);
              assertThat(it.teams().get(1)).hasToString("[[zoe, annabel, cy], [b, a]]");
            });
  }

  @Test
  void hasOneDigestForAllOrdersOfARow() {
    List<Long> digests = new ArrayList<>();

    for (Set<String> one : List.of(linked("a", "d"), linked("d", "a"), Set.of("a", "d"))) {
      for (Set<String> other : List.of(linked("b", "c"), linked("c", "b"))) {
        courses.put(1, courseOf(one, other));
        digests.add(store.digest());
      }
    }
    courses.remove(1);

    assertThat(digests).containsOnly(digests.get(0));
    assertThat(store.digest()).isZero();
  }

  record Team(Set<String> names, int rank) implements Comparable<Team> {
    @Override
    public int compareTo(Team other) {
      return Integer.compare(rank, other.rank);
    }
  }

  record League(Cell<SortedSet<Team>> teams) {}

  @Test
  void keepsTheOrderOfASetWithinASortedSet() {
    Cell<SortedSet<Team>> teams = Stores.of(Store.<League>schemaOf(League.class)).state().teams();

    teams.set(new TreeSet<>(List.of(new Team(linked("b", "a"), 1), new Team(Set.of("c", "d"), 2))));

    assertThat(teams.get().orElseThrow().first().names()).containsExactly("b", "a");
  }

  @Test
  void sortsAHashSetAndMarksOnlyAnotherOrder() {
    courses.put(1, new Course(new HashSet<>(List.of("aa", "z")), Map.of()));
    courses.put(2, new Course(linked("z", "aa"), Map.of()));
    courses.put(3, new Course(linked("aa", "z"), Map.of()));

    assertThat(courses.keySet())
        .map(it -> HexFormat.of().formatHex(StoredBytes.of(courses, it)))
        .containsExactly(
            "a16777616974696e67" + "82" + "617a626161",
            "a16777616974696e67" + "82" + "617a626161",
            "a16777616974696e67" + "9b0000000000000002" + "626161617a");
  }
}
