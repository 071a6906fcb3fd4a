package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.StoredName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Currency;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

// These are the collections that applications use.
@SuppressWarnings({"JdkObsolete", "ArrayRecordComponent", "NonApiType"})
class CborStateTest {

  @StoredName("Plain")
  record Ordered(TreeMap<String, Long> sums, LinkedHashSet<String> tags) {}

  record Plain(Map<String, Long> sums, Set<String> tags) {}

  /** The warning of an unordered state advises this change. */
  @Test
  void hashesAlikeOnceAMapOrSetIsDeclaredWithAnOrder() {
    Ordered sorted =
        new Ordered(
            new TreeMap<>(Map.of("aa", 1L, "b", 2L)), new LinkedHashSet<>(List.of("z", "a")));

    assertThat(CborState.of(Ordered.class).digest(sorted))
        .isEqualTo(CborState.of(Plain.class).digest(new Plain(sorted.sums, sorted.tags)));
  }

  record Account(long balance, Set<String> tags) {}

  record Bank(Map<String, Account> accounts, List<String> log) {}

  @StoredName("Bank")
  record Later(
      Map<String, Account> accounts,
      List<String> log,
      Optional<Account> own,
      Timers<String> timers) {}

  record Sorted(TreeMap<String, Long> sums, EnumSet<DayOfWeek> days, byte[] bytes) {}

  record Price(BigDecimal amount, Currency in, DayOfWeek day) {}

  private static final CborState<Bank> BANKS =
      CborState.of(
          Bank.class,
          Converter.of(
              Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance));

  private static Bank bank(String... names) {
    Bank bank = BANKS.initial(new Bank(Map.of(), List.of()));
    for (String name : names) {
      bank.accounts().put(name, new Account(1, new LinkedHashSet<>(List.of("z", "y"))));
    }
    return bank;
  }

  private static InputStream written(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return new ByteArrayInputStream(out.toByteArray());
  }

  @Test
  void makesTheInitialStateMutableAndFixesAnUndefinedOrder() {
    Account account = new Account(0, Set.of("e", "d", "c", "b", "a"));

    Bank bank =
        BANKS.initial(
            new Bank(new HashMap<>(Map.of("q", account, "b", account, "c", account)), List.of()));
    bank.accounts().put("a", account);
    bank.log().add("opened");

    assertThat(bank.accounts().keySet()).containsExactly("b", "c", "q", "a");
    assertThat(bank.accounts().get("q").tags()).containsExactly("a", "b", "c", "d", "e");
    assertThat(BANKS.initial(bank("z", "a")).accounts().keySet()).containsExactly("z", "a");
  }

  @Test
  void restoresTheOrderAndSharesItsFormatWithCborSnapshots() throws IOException {
    CborSnapshots<Bank> plain = CborSnapshots.of(Bank.class);
    Bank bank = bank("z", "a");

    assertThat(BANKS.restore(written(BANKS.capture(bank)))).hasToString(bank.toString());
    assertThat(BANKS.restore(written(plain.capture(bank)))).isEqualTo(bank);
    assertThat(plain.restore(written(BANKS.capture(bank)))).isEqualTo(bank);
  }

  @Test
  void storesABareMap() throws IOException {
    CborState<Map<String, Account>> maps =
        CborState.of(GenericTypesTest.type(Bank.class, "accounts"));
    Map<String, Account> accounts = bank("z", "a").accounts();

    assertThat(maps.restore(written(maps.capture(accounts)))).hasToString(accounts.toString());
    assertThat(maps.unordered(new HashMap<>(accounts), 100)).contains("Map");
  }

  @Test
  void hasASizeAndDigestThatIgnoreOrderAndNewComponents() {
    Bank bank = bank("z", "a");
    CborState<Later> laters = CborState.of(Later.class);
    Later later = new Later(bank("a", "z").accounts(), List.of(), Optional.empty(), new Timers<>());

    assertThat(BANKS.size(bank, 100)).isEqualTo(6).isEqualTo(laters.size(later, Long.MAX_VALUE));
    assertThat(BANKS.digest(bank))
        .isEqualTo(laters.digest(later))
        .isEqualTo(CborSnapshots.of(Bank.class).digest(bank))
        .isNotEqualTo(BANKS.digest(bank("z")));
  }

  @Test
  void weighsLongTextsAndStopsCountingAtTheLimit() {
    assertThat(BANKS.size(new Bank(Map.of(), List.of("x".repeat(6400))), 1000)).isEqualTo(101);
    assertThat(BANKS.size(new Bank(Map.of(), Collections.nCopies(Integer.MAX_VALUE, "")), 10))
        .isEqualTo(11);
  }

  @Test
  void hashesLaterWhatTheStateWasBefore() {
    Bank bank = bank("z", "a");

    LongSupplier later = BANKS.digestLater(bank);
    bank.accounts().get("a").tags().clear();
    bank.accounts().remove("z");

    assertThat(later.getAsLong()).isEqualTo(BANKS.digest(bank("z", "a")));
  }

  private static Optional<String> unordered(Set<String> tags) {
    Bank bank = bank("a");
    bank.accounts().put("secret", new Account(0, tags));
    return BANKS.unordered(bank, 100);
  }

  @Test
  void findsCollectionsWhoseOrderIsNotShared() {
    for (Set<String> tags :
        List.of(
            new HashSet<String>(),
            new TreeSet<String>(),
            Set.of("a", "b"),
            Collections.unmodifiableSet(new HashSet<>(List.of("a", "b"))))) {
      assertThat(unordered(tags)).contains("Bank.accounts[*].tags");
    }
    assertThat(unordered(Set.of("a"))).isEmpty();
    assertThat(unordered(Collections.unmodifiableSet(new LinkedHashSet<>(List.of("a", "b")))))
        .isEmpty();
    assertThat(
            CborState.<Sorted>of(Sorted.class)
                .unordered(new Sorted(new TreeMap<>(), EnumSet.allOf(DayOfWeek.class), null), 100))
        .isEmpty();
  }

  @Test
  void findsMapsThatWorkAsCachesAndLeavesTheirOrder() {
    record Caches(Map<Integer, Integer> any, LinkedHashMap<Integer, Integer> linked) {}
    CborState<Caches> type = CborState.of(Caches.class);
    LinkedHashMap<Integer, Integer> plain = new LinkedHashMap<>(Map.of(1, 1, 2, 2));
    LinkedHashMap<Integer, Integer> recent = new LinkedHashMap<>(16, 0.75f, true);
    List.of(3, 1, 2).forEach(it -> recent.put(it, it));

    assertThat(type.unordered(new Caches(plain, plain), 100)).isEmpty();
    assertThat(type.unordered(new Caches(plain, recent), 100)).contains("Caches.linked");
    assertThat(type.unordered(new Caches(Collections.synchronizedMap(recent), plain), 100))
        .contains("Caches.any");
    assertThat(type.unordered(new Caches(new Recent(), plain), 100)).contains("Caches.any");
    assertThat(recent.keySet()).containsExactly(3, 1, 2);
  }

  @Test
  void refusesInitialCollectionsThatWouldStopDoingTheirJob() {
    record Work(Queue<String> queue, Set<String> tags) {}
    CborState<Work> type = CborState.of(Work.class);
    Set<String> sorted = Collections.synchronizedSet(new TreeSet<>());

    assertThat(type.initial(new Work(new LinkedBlockingQueue<>(List.of("a")), Set.of())).queue())
        .containsExactly("a");
    assertThatThrownBy(() -> type.initial(new Work(new LinkedBlockingQueue<>(2), Set.of())))
        .hasMessageContainingAll("Work.queue", "bound", "ArrayDeque");
    assertThatThrownBy(
            () -> type.initial(new Work(Collections.asLifoQueue(new ArrayDeque<>()), Set.of())))
        .hasMessageContaining("push()");
    assertThatThrownBy(() -> type.initial(new Work(new ArrayDeque<>(), sorted)))
        .hasMessageContainingAll("Work.tags", "SortedSet");
    assertThat(type.unordered(new Work(new LinkedBlockingQueue<>(2), Set.of()), 9))
        .contains("Work.queue");
    assertThat(type.unordered(new Work(new ArrayDeque<>(), Set.of()), 9)).isEmpty();
  }

  @Test
  void looksBehindTheWrappersOfACache() {
    record Seen(Map<Integer, Integer> map, Set<Integer> set) {}
    CborState<Seen> type = CborState.of(Seen.class);
    Map<Integer, Integer> plain = Collections.synchronizedMap(new LinkedHashMap<>(Map.of(1, 1)));
    Set<Integer> recent = Collections.newSetFromMap(new LinkedHashMap<>(16, 0.75f, true));

    assertThat(type.initial(new Seen(plain, Collections.singleton(2))))
        .isEqualTo(new Seen(Map.of(1, 1), Set.of(2)));
    assertThatThrownBy(
            () -> type.initial(new Seen(Collections.synchronizedMap(new Recent()), Set.of())))
        .hasMessageContainingAll("Seen.map", "evicts");
    assertThatThrownBy(() -> type.initial(new Seen(plain, recent)))
        .hasMessageContainingAll("Seen.set", "ordered by access");
    assertThat(type.unordered(new Seen(plain, recent), 9)).contains("Seen.set");
  }

  @Test
  void namesTheFirstDifference() {
    Bank richer = bank("a", "b");
    richer.accounts().put("b", new Account(2, richer.accounts().get("b").tags()));
    Bank logged = bank();
    logged.log().add("x".repeat(1000));

    assertThat(BANKS.difference(bank("a", "b"), bank("a", "b"))).isEmpty();
    assertThat(BANKS.difference(bank("a", "b"), richer))
        .contains("Bank.accounts[b].balance is 1 on one side and 2 on the other");
    assertThat(BANKS.difference(bank("a", "b"), bank("b", "a")).orElseThrow())
        .startsWith("Bank.accounts has another order: a comes first");
    assertThat(BANKS.difference(bank("b"), bank("a", "b")).orElseThrow())
        .startsWith("Bank.accounts[a] is absent on one side and Account[");
    assertThat(BANKS.difference(logged, bank()).orElseThrow())
        .startsWith("Bank.log[0] is xxx")
        .endsWith("... on one side and absent on the other")
        .hasSizeLessThan(200);
  }

  @Test
  void returnsImmutableValuesAndUnknownClassesAsTheyAre() {
    Price price = new Price(BigDecimal.ONE, Currency.getInstance("EUR"), DayOfWeek.MONDAY);
    for (Object value :
        List.of(
            price, List.of(price), Optional.of(price), new Account(1, Set.of()), new Object())) {
      assertThat(BANKS.detach(value)).isSameAs(value);
    }
  }

  private static final class Names extends ArrayList<String> {
    private static final long serialVersionUID = 1;
  }

  private static final class Recent extends LinkedHashMap<Integer, Integer> {
    private static final long serialVersionUID = 1;
    int limit = 1;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
      return size() > limit;
    }
  }

  private static final class Closed extends ArrayList<String> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean add(String element) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void keepsTheContentOfASubclassThatEvictsOrRefuses() {
    Recent recent = new Recent();
    recent.limit = 2;
    recent.putAll(Map.of(1, 1, 2, 2));
    Closed closed = new Closed();
    closed.addAll(List.of("a"));

    assertThat(BANKS.detach(recent).limit).isEqualTo(2);
    assertThat(BANKS.<Object>detach(recent)).isNotSameAs(recent).isEqualTo(Map.of(1, 1, 2, 2));
    assertThat(BANKS.<Object>detach(closed)).isNotSameAs(closed).isEqualTo(List.of("a"));
  }

  private static final class Team {
    final List<String> names;
    String note = "";

    Team(List<String> names) {
      this.names = names;
    }
  }

  private static final class Cents {
    final long amount;

    Cents(long amount) {
      this.amount = amount;
    }
  }

  record StoredTeam(List<String> names) {}

  record Club(Team team, Cents fee) {}

  @Test
  void copiesThroughAConverterWhatCanChange() {
    CborState<Club> clubs =
        CborState.of(
            Club.class,
            Converter.of(
                Team.class,
                StoredTeam.class,
                it -> new StoredTeam(Objects.requireNonNull(it.names)),
                it -> new Team(it.names())),
            Converter.of(Cents.class, Long.class, it -> it.amount, Cents::new));
    Club live = new Club(new Team(new ArrayList<>(List.of("ann"))), new Cents(5));
    Team refused = new Team(null);
    Team noted = new Team(List.of());
    noted.note = "not stored";

    Club copy = clubs.detach(live);
    live.team().names.clear();

    assertThat(copy.team().names).containsExactly("ann");
    assertThat(copy.fee()).isSameAs(live.fee());
    assertThat(clubs.detach(noted).note).isEqualTo("not stored");
    assertThat(clubs.detach(refused)).isSameAs(refused);
  }

  @Test
  void detachesViewsAndWhatRecordsContain() {
    Bank bank = bank("z", "a");
    Map<String, Account> accounts = bank.accounts();
    Timers<String> timers = new Timers<>();
    timers.schedule("a", 1);
    List<Object> live =
        List.of(
            bank,
            accounts.keySet(),
            accounts.values(),
            accounts.entrySet(),
            Collections.unmodifiableMap(accounts),
            Optional.of(accounts.get("a")),
            Map.entry("a", accounts.get("a")),
            timers);
    String before = live.toString();
    Account[] array = BANKS.detach(new Account[] {accounts.get("a")});

    List<Object> copies = BANKS.detach(live);
    accounts.get("a").tags().clear();
    accounts.clear();
    timers.cancel("a");

    assertThat(copies).hasToString(before);
    assertThat(array[0].tags()).containsExactly("z", "y");
  }

  @Test
  void keepsTheClassAndTheComparatorOfACollection() {
    TreeMap<String, Long> tree = new TreeMap<>(Map.of("a", 1L, "b", 2L));
    for (Object value :
        List.of(
            tree,
            new ConcurrentSkipListMap<>(tree.descendingMap()),
            new ConcurrentHashMap<>(tree),
            new HashMap<>(tree),
            new EnumMap<>(Map.of(DayOfWeek.MONDAY, 1)),
            EnumSet.of(DayOfWeek.MONDAY),
            new ArrayDeque<>(List.of(2, 1)),
            new LinkedList<>(List.of(2, 1)),
            new PriorityQueue<>(List.of(2, 1)),
            new Stack<String>(),
            new Names(),
            new BitSet(),
            new Tokens())) {
      assertThat(BANKS.detach(value))
          .isNotSameAs(value)
          .isInstanceOf(value.getClass())
          .hasToString(value.toString());
    }
    assertThat(BANKS.detach(tree.descendingKeySet()).first()).isEqualTo("b");
  }

  @Test
  void refusesWhatWouldReadTheStateLater() {
    List<Object> list = new ArrayList<>();
    Iterable<Object> lazy = () -> List.copyOf(list).iterator();
    for (Object value : List.of(list.stream(), Optional.of(list.iterator()), lazy)) {
      assertThatThrownBy(() -> BANKS.detach(value))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("collect the elements first");
    }
    list.add(list);
    assertThatThrownBy(() -> BANKS.detach(list)).hasMessageContaining("contains itself");
  }
}
