package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.tree.Tree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules IX1 to IX5, IX7 and IX8 on a store without a replica. */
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
  private static final Comparator<User> BY_GROUP =
      Comparator.comparingInt((User it) -> it.age / 10).thenComparing(User::mail);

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
      if (round % 4 == 0) {
        users.unindexed(MAIL).keySet().forEach(users::remove);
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
      if (all.stream().anyMatch(it -> it.mail.isEmpty())) {
        assertThatThrownBy(each.users.by(MAIL, "1")::size).hasMessageContaining("cannot be read");
      } else {
        assertThat(each.users.by(MAIL, "1").values())
            .containsExactlyElementsOf(all.stream().filter(it -> it.mail.equals("m1")).toList());
      }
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
    assertThat(store.findings())
        .hasSize(2)
        .allMatch(it -> it.message().matches(".*(: 1\\.|for 1 of the rows).*"));
    assertThat(store.findings())
        .extracting(Finding::code)
        .containsExactlyInAnyOrder(NodeWarning.UNSAFE_STATE, NodeWarning.OLD_DUPLICATES);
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

  /** Declares an index of the age, whose function behaves in another way from version 2 on. */
  private Index<User, Integer> declareMoody(String second) {
    Function<User, Integer> function =
        it ->
            version == 1 || it.age == 0
                ? (it.age == 0 ? null : Integer.valueOf(it.age))
                : switch (second) {
                  case "another" -> -it.age;
                  case "none" -> null;
                  case "exception" -> throw new IllegalStateException();
                  default -> throw new IllegalStateException(new NoClassDefFoundError());
                };
    Index<User, Integer> moody = Index.of("moody", Integer.class, function).unique();
    store.declareIndex(users, moody, () -> 1);
    return moody;
  }

  /** Only such a call goes on to read an index whose function has given two results. */
  private void beginCallOfLevel14() {
    store.followLevel(() -> false);
    store.begin(/* mayWrite= */ true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"another", "none", "exception"})
  void aSecondResultFailsEachQueryAndStopsTheStoreAtACommand(String second) {
    Index<User, Integer> moody = declareMoody(second);
    IntStream.range(0, 40).forEach(it -> users.put(it, new User("m" + it, it < 20 ? it : 0)));
    version = 2;
    users.remove(7);
    version = 1;

    assertThatThrownBy(() -> ids(users.by(moody)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("'moody' of State.users has given two results");
    assertThatThrownBy(() -> store.read(users.by(moody, 1)::size))
        .isInstanceOf(IllegalStateException.class);

    store.begin(/* mayWrite= */ true);
    users.put(50, new User("m50", 0));
    assertThatThrownBy(users.by(moody, 1)::size).isInstanceOf(StoreFailure.class);
    assertThatThrownBy(store::commit).isInstanceOf(StoreFailure.class);
  }

  @Test
  void aSecondResultInAUniqueIndexStopsTheStoreBeforeItAdmitsADuplicate() {
    Index<User, Integer> moody =
        Index.of("moody", Integer.class, (User it) -> version * it.age).unique();
    store.declareIndex(users, moody, () -> 1);
    users.putAll(Map.of(1, new User("m1", 1), 3, new User("m3", 3)));
    version = 2;
    users.remove(1);
    store.begin(/* mayWrite= */ true);

    assertThatThrownBy(() -> users.put(4, new User("m4", 3))).isInstanceOf(StoreFailure.class);
  }

  private int entriesOfMoody() {
    return store.sizes().stream()
        .filter(it -> it.place().contains("'moody'"))
        .mapToInt(Store.Size::rows)
        .sum();
  }

  @ParameterizedTest
  @ValueSource(strings = {"another", "none", "exception"})
  void aFunctionThatChangesItsMindCausesAWarningAndNoRemovedRowIsReturned(String second) {
    Index<User, Integer> moody = declareMoody(second);
    IntStream.range(0, 40).forEach(it -> users.put(it, new User("m" + it, it < 20 ? it : 0)));
    version = 2;

    users.remove(7);
    version = 1;
    beginCallOfLevel14();

    assertThat(ids(users.by(moody))).hasSize(18).doesNotContain(7);
    assertThat(users.by(moody).size()).isEqualTo(18);
    assertThat(users.by(moody, 7).isEmpty()).isTrue();
    assertThat(users.by(moody).containsKey(new Indexed<>(7, 7))).isFalse();
    assertThat(store.findings())
        .anyMatch(it -> it.message().contains("'moody' of State.users has given two results"));
    users.put(50, new User("m50", 7));
    assertThat(ids(users.by(moody, 7))).containsExactly(50);
  }

  @Test
  void aKeyThatIsUsedAgainIsNotShownUnderItsStaleEntry() {
    Index<User, Integer> moody = declareMoody("another");
    IntStream.range(1, 100).forEach(it -> users.put(it, new User("m" + it, it)));
    version = 2;
    users.remove(90);
    version = 1;
    beginCallOfLevel14();

    users.put(90, new User("m90", 200));

    assertThat(users.by(moody, 90).values()).isEmpty();
    assertThat(ids(users.by(moody))).hasSize(99).doesNotHaveDuplicates();
  }

  @Test
  void laterWritesRemoveStaleEntriesAndSoDoesAnErasure() {
    Index<User, Integer> moody = declareMoody("another");
    IntStream.range(1, 200).forEach(it -> users.put(it, new User("m" + it, it)));
    version = 2;
    users.remove(150);
    version = 1;
    assertThat(entriesOfMoody()).isEqualTo(199);

    IntStream.range(0, 30).forEach(it -> users.put(1, new User("m" + it, 1)));

    assertThat(entriesOfMoody()).isEqualTo(198);
    beginCallOfLevel14();
    assertThat(ids(users.by(moody))).containsExactlyElementsOf(users.keySet());
    store.commit();
    if (store.backing().isOnDisk()) {
      version = 2;
      users.remove(199);
      version = 1;
      int before = entriesOfMoody();
      sweep();
      assertThat(entriesOfMoody()).isEqualTo(before - 1);
    }
  }

  private int sweep() {
    int steps = 0;
    for (var sweep = store.backing().beginSweep(); sweep.step(); ) {
      steps++;
    }
    return steps;
  }

  @Test
  void theFirstStreamSkipsAStaleEntryForWhichALeftOutRowMakesUpInTheSize() {
    Index<User, Integer> moody = declareMoody("none");
    IntStream.range(0, 3).forEach(it -> users.put(it, new User("m" + it, it)));
    version = 2;
    users.remove(2);
    version = 1;
    beginCallOfLevel14();

    assertThat(users.by(moody).values().stream().map(User::age).toList()).containsExactly(1);
    assertThat(users.by(moody).keySet().stream().count()).isOne();
  }

  @Test
  void rowsThatAreLeftOutRestoredAndUndoneCauseNoWarning() throws IOException {
    users.putAll(Map.of(1, new User("-", 1), 2, new User("-", 2), 3, new User("ma", 3)));
    Store<State> restored = restoredWith(List.of(MAIL));
    Table<Integer, User> rows = restored.state().users();
    restored.begin(/* mayWrite= */ true);
    rows.put(4, new User("-", 4));
    rows.remove(1);
    restored.undo();

    rows.remove(1);
    rows.put(2, new User("mb", 2));

    assertThat(ids(rows.by(MAIL))).containsExactly(3, 2);
    assertThat(restored.unreliableIndex()).isEmpty();
  }

  @Test
  void anErasureFindsInStepsAStaleEntryThatNobodyHasNoticed() {
    declareMoody("none");
    IntStream.range(0, 200).forEach(it -> users.put(it, new User("m" + it, it < 5 ? 0 : it)));
    version = 2;
    users.remove(199);
    version = 1;
    assertThat(store.unreliableIndex()).isEmpty();
    assertThat(entriesOfMoody()).isEqualTo(195);

    assertThat(sweep()).isGreaterThan(10);

    assertThat(entriesOfMoody()).isEqualTo(194);
    assertThat(store.unreliableIndex()).isPresent();
  }

  @Test
  void aSampleOfTheUpdatesThatKeepTheIndexedValueNoticesASecondResult() {
    declareMoody("another");
    users.put(1, new User("ma", 1));
    users.put(1, new User("mb", 1));
    version = 2;

    IntStream.range(0, 64).forEach(it -> users.put(1, new User("m" + it, 1)));

    assertThat(store.unreliableIndex()).isPresent();
  }

  @Test
  void anIndexThatIsMostlyScannedSharesTheRowsAndStillFollowsEachChange() {
    IntStream.range(0, 400).forEach(it -> users.put(it, new User("m" + it, 1)));
    Tree.Cursor before = Rows.of(users).indexes().get(0).entries().tree().scan(KeyRange.ALL, true);
    assertThat(before.advance() && before.value().length == 0).isTrue();

    for (int round = 0; round < 24; round++) {
      store.begin(/* mayWrite= */ true);
      for (int id = round; id < 400; id += 20) {
        users.put(id, new User("m" + id, round % 12));
      }
      if (round % 3 == 0) {
        store.undo();
      } else {
        store.commit();
      }
      assertThat(new HashSet<>(users.by(GROUP).values())).isEqualTo(new HashSet<>(users.values()));
    }

    Tree.Cursor entry = Rows.of(users).indexes().get(0).entries().tree().scan(KeyRange.ALL, true);
    while (entry.advance()) {
      assertThat(entry.value().length == 0).isEqualTo(store.backing().isOnDisk());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anIndexEqualsAScanWhileItBeginsToShareItsRows(long seed) throws IOException {
    Random random = new Random(seed);
    Map<Integer, User> model = new TreeMap<>();
    IntStream.range(0, 300).forEach(it -> model.put(it, new User("m" + it % 7, it % 50)));
    users.putAll(model);
    List<Runnable> checksOfVersions = new ArrayList<>();
    Set<String> stages = new HashSet<>();
    for (int call = 0; call < 24; call++) {
      Map<Integer, User> before = new TreeMap<>(model);
      Map<Integer, User> saved = before;
      store.begin(/* mayWrite= */ true);
      Store<State>.Savepoint savepoint = store.savepoint();
      for (int part = 0; part < 3; part++) {
        // So many writes make the journal keep a version in place of its steps.
        for (int left = random.nextInt(8) == 0 ? 300 : 8; left > 0; left--) {
          changeBoth(model, random);
        }
        if (random.nextInt(3) == 0) {
          Map<Integer, User> then = new TreeMap<>(model);
          State whole = SCHEMA.type().detach(store.state());
          var range = SCHEMA.type().detach(users.by(GROUP, 2));
          assertIndexesShow(users, then);
          checksOfVersions.add(() -> assertIndexesShow(whole.users, then));
          checksOfVersions.add(() -> assertShows(range, then, it -> it.age / 10 == 2, BY_GROUP));
        }
        if (random.nextBoolean()) {
          savepoint = store.savepoint();
          saved = new TreeMap<>(model);
        } else if (random.nextBoolean()) {
          if (random.nextInt(3) == 0) {
            users.clear();
          }
          savepoint.rollBack();
          model.clear();
          model.putAll(saved);
        }
      }
      if (random.nextInt(4) == 0) {
        store.undo();
        model.clear();
        model.putAll(before);
      } else {
        store.commit();
      }
      assertIndexesShow(users, model);
      IndexUse use = Rows.of(users).indexes().get(0).function().use;
      stages.add(!use.sharesRows() ? "looks up" : use.unfilled != null ? "fills" : "shares");
    }

    checksOfVersions.forEach(Runnable::run);
    assertThat(stages).hasSize(store.backing().isOnDisk() ? 1 : 3);
    assertThat(store.unreliableIndex()).isEmpty();
    assertThat(store.indexUnlike(restoredWith(List.of(MAIL, GROUP)))).isEmpty();
  }

  /** Half of the changes keep both indexed values. */
  private void changeBoth(Map<Integer, User> model, Random random) {
    int id = random.nextInt(320);
    int kind = random.nextInt(10);
    User old = model.get(id);
    if (kind == 0) {
      assertThat(users.remove(id)).isEqualTo(model.remove(id));
    } else {
      User user =
          old != null && kind > 4
              ? new User(old.mail, old.age / 10 * 10 + random.nextInt(10))
              : new User(kind == 1 ? "-" : "m" + random.nextInt(7), random.nextInt(50));
      assertThat(users.put(id, user)).isEqualTo(model.put(id, user));
    }
  }

  private static void assertIndexesShow(Table<Integer, User> table, Map<Integer, User> model) {
    assertShows(table.by(GROUP), model, it -> true, BY_GROUP);
    assertShows(
        table.by(MAIL), model, it -> !it.mail.equals("-"), Comparator.comparing(User::mail));
  }

  private static void assertShows(
      Table<? extends Indexed<?, Integer>, User> index,
      Map<Integer, User> model,
      Predicate<User> filter,
      Comparator<User> order) {
    List<Map.Entry<Integer, User>> shown = new ArrayList<>();
    index.forEach((key, user) -> shown.add(Map.entry(key.key(), user)));
    assertThat(shown)
        .isEqualTo(
            model.entrySet().stream()
                .filter(it -> filter.test(it.getValue()))
                .sorted(Map.Entry.comparingByValue(order))
                .toList());
    assertThat(index.size()).isEqualTo(shown.size());
  }

  /** The JDK skips the steps before {@code count()} if the stream knows its size. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStreamRunsTheSameStepsAfterARestore(boolean leavesOutARow) throws IOException {
    users.putAll(Map.of(1, new User("ma", 1), 2, new User("-", 2)));
    users.put(2, new User(leavesOutARow ? "-" : "mb", 3));
    List<User> running = new ArrayList<>();
    List<User> restored = new ArrayList<>();
    Table<Integer, User> other = restoredWith(List.of(MAIL)).state().users();

    assertThat(users.by(MAIL).values().stream().map(running::add).count())
        .isEqualTo(other.by(MAIL).values().stream().map(restored::add).count());

    assertThat(running).isEqualTo(restored);
  }

  @Test
  void theVersionOfAShortRangeKeepsItsRowsButNotTheTable() {
    IntStream.range(0, 200).forEach(it -> users.put(it, new User("m" + it, it)));
    Table<Indexed<Group, Integer>, User> teens = SCHEMA.type().detach(users.by(GROUP, 1));

    users.clear();

    assertThat(teens.values()).hasSize(10).allMatch(it -> it.age / 10 == 1);
    assertThat(Rows.of(teens).tree() instanceof JoinedIndex).isEqualTo(store.backing().isOnDisk());
  }

  @Test
  void aCallSeesItsOwnChangesOfAFewRowsThroughSavepointsAndScans() throws IOException {
    Random random = new Random(3);
    Map<Integer, User> model = new TreeMap<>();
    for (int call = 0; call < 150; call++) {
      store.begin(/* mayWrite= */ true);
      Store<State>.Savepoint savepoint = store.savepoint();
      Map<Integer, User> saved = new TreeMap<>(model);
      int first = 1000 + random.nextInt(80);
      for (int step = 0; step < 30; step++) {
        int id = first + random.nextInt(5);
        User user = new User("m" + random.nextInt(3), random.nextInt(20));
        switch (random.nextInt(16)) {
          case 0 -> assertThat(users.remove(id)).isEqualTo(model.remove(id));
          case 1 ->
              assertThat(users.by(MAIL).values())
                  .containsExactlyInAnyOrderElementsOf(model.values());
          case 2 -> {
            savepoint.rollBack();
            model = new TreeMap<>(saved);
          }
          case 3, 4, 5, 6, 7, 8 -> assertThat(users.put(id, user)).isEqualTo(model.put(id, user));
          default -> assertThat(users.get(id)).isEqualTo(model.get(id));
        }
      }
      store.commit();
    }

    assertThat(users).isEqualTo(model);
    Store<State> restored = restoredWith(List.of(MAIL, GROUP));
    assertThat(restored.digest()).isEqualTo(store.digest());
    assertThat(store.indexUnlike(restored)).isEmpty();
  }

  @Test
  void anErrorInAFunctionStopsTheStoreAlsoIfTheCallCatchesThat() {
    declareMoody("error");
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
    store.begin(/* mayWrite= */ true);
    assertThat(users.merge(2, given, (old, it) -> it).mail).isNotSameAs(given.mail);
    assertThat(users.get(2)).isNotSameAs(users.get(2));
    store.commit();
    assertThat(users.by(same, false)).hasSize(2);
  }
}
