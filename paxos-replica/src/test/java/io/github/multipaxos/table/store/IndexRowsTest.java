package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.Schema;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules IX1 to IX5 on a store without a replica. */
class IndexRowsTest {

  record User(String mail, int age) {}

  record Group(long decade, String mail) {}

  record State(Table<Integer, User> users) {}

  private static final Schema<State> SCHEMA = Store.schemaOf(State.class);
  private static final Index<User, String> MAIL =
      Index.of("mail", String.class, (User it) -> it.mail.equals("-") ? null : it.mail.substring(1))
          .uniqueWhen(version -> version >= 2);
  private static final Index<User, Group> GROUP =
      Index.of("group", Group.class, it -> new Group(it.age / 10, it.mail));

  private int version = 1;
  private final Store<State> store = storeWith(List.of(GROUP, MAIL));
  private final Table<Integer, User> users = store.state().users();

  private Store<State> storeWith(List<Index<User, ?>> indexes) {
    Store<State> created = Stores.of(SCHEMA);
    indexes.forEach(it -> created.declareIndex(created.state().users(), it, () -> version));
    return created;
  }

  private Store<State> restoredWith(List<Index<User, ?>> indexes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    SCHEMA.type().capture(store.version()).writeTo(bytes);
    Store<State> other = storeWith(indexes);
    other.restore(new ByteArrayInputStream(bytes.toByteArray()));
    return other;
  }

  private static List<Integer> ids(Table<? extends Indexed<?, Integer>, User> rows) {
    return rows.keySet().stream().<Integer>map(Indexed::key).toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aMaintainedIndexEqualsARebuiltOneAndAFilter(long seed) throws IOException {
    Random random = new Random(seed);
    List<State> kept = new ArrayList<>();
    for (int round = 0; round < 120; round++) {
      version = 1 + random.nextInt(2);
      Map<Integer, User> before = new TreeMap<>(users);
      store.begin(/* mayWrite= */ true);
      for (int step = random.nextInt(round % 10 == 0 ? 300 : 8); step > 0; step--) {
        change(random);
      }
      kept.add(SCHEMA.type().detach(store.state()));
      if (random.nextInt(3) == 0) {
        store.undo();
        assertThat(users).isEqualTo(before);
      } else {
        store.commit();
      }

      assertThat(store.indexUnlike(restoredWith(List.of(MAIL, GROUP)))).isEmpty();
    }
    assertThat(restoredWith(List.of()).digest()).isEqualTo(store.digest());
    for (State each : kept) {
      Collection<User> all = each.users.values();
      assertThat(each.users.by(MAIL, "1").values())
          .containsExactlyElementsOf(all.stream().filter(it -> it.mail.equals("m1")).toList());
      assertThat(each.users.unindexed(MAIL).values())
          .containsExactlyElementsOf(all.stream().filter(it -> it.mail.isEmpty()).toList());
    }
  }

  private void change(Random random) {
    int id = random.nextInt(120);
    int kind = random.nextInt(400);
    String mail = kind % 10 == 0 ? "" : kind % 10 == 1 ? "-" : "m" + random.nextInt(30);
    if (kind == 0) {
      users.clear();
    } else if (kind < 60) {
      users.subMap(id, id + 2).clear();
    } else {
      boolean isKept = users.containsKey(id) && users.get(id).mail.equals(mail);
      boolean isTaken =
          !isKept
              && !mail.equals("-")
              && users.values().stream().anyMatch(it -> it.mail.equals(mail));
      Throwable thrown = catchThrowable(() -> users.put(id, new User(mail, random.nextInt(50))));
      assertThat(thrown != null).isEqualTo(version == 2 && (isTaken || mail.isEmpty()));
    }
  }

  @Test
  void findsWholeValuesFirstComponentsRangesAndPages() {
    var live = users.by(GROUP, 3);
    users.putAll(
        Map.of(
            1,
            new User("mb", 31),
            2,
            new User("mab", 32),
            3,
            new User("ma", 40),
            4,
            new User("ma", 45)));

    assertThat(ids(users.by(MAIL))).containsExactly(3, 4, 2, 1);
    assertThat(ids(users.by(MAIL, "a").descendingMap())).containsExactly(4, 3);
    assertThat(ids(users.by(MAIL, "a").tailMap(new Indexed<>("a", 3), false))).containsExactly(4);
    assertThat(ids(users.between(MAIL, "ab", "b"))).containsExactly(2);
    assertThat(ids(users.by(GROUP, new Group(3, "mb")))).containsExactly(1);
    assertThat(ids(live)).containsExactly(2, 1);
    live.forEach((key, user) -> users.put(key.key(), new User(user.mail + "z", user.age)));
    assertThat(live.values()).extracting(User::mail).containsExactly("mabz", "mbz");
  }

  @Test
  void aDuplicateIsRefusedWithoutItsValueAndEarlierOnesAreCounted() {
    users.putAll(Map.of(1, new User("msecret", 1), 2, new User("msecret", 2), 3, new User("", 3)));
    version = 2;
    long digest = store.digest();

    assertThatThrownBy(() -> users.put(3, new User("msecret", 99)))
        .hasFieldOrPropertyWithValue("code", ErrorCodes.DUPLICATE)
        .hasMessageContaining("'mail' of State.users")
        .hasMessageNotContaining("secret");
    assertThat(store.digest()).isEqualTo(digest);
    assertThat(users.by(GROUP, 9)).isEmpty();
    assertThat(store.findings()).hasSize(2).allMatch(it -> it.message().contains(": 1. "));
    version = 1;
    assertThat(store.findings().toString())
        .contains("newestCommandVersion()")
        .doesNotContain("repeat");
    version = 2;
    users.tailMap(2).clear();
    assertThat(store.findings()).isEmpty();
  }

  @Test
  void eachMistakeInAUseIsNamed() {
    assertThatThrownBy(() -> users.by(Index.of("mail", String.class, User::mail)))
        .hasMessageContaining("declareIndex");
    assertThatThrownBy(() -> users.headMap(5).by(MAIL)).hasMessageContaining("whole table");
    assertThatThrownBy(() -> users.by(MAIL, 5))
        .hasMessageContaining("'mail' of State.users cannot be searched by [Integer]");
    assertThatThrownBy(() -> users.by(MAIL, (Object) null)).hasMessageContaining("no nulls");
    assertThatThrownBy(() -> users.between(MAIL, "b", "a")).hasMessageContaining("swap");
    assertThatThrownBy(() -> users.by(MAIL).clear()).hasMessageContaining("in its table");
    assertThatThrownBy(() -> storeWith(List.of(MAIL, MAIL))).hasMessageContaining("twice");
    assertThatThrownBy(() -> storeWith(List.of(Index.of("real", Double.class, it -> 0.5))))
        .hasMessageContaining("'real' of State.users: Double cannot be a key");
  }

  @Test
  void aFunctionCannotReadTablesButGetsALargeStack() {
    Index<User, Integer> reading = Index.of("reading", int.class, it -> users.size());
    Index<User, Boolean> deep = Index.of("deep", Boolean.class, it -> it.mail.matches("(a|b)*"));
    Index<User, Boolean> endless =
        Index.of(
            "endless",
            Boolean.class,
            it -> {
              throw new InternalError(new StackOverflowError());
            });
    List.of(reading, deep, endless).forEach(it -> store.declareIndex(users, it, () -> 1));

    users.put(1, new User("ab".repeat(8000), 1));

    assertThat(users.unindexed(reading)).containsOnlyKeys(1);
    assertThat(users.unindexed(endless)).containsOnlyKeys(1);
    assertThat(ids(users.by(deep, true))).containsExactly(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"another", "none", "exception", "error"})
  void aFunctionThatChangesItsMindStopsTheStoreAlsoIfTheCallCatchesThat(String second) {
    Function<User, Integer> function =
        it ->
            version == 1
                ? Integer.valueOf(1)
                : switch (second) {
                  case "another" -> 2;
                  case "none" -> null;
                  case "exception" -> throw new IllegalStateException();
                  default -> throw new IllegalStateException(new NoClassDefFoundError());
                };
    store.declareIndex(users, Index.of("moody", Integer.class, function), () -> 1);
    users.put(1, new User("ma", 1));
    version = 2;
    store.begin(/* mayWrite= */ true);

    Throwable failure = catchThrowable(() -> users.remove(1));

    assertThat(failure).isInstanceOf(StoreFailure.class).hasMessageContaining("'moody'");
    assertThatThrownBy(store::commit).isSameAs(failure);
    assertThatThrownBy(store::digest).isSameAs(failure);
    assertThatThrownBy(store::version).isSameAs(failure);
    assertThatThrownBy(() -> store.begin(/* mayWrite= */ false)).isSameAs(failure);
  }

  @Test
  @SuppressWarnings("ReferenceEquality") // an application may compare in this way
  void neitherAFunctionNorTheCallerOfMergeGetsTheGivenObjects() {
    User given = new User("ma", 1);
    Index<User, Boolean> same = Index.of("same", Boolean.class, it -> it.mail == given.mail);
    store.declareIndex(users, same, () -> 1);

    assertThat(users.merge(1, given, (old, it) -> it).mail).isNotSameAs(given.mail);
    assertThat(users.by(same, false)).hasSize(1);
  }
}
