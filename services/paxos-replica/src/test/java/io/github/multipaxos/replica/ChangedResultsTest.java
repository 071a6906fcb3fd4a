package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.check.SavedReleases;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build compares what clients get: results, codes and events (rule RL7). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedResultsTest {

  record State(Table<String, Long> rows) {}

  record Paid(long amount, Optional<String> note) {}

  /** What the releases share. A subclass overrides the part that it changes. */
  abstract static class Till<C> extends TableMachine<State, C, Object> {
    long total(long amount) {
      return amount;
    }

    String code() {
      return "NO_AMOUNT";
    }

    void announce(long amount) {
      publish("paid", new Paid(amount, Optional.empty()));
    }

    void beforeRefusal() {
      publish("undone", new Paid(0, Optional.empty()));
    }

    @Override
    protected Class<?> eventType() {
      return Paid.class;
    }
  }

  record Pay(long amount)
      implements First.Request,
          Added.Request,
          Renamed.Request,
          Harmless.Request,
          Retyped.Request,
          OtherQuery.Request,
          Shortened.Request,
          Counting.Request,
          Command<Till<?>, Long> {
    @Override
    public Long applyTo(Till<?> till, Moment at) {
      if (amount == 0) {
        till.beforeRefusal();
        throw new RefusedException("no amount").withCode(till.code());
      }
      till.announce(amount);
      return till.total(amount);
    }
  }

  record Line(String article) {}

  record Receipt(long amount, Optional<String> declined, Set<Line> lines, Map<Line, Long> prices) {}

  record Ship(int order)
      implements First.Request, Added.Request, OtherQuery.Request, Command<Till<?>, Receipt> {
    @Override
    public Receipt applyTo(Till<?> till, Moment at) {
      return new Receipt(
          till.total(order),
          Optional.of("too far"),
          Set.of(new Line("a"), new Line("b")),
          Map.of(new Line("a"), 1L));
    }
  }

  record Count() implements First.Request, Added.Request, Query<State, Integer> {
    @Override
    public Integer readFrom(State state, Moment at) {
      return state.rows().size();
    }
  }

  static class First extends Till<First.Request> {
    sealed interface Request {}
  }

  static class Added extends Till<Added.Request> {
    sealed interface Request {}

    record Close() implements Request, Command<Object, Boolean> {
      @Override
      public Boolean applyTo(Object machine, Moment at) {
        return true;
      }
    }
  }

  static class Renamed extends Till<Renamed.Request> {
    sealed interface Request {}

    record Receipt(long amount, Optional<String> why, Set<Line> lines, Map<Line, Long> prices) {}

    record Ship(int order) implements Request, Command<Object, Receipt> {
      @Override
      public Receipt applyTo(Object machine, Moment at) {
        return new Receipt(order, Optional.empty(), Set.of(), Map.of());
      }
    }
  }

  /** Renames with the stored names, adds components, and drops the query. */
  static class Harmless extends Till<Harmless.Request> {
    sealed interface Request {}

    record Line(@DefaultValue("0") int at, String article) {}

    @StoredName("Receipt")
    record Bill(
        long amount,
        @StoredName("declined") Optional<String> why,
        Set<Line> lines,
        Map<Line, Long> prices,
        Optional<String> carrier) {}

    @StoredName("Ship")
    record Send(int order) implements Request, Command<Harmless, Bill> {
      @Override
      public Bill applyTo(Harmless till, Moment at) {
        return new Bill(
            order,
            till.why(),
            Set.of(new Line(2, "a"), new Line(1, "b")),
            Map.of(new Line(2, "a"), 1L),
            Optional.of("post"));
      }
    }

    Optional<String> why() {
      return Optional.of("too far");
    }
  }

  static class Retyped extends Till<Retyped.Request> {
    sealed interface Request {}

    record Ship(int order) implements Request, Command<Object, List<String>> {
      @Override
      public List<String> applyTo(Object machine, Moment at) {
        return List.of("shipped");
      }
    }
  }

  static class OtherQuery extends Till<OtherQuery.Request> {
    sealed interface Request {}

    record Count() implements Request, Query<State, String> {
      @Override
      public String readFrom(State state, Moment at) {
        return "none";
      }
    }
  }

  static class Shortened extends Till<Shortened.Request> {
    sealed interface Request {}

    @RemovedComponents("declined")
    record Receipt(long amount, Set<Line> lines, Map<Line, Long> prices) {}

    record Ship(int order) implements Request, Command<Object, Receipt> {
      @Override
      public Receipt applyTo(Object machine, Moment at) {
        return new Receipt(order, Set.of(new Line("a"), new Line("b")), Map.of(new Line("a"), 1L));
      }
    }
  }

  static class Counting extends Till<Counting.Request> {
    sealed interface Request {}

    record Ship(int order) implements Request, Command<Object, Long> {
      @Override
      public Long applyTo(Object machine, Moment at) {
        return 1L;
      }
    }
  }

  static class Quoting extends Till<Quoting.Request> {
    sealed interface Request {}

    record Quote(long fee, double total, List<String> payers, Set<String> tags) {}

    record Ask() implements Request, Command<Object, Quote> {
      @Override
      public Quote applyTo(Object machine, Moment at) {
        return new Quote(0, 1234567.89, List.of("ann", "bob"), Set.of("a"));
      }
    }
  }

  static class Requoting extends Till<Requoting.Request> {
    sealed interface Request {}

    record Quote(
        @DefaultValue("0") long fee,
        double total,
        List<String> payers,
        Set<String> tags,
        Optional<String> note) {}

    record Ask() implements Request, Command<Requoting, Quote> {
      @Override
      public Quote applyTo(Requoting till, Moment at) {
        return new Quote(0, till.total, till.payers, Set.of("a"), Optional.empty());
      }
    }

    private final double total;
    private final List<String> payers;

    Requoting(double total, String... payers) {
      this.total = total;
      this.payers = List.of(payers);
    }
  }

  @TempDir private static Path present;
  @TempDir private static Path earlier;

  @BeforeAll
  static void saveTheFirstRelease() throws IOException {
    try (var cluster = TestCluster.start(First::new)) {
      for (int repeats = 0; repeats < 2; repeats++) {
        cluster
            .replica(1)
            .client()
            .call(new Pay(50), CallOptions.defaults().withKey("key", Duration.ofDays(1)))
            .join();
      }
      cluster.propose(new Pay(0)).exceptionally(refusal -> 0L).join();
      cluster.propose(new Ship(1)).join();
      cluster.propose(new Ship(2)).join();
      cluster.saveRelease(present.resolve("1.0"));
    }
    EarlierFormat.rewrite(Files.copy(present.resolve("1.0"), earlier.resolve("1.0")));
  }

  private static <C> List<String> warningsOf(Path releases, Supplier<? extends Till<C>> machines)
      throws IOException {
    List<String> warnings = new ArrayList<>();
    new SavedReleases<State, C, Object>(machines, warnings::add).checkAll(releases);
    return warnings;
  }

  private static <C> AbstractThrowableAssert<?, ?> refusalOf(
      Path releases, Supplier<? extends Till<C>> machines) {
    return assertThatThrownBy(() -> warningsOf(releases, machines))
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageNotContaining("delete");
  }

  @Test
  void anAddedCommandHidesNoChangedResult() throws IOException {
    class Wrong extends Added {
      @Override
      long total(long amount) {
        return 0;
      }
    }

    for (Path releases : List.of(present, earlier)) {
      assertThat(warningsOf(releases, First::new)).isEmpty();
      assertThat(warningsOf(releases, Added::new)).last().asString().contains("[Close]");
      refusalOf(releases, Wrong::new)
          .hasMessageContainingAll("returns 0", "has returned 50", "commandVersion() >= 2");
    }
  }

  @Test
  void theTextOfAResultInAnEarlierFileDecidesIfNoHashIsComparable() {
    class Wrong extends First {
      @Override
      long total(long amount) {
        return 0;
      }

      @Override
      public int digestVersion() {
        return 2;
      }
    }

    refusalOf(earlier, Wrong::new).hasMessageContainingAll("returns 0", "has returned 50");
  }

  @Test
  void refusesARenamedComponentOfAResult() {
    refusalOf(present, Renamed::new)
        .hasMessageContainingAll(
            "the result of Ship", "@StoredName(\"declined\")", "only once no client reads it")
        .hasMessageNotContaining("stored values");
  }

  @Test
  void comparesTheComponentsThatBothResultsHave() throws IOException {
    class Wrong extends Harmless {
      @Override
      Optional<String> why() {
        return Optional.empty();
      }
    }

    assertThat(warningsOf(present, Harmless::new)).isEmpty();
    assertThat(warningsOf(earlier, Harmless::new)).isNotEmpty();
    refusalOf(present, Wrong::new).hasMessageContainingAll("why=Optional.empty", "too far");
  }

  @Test
  void refusesAnotherTypeOfResultAlsoOfAQuery() {
    refusalOf(present, Retyped::new).hasMessageContainingAll("another type", "keep Ship as it was");
    refusalOf(present, OtherQuery::new).hasMessageContainingAll("result of Count", "as Integer");
  }

  @Test
  void warnsOnceOfEachCommandWhoseTextInAnEarlierFileProvesNothing() throws IOException {
    List<String> warnings = warningsOf(earlier, Retyped::new);

    assertThat(warnings).hasSize(2);
    assertThat(warnings.get(1))
        .contains("Ship[order=1] returns [shipped]", "returned Receipt", "add one with the new");
  }

  @Test
  void onlyWarnsOfANumberInPlaceOfAnotherTypeInAnEarlierFile() throws IOException {
    assertThat(warningsOf(earlier, Counting::new))
        .last()
        .asString()
        .contains("Ship[order=1] returns 1", "add one with the new");
  }

  @Test
  void warnsOfARemovedComponentThatEarlierClientsStillRead() throws IOException {
    assertThat(warningsOf(present, Shortened::new))
        .singleElement()
        .asString()
        .contains("the result of Ship", "Receipt.declined", "deploy the clients");
  }

  @Test
  void anAddedComponentHidesNoOtherChangeOfAResult(@TempDir Path releases) throws IOException {
    try (var cluster = TestCluster.start(Quoting::new)) {
      cluster.propose(new Quoting.Ask()).join();
      cluster.saveRelease(releases.resolve("1.0"));
    }

    assertThat(warningsOf(releases, () -> new Requoting(1234567.89, "ann", "bob")))
        .singleElement()
        .asString()
        .contains("an earlier client cannot read", "Quote.fee", "deploy the clients");
    refusalOf(releases, () -> new Requoting(1234567.84, "ann", "bob")).hasMessageContaining(".84");
    refusalOf(releases, () -> new Requoting(1234567.89, "bob", "ann"))
        .hasMessageContaining("[bob, ann]");
  }

  @Test
  void passesARefusalInPlaceOfAnException(@TempDir Path releases) throws IOException {
    class Throwing extends First {
      @Override
      void beforeRefusal() {
        throw new ArithmeticException();
      }
    }
    try (var cluster = TestCluster.start(Throwing::new)) {
      cluster.propose(new Pay(0)).exceptionally(failure -> 0L).join();
      cluster.propose(new Pay(1)).join();
      cluster.propose(new Ship(1)).join();
      cluster.saveRelease(releases.resolve("1.0"));
    }

    assertThat(warningsOf(releases, First::new)).isEmpty();
  }

  @Test
  void refusesAnotherCodeOfARefusal() {
    class Recoded extends First {
      @Override
      String code() {
        return "EMPTY";
      }
    }

    refusalOf(present, Recoded::new).hasMessageContainingAll("code EMPTY", "code NO_AMOUNT");
  }

  @Test
  void refusesAnEventThatIsDroppedOrChanged() {
    class Publishing extends First {
      private final String key;
      private final long factor;

      Publishing(String key, long factor) {
        this.key = key;
        this.factor = factor;
      }

      @Override
      void announce(long amount) {
        if (!key.isEmpty()) {
          publish(key, new Paid(factor * amount, Optional.empty()));
        }
      }
    }

    refusalOf(present, () -> new Publishing("", 1))
        .hasMessageContainingAll("miss the event Paid[amount=50", "publishes none");
    refusalOf(present, () -> new Publishing("paid", 2)).hasMessageContaining("Paid[amount=100");
    refusalOf(present, () -> new Publishing("sold", 1)).hasMessageContaining("the key sold");
  }

  @Test
  void passesAFurtherEventAndTheLossOfAnUndoneOne() throws IOException {
    class Talkative extends First {
      @Override
      void announce(long amount) {
        publish("seen", new Paid(1, Optional.empty()));
        super.announce(amount);
      }

      @Override
      void beforeRefusal() {}
    }

    assertThat(warningsOf(present, Talkative::new)).isEmpty();
  }

  @StoredName("Paid")
  record Remarked(long amount, Optional<String> remark) {}

  @Test
  void refusesARenamedComponentOfAnEvent() {
    class Remarking extends First {
      @Override
      protected Class<?> eventType() {
        return Remarked.class;
      }
    }

    refusalOf(present, Remarking::new)
        .hasMessageContainingAll("the events", "@StoredName(\"note\")");
  }

  @Test
  void letsAnApplicationWithoutEventsChooseTheirType(@TempDir Path releases) throws IOException {
    class Silent extends First {
      @Override
      protected Class<?> eventType() {
        return String.class;
      }
    }
    try (var cluster = TestCluster.start(Silent::new)) {
      cluster.propose(new Ship(1)).join();
      cluster.saveRelease(releases.resolve("1.0"));
    }

    assertThat(warningsOf(releases, First::new)).singleElement().asString().contains("[Pay]");
  }
}
