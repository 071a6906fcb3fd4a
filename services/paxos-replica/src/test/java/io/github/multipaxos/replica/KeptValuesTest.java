package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.RandomValues.assertAlike;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.replica.RandomValues.Row;
import io.github.multipaxos.replica.RandomValues.Whole;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.StoredBytes;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value arrives as it was given, with its order (rules TB2 and SV6). */
class KeptValuesTest {

  private static final Duration DAY = Duration.ofDays(1);
  private static final int SEEDS = Boolean.getBoolean("tests.full") ? 500 : 30;

  record Card(String number) {
    @Override
    public String number() {
      return "****" + number.substring(4);
    }
  }

  /** Its constructor brings back an order that a row below level 15 does not have. */
  record Sorted(Set<String> names) {
    Sorted {
      names = new TreeSet<>(names);
    }
  }

  record State(
      Table<Long, Row> rows,
      Table<String, Set<String>> lines,
      Table<Integer, Sorted> sorted,
      Cell<Card> card) {}

  sealed interface Request {}

  record Generate(long seed) implements Request, Command<Keeper, Whole> {
    @Override
    public Whole applyTo(Keeper keeper, Moment at) {
      Whole value = RandomValues.of(Whole.class, seed);
      keeper.state().rows().put(seed, value.row());
      keeper.announce(value);
      return value;
    }
  }

  record Send(Whole value) implements Request, Command<Keeper, Whole> {
    @Override
    public Whole applyTo(Keeper keeper, Moment at) {
      return value;
    }
  }

  record Echo(Whole value) implements Request, Query<State, Whole> {
    @Override
    public Whole readFrom(State state, Moment at) {
      return value;
    }
  }

  record Get(long seed) implements Request, Query<State, Row> {
    @Override
    public Row readFrom(State state, Moment at) {
      return state.rows().get(seed);
    }
  }

  /** Returns the names as it has got them. */
  record Queue(String line, Set<String> names) implements Request, Command<Keeper, Set<String>> {
    @Override
    public Set<String> applyTo(Keeper keeper, Moment at) {
      keeper.state().lines().put(line, names);
      keeper.state().sorted().put(0, new Sorted(names));
      return names;
    }
  }

  record Rank(List<String> names) implements Request, Command<Keeper, Set<String>> {
    @Override
    public Set<String> applyTo(Keeper keeper, Moment at) {
      return new LinkedHashSet<>(names);
    }
  }

  record Pay(String number) implements Request, Command<Keeper, Boolean> {
    @Override
    public Boolean applyTo(Keeper keeper, Moment at) {
      keeper.state().card().set(new Card(number));
      return true;
    }
  }

  record Page(String after) implements Request, Query<State, Map<String, Set<String>>> {
    @Override
    public Map<String, Set<String>> readFrom(State state, Moment at) {
      return state.lines().tailMap(after, false);
    }
  }

  static final class Keeper extends TableMachine<State, Request, Object> {
    void announce(Whole value) {
      publish("", value);
    }

    @Override
    protected Class<?> eventType() {
      return Whole.class;
    }
  }

  private static final class Events implements Flow.Subscriber<Update<Object>> {
    final BlockingQueue<Object> all = new LinkedBlockingQueue<>();

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Update<Object> update) {
      if (update instanceof Update.Events<Object> it) {
        all.addAll(it.events());
      }
    }

    @Override
    public void onError(Throwable failure) {
      all.add(failure);
    }

    @Override
    public void onComplete() {}
  }

  private static Set<String> linked(String... names) {
    return new LinkedHashSet<>(List.of(names));
  }

  @SuppressWarnings("unchecked") // both commands have this result
  private static Set<String> once(DrivenReplicas cluster, String key, Request command) {
    Object reply = cluster.propose(1, new Keyed(key, DAY.toMillis(), command, null));
    return (Set<String>) (reply instanceof TypedReply typed ? typed.resultOf(command) : reply);
  }

  /** Sockets are the subject. */
  @Test
  void everyTypeKeepsItsValueAndItsOrderOnEveryWay() throws IOException, InterruptedException {
    try (var cluster = new Replicas(1, id -> new Keeper())) {
      var remote = cluster.remote(1, Authorizer.allowingAll());
      Events events = new Events();
      remote.watch("", cluster.replica(1).node().details().appliedSlot()).subscribe(events);

      for (long seed = 0; seed < SEEDS; seed++) {
        Whole value = RandomValues.of(Whole.class, seed);
        Generate command = new Generate(seed);
        String key = "seed " + seed;

        assertAlike(
            value,
            remote.call(command, CallOptions.defaults().withKey(key, DAY)).join(),
            key + ", result");
        assertAlike(value, events.all.poll(1, TimeUnit.MINUTES), key + ", event");
        assertAlike(
            value,
            remote.call(command, CallOptions.defaults().withKey(key, DAY)).join(),
            key + ", repeat");
        assertAlike(
            value,
            cluster
                .replica(1)
                .client()
                .call(command, CallOptions.defaults().withKey(key, DAY))
                .join(),
            key + ", embedded repeat");
        assertAlike(value.row(), remote.call(new Get(seed)).join(), key + ", row");
        assertAlike(
            value,
            remote.call(new Send(value), CallOptions.defaults().withKey("send " + key, DAY)).join(),
            key + ", command");
        assertAlike(value, remote.call(new Echo(value)).join(), key + ", query");
      }

      cluster.restartFromSnapshot(1);
      for (long seed = 0; seed < SEEDS; seed++) {
        Row restored = cluster.replica(1).client().call(new Get(seed)).join();
        assertAlike(RandomValues.of(Whole.class, seed).row(), restored, "restored seed " + seed);
      }
    }
  }

  @Test
  void theLastKeyOfARemotePageIsACursor() throws IOException {
    try (var cluster = new Replicas(1, id -> new Keeper())) {
      List.of("alexandra", "bob", "christine")
          .forEach(it -> cluster.propose(new Queue(it, Set.of())));

      var page = cluster.remote(1, Authorizer.allowingAll()).call(new Page("a")).join();

      assertThat(page.keySet()).containsExactly("alexandra", "bob", "christine");
    }
  }

  @Test
  void aSessionRepeatsTheOrderOfAResult() {
    class Ranks extends RecordMachine<Long, String, Set<String>> {
      Ranks() {
        super(0L);
      }

      @Override
      public Set<String> apply(String first, Moment at) {
        return linked(first, "z");
      }
    }
    Ranks ranks = new Ranks();
    var sessions = new SessionMachine<>(ranks, ranks.service().replies(), SessionLimits.defaults());
    Moment at = new Moment(1, 1);
    var opened = (SessionReply.Opened<?>) sessions.apply(new SessionCommand.Open<>(9000), at);
    var command = new SessionCommand.Exec<>(opened.session(), 1, 0, "aa");
    var first = sessions.apply(command, at);

    assertThat(sessions.apply(command, at)).hasToString(first.toString());
  }

  @ParameterizedTest
  @CsvSource({"14, z aa", "15, aa z"})
  void onlyLevel15StoresTheOrderAndAnEqualCommandRepeatsAKey(int level, String stored) {
    try (var cluster = DrivenReplicas.atLevel(level, 3, Keeper::new)) {
      Rank rank = new Rank(List.of("aa", "z"));

      assertThat(once(cluster, "r", rank)).containsExactly("aa", "z");
      var first = once(cluster, "q", new Queue("keyed", linked("aa", "z")));
      cluster.propose(1, new Queue("plain", linked("aa", "z")));
      cluster.node(3).snapshot().join();
      cluster.start(3, Keeper::new);
      cluster.rest();

      List<Set<String>> all = new ArrayList<>(List.of(first));
      all.add(once(cluster, "r", rank));
      all.add(once(cluster, "q", new Queue("keyed", Set.of("z", "aa"))));
      for (int id = 1; id <= 3; id++) {
        all.addAll(cluster.<State>replica(id).read(State::lines).join().values());
      }
      assertThat(all)
          .hasSize(9)
          .allSatisfy(it -> assertThat(it).containsExactly(stored.split(" ")));
      Function<State, byte[]> bytes = it -> StoredBytes.of(it.sorted(), 0);
      assertThat(cluster.<State>replica(3).read(bytes).join())
          .isEqualTo(cluster.<State>replica(1).read(bytes).join());
      assertThat(cluster.failed()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"14, ****5678", "15, APPLY_FAILED"})
  void onlyLevel15RefusesAMaskInARow(int level, String outcome) {
    try (var cluster = DrivenReplicas.atLevel(level, 1, Keeper::new)) {
      var paid = cluster.replica(1).propose(new Pay("12345678"));
      cluster.rest();

      var card = cluster.<State>replica(1).read(it -> it.card().get().map(Card::number)).join();

      assertThat(card.orElseGet(() -> Desk.codeOf(paid))).isEqualTo(outcome);
    }
  }

  @Test
  void aCommandWithAMaskIsRefusedButNotAnAnswer() {
    Codec<Card> codec = CborCodec.of(Card.class);
    Card card = new Card("12345678");

    assertThat(codec.withNulls().encode(card)).isNotEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.encode(card))
        .withMessageContaining("the accessor Card.number()");
  }
}
