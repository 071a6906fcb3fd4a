package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.table.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule RL2. {@link TypeChangesTest} deploys changed queries that no log has. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedQueriesTest {

  record State(Table<String, Long> rows) {}

  interface Nothing extends Query<State, Long> {
    @Override
    default Long readFrom(State state, Moment at) {
      return 0L;
    }
  }

  record Pay()
      implements First.Request,
          Without.Request,
          Wider.Request,
          Other.Request,
          Command<Object, Long> {
    @Override
    public Long applyTo(Object machine, Moment at) {
      return 1L;
    }
  }

  static class First extends TableMachine<State, First.Request, Object> {
    sealed interface Request {}

    @StoredName("Find")
    record Search(@DefaultValue("1") int limit) implements Request, Nothing {}
  }

  static class Without extends TableMachine<State, Without.Request, Object> {
    sealed interface Request {}
  }

  static class Wider extends TableMachine<State, Wider.Request, Object> {
    sealed interface Request {}

    record Find(@DefaultValue("1") int limit, String text) implements Request, Nothing {}
  }

  static class Other extends TableMachine<State, Other.Request, Object> {
    sealed interface Request {}

    record Find(@DefaultValue("2") int limit) implements Request, Nothing {}
  }

  static List<Supplier<ReplicaMachine<?, ?, ?>>> releases() {
    return List.of(Without::new, Wider::new);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aLoggedQueryIsRefusedWithARemedyThatWorks(Supplier<ReplicaMachine<?, ?, ?>> next) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      assertThatThrownBy(() -> cluster.propose(1, new First.Search(1)))
          .hasCauseInstanceOf(RefusedException.class);
      cluster.rest();

      cluster.start(3, next);
      cluster.rest();

      assertThat(cluster.failed()).containsExactly(3);
      assertThat(cluster.failure(3).orElseThrow())
          .contains("the log has the query Find", "run 'paxos snapshot'");
      cluster.start(3, First::new);
      cluster.rest();
      for (int id = 3; id >= 1; id--) {
        cluster.node(id).snapshot().join();
      }
      for (int id = 3; id >= 1; id--) {
        cluster.start(id, next);
        cluster.rest();
        assertThat(cluster.propose(id, new Pay())).isEqualTo(1L);
      }
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aChangedQueryDoesNotEnterTheLogDuringTheDeployment(Supplier<ReplicaMachine<?, ?, ?>> next) {
    try (var cluster = new DrivenReplicas(3, First::new)) {
      cluster.start(3, next);
      cluster.rest();

      assertThatThrownBy(() -> cluster.propose(1, new First.Search(1)))
          .hasMessageContaining("member 3 cannot read");

      assertThat(cluster.propose(1, new Pay())).isEqualTo(1L);
      assertThat(cluster.propose(3, new Pay())).isEqualTo(1L);
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
    }
  }

  /** Announces the names that an earlier release of the library has for the same types. */
  static class OfEarlierLibrary extends First {
    @Override
    public Service<First.Request, Object, Object> service() {
      Service<First.Request, Object, Object> own = super.service();
      Codec<First.Request> requests =
          new Codec<>() {
            @Override
            public byte[] encode(First.Request request) {
              return own.requests().encode(request);
            }

            @Override
            public First.Request decode(ByteBuffer bytes) {
              return own.requests().decode(bytes);
            }

            @Override
            public Set<String> names() {
              return own.requests().names().stream()
                  .filter(it -> !it.startsWith("meaning-"))
                  .collect(Collectors.toSet());
            }

            @Override
            public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
              return own.requests().checkAgainst(names);
            }
          };
      return Service.of(own.name(), requests, own.replies(), own.events());
    }
  }

  @Test
  void aQueryThatWouldBeMisreadIsRefusedBesideBothReleasesOfTheLibrary() {
    try (var cluster = new DrivenReplicas(3, OfEarlierLibrary::new)) {
      cluster.propose(1, new Pay());
      cluster.start(3, First::new);
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();

      cluster.start(3, Other::new);
      cluster.rest();
      assertThat(cluster.failure(3).orElseThrow())
          .contains("Search.limit with another @DefaultValue");

      for (int id = 3; id >= 1; id--) {
        cluster.start(id, First::new);
        cluster.rest();
      }
      cluster.start(3, Other::new);
      cluster.rest();
      assertThat(cluster.failure(3).orElseThrow())
          .contains("Search.limit with another @DefaultValue");
    }
  }

  static class Terse extends TableMachine<State, Terse.Buy, Object> {
    record Receipt(long total) {}

    record Buy() implements Command<Terse, List<Receipt>> {
      @Override
      public List<Receipt> applyTo(Terse machine, Moment at) {
        return List.of();
      }
    }

    @Override
    protected Class<?> eventType() {
      return Receipt.class;
    }
  }

  static class Polite extends TableMachine<State, String, List<Polite.Receipt>> {
    record Receipt(long total, List<String> greetings) {}

    @Override
    public List<Receipt> apply(String command, Moment at) {
      return List.of();
    }

    @Override
    protected Class<?> eventType() {
      return Receipt.class;
    }
  }

  @Test
  void aClientSkipsUnknownComponentsOfResultsAndEvents() {
    var member = new Polite().service();
    var client = new Terse().service();
    var receipt = new Polite.Receipt(50, List.of("thanks"));

    Object reply =
        client.replies().decode(ByteBuffer.wrap(member.replies().encode(List.of(receipt))));
    Object event = client.events().decode(ByteBuffer.wrap(member.events().encode(receipt)));

    assertThat(((TypedReply) reply).resultOf(new Terse.Buy()))
        .isEqualTo(List.of(new Terse.Receipt(50)));
    assertThat(event).isEqualTo(new Terse.Receipt(50));
  }

  record Account(String owner) {}

  @StoredName("Account")
  record Wallet(String owner, String currency) {}

  record Sums(Map<Account, Long> sums, Set<Account> closed) {}

  @StoredName("Sums")
  record Wallets(Map<Wallet, Long> sums, Set<Wallet> closed) {}

  private static Sums readByOldClient(Wallets result) {
    byte[] bytes = CborCodec.of(Wallets.class).withNulls().encode(result);
    return CborCodec.of(Sums.class).withNulls().decode(ByteBuffer.wrap(bytes));
  }

  @Test
  void aClientNeverMergesEntriesThatOnlyAnUnknownComponentTellsApart() {
    Wallet euros = new Wallet("ann", "EUR");
    Wallet yen = new Wallet("ann", "JPY");

    assertThat(readByOldClient(new Wallets(Map.of(euros, 5L), Set.of())).sums())
        .isEqualTo(Map.of(new Account("ann"), 5L));
    assertThatThrownBy(() -> readByOldClient(new Wallets(Map.of(euros, 5L, yen, 900L), Set.of())))
        .hasMessageContaining("upgrade this client");
    assertThatThrownBy(() -> readByOldClient(new Wallets(Map.of(), Set.of(euros, yen))))
        .hasMessageContaining("upgrade this client");
  }

  static class Brief extends TableMachine<State, String, Account> {
    @Override
    public Account apply(String owner, Moment at) {
      return new Account(owner);
    }
  }

  static class Full extends TableMachine<State, String, Wallet> {
    @Override
    public Wallet apply(String owner, Moment at) {
      return new Wallet(owner, "EUR");
    }
  }

  @SuppressWarnings("unchecked") // every replica has sessions
  private static SessionReply<?> send(DrivenReplicas cluster, SessionCommand<String> command) {
    var node = (PaxosNode<SessionRequest<String>, SessionResponse<?>>) cluster.node(1);
    return node.propose(SessionRequest.of(7, command)).join().reply();
  }

  @Test
  void aRetryGetsNoPartOfAStoredResultThatTheMemberCannotRead() {
    try (var cluster = new DrivenReplicas(1, Brief::new)) {
      cluster.rest();
      cluster.start(1, Full::new);
      cluster.rest();
      var opened = (SessionReply.Opened<?>) send(cluster, new SessionCommand.Open<>(60_000));
      var command = new SessionCommand.Exec<>(opened.session(), 1, 0, "ann");
      assertThat(send(cluster, command)).isInstanceOf(SessionReply.Applied.class);
      cluster.node(1).snapshot().join();
      cluster.start(1, Brief::new);
      cluster.rest();

      assertThat(send(cluster, command)).isInstanceOf(SessionReply.ResultDropped.class);
    }
  }
}
