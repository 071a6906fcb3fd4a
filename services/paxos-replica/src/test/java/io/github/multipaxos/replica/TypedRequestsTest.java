package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.Desk.codeOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.cbor.CborView;
import io.github.multipaxos.node.state.hash.ResultHash;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.replica.Desk.Add;
import io.github.multipaxos.replica.Desk.All;
import io.github.multipaxos.replica.Desk.Batch;
import io.github.multipaxos.replica.Desk.Clear;
import io.github.multipaxos.replica.Desk.Find;
import io.github.multipaxos.replica.Desk.Note;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules SV1, SV3, SV4, SV9 and SV10. */
class TypedRequestsTest {

  private static final Duration DAY = Duration.ofDays(1);

  private static void useEachKind(PaxosClient<?, ?, ?> client) {
    Note note = client.call(new Add("a")).join();

    assertThat(client.call(new Find("a")).join()).contains(note);
    assertThat(client.call(new Find("b")).join()).isEmpty();
    assertThat(client.call(All.NOTES).join()).isEqualTo(Map.of(note.id(), note));
    assertThat(client.call(new Batch(List.of(new Add("a"), All.NOTES))).join())
        .containsExactly("DUPLICATE", "INVALID");
    assertThat(codeOf(client.call(new Add("!")))).isEqualTo("LOUD");
    assertThat(codeOf(client.call(new Add("bug")))).isEqualTo("APPLY_FAILED");
    assertThat(client.call(new Add("b"), CallOptions.defaults().withKey("k", DAY)).join())
        .isEqualTo(client.call(new Add("b"), CallOptions.defaults().withKey("k", DAY)).join());
    assertThat(codeOf(client.call(new Clear(), CallOptions.defaults().withKey("", DAY))))
        .isEqualTo("INVALID");
    assertThat(codeOf(client.call(All.NOTES, CallOptions.defaults().withKey("k", DAY))))
        .isEqualTo("INVALID");
    assertThat(client.call(new Clear(), CallOptions.defaults().withTimeout(DAY)).join()).isNull();
    assertThat(client.call(new Clear()).join()).isNull();
  }

  @Test
  void eachRequestHasItsOwnResultInATestCluster() {
    try (var cluster = TestCluster.start(Desk::new)) {
      useEachKind(cluster.replica(2).client(String.class));

      assertThat(cluster.propose(new Add("c")).join()).isInstanceOf(Note.class);
      assertThat(codeOf(cluster.propose(All.NOTES))).isEqualTo("INVALID");
      assertThat(codeOf(cluster.replica(1).client().query(new Clear()))).isEqualTo("INVALID");
    }
  }

  @Test
  void aServerShowsTheApplicationOnlyItsOwnRequestsAndRefusesARemoval() throws IOException {
    class Checking extends Desk {
      @Override
      public Service<Desk.Request, Object, Object> service() {
        return super.service()
            .withValidator((Desk.Request it) -> assertThat(it).isNotNull())
            .withVersions(it -> 1);
      }
    }
    List<Object> seen = new CopyOnWriteArrayList<>();
    Authorizer<Object> rules =
        new Authorizer<>() {
          @Override
          public boolean mayExec(String principal, Object command) {
            return seen.add(command);
          }

          @Override
          public boolean mayQuery(String principal, Object query) {
            return seen.add(query);
          }

          @Override
          public boolean mayWatch(String principal, String prefix) {
            return true;
          }
        };
    try (var cluster = new Replicas(1, id -> new Checking())) {
      var remote = cluster.remote(1, rules);

      useEachKind(remote);

      for (var client : List.of(remote, cluster.replica(1).client())) {
        assertThat(codeOf(client.exec(new Removal("mails", 9)))).isEqualTo("DENIED");
        assertThat(codeOf(client.exec(new Keyed("k", DAY.toMillis() * 31, new Clear(), null))))
            .isEqualTo("INVALID");
        assertThatThrownBy(client.exec(new Keyed("k", 5, new Removal("mails", 9), null))::join)
            .hasMessageMatching(".*(is not a Request|only a Command).*");
      }
      assertThat(seen).hasOnlyElementsOfType(Desk.Request.class);
    }
  }

  @Test
  void aRemovalUnderAKeyAndEveryTruncatedEnvelopeFailToDecode() {
    @SuppressWarnings("unchecked") // it takes the envelopes too
    Codec<Object> codec = (Codec<Object>) (Codec<?>) new Desk().service().requests();
    byte[] keyed = codec.encode(new Keyed("k", 5, new Clear(), null));
    byte[] removal = codec.encode(new Removal("gone", -9));
    ByteBuffer forged =
        ByteBuffer.allocate(200)
            .put(keyed, 0, keyed.length - codec.encode(new Clear()).length)
            .put(removal)
            .flip();

    assertThat(codec.decode(ByteBuffer.wrap(removal))).isEqualTo(new Removal("gone", -9));
    assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(forged));
    for (byte[] bytes : List.of(keyed, removal)) {
      IntStream.range(0, bytes.length)
          .forEach(
              it ->
                  assertThatIllegalArgumentException()
                      .isThrownBy(() -> codec.decode(ByteBuffer.wrap(bytes, 0, it))));
      assertThat(
              codec
                  .checkAgainst(CborCodec.of(Desk.Request.class).names())
                  .apply(ByteBuffer.wrap(bytes)))
          .isPresent();
    }
    assertThat(CborView.of(codec.names()).read(ByteBuffer.wrap(keyed)))
        .hasToString("{$type=paxos:once, key=k, retentionMillis=5, command={$type=Clear}}");
  }

  @Test
  void aPartThatThrowsLeavesNoRowTimerTokenOrEventAlsoWithoutACluster() {
    Desk desk = new Desk();
    Desk model = new Desk();
    Moment at = new Moment(1, 1);
    desk.feed().driver().onRestore(new Moment(0, 0));
    desk.feed().driver().beforeSlot();

    desk.apply(new Batch(List.of(new Add("a"), new Add("!"), new Add("a"), new Add("b"))), at);
    assertThatThrownBy(() -> desk.apply(new Batch(List.of(new Clear(), new Add("bug"))), at))
        .isInstanceOf(IllegalStateException.class);

    List.of("a", "b").forEach(it -> model.apply(new Add(it), at));
    desk.feed().driver().afterSlot(at);
    assertThat(desk.state()).isEqualTo(model.state());
    assertThat(
            ((Update.Events<Object>) desk.feed().reader("", 0, () -> {}).poll(it -> true)).events())
        .containsExactly("a", "b");
  }

  @Test
  void aTypedResultHasTheHashOfItsValue() {
    Note note = new Note(1, "a");
    Object reply = new Desk().types().results().reply(new Add("a"), note);

    assertThat(ResultHash.of(true, false).hash(List.of(List.of(reply))))
        .isEqualTo(ResultHash.of(true, false).hash(List.of(List.of(note))));
  }

  record Money(BigDecimal amount) {
    Money {
      if (amount.scale() < 2) {
        throw new IllegalArgumentException("no cents");
      }
    }
  }

  record Prices(Table<Money, Money> rows) {}

  @Test
  void aKeyThatInsistsOnAScaleKeepsTheLowestThatItAccepts() {
    Index<Money, Money> index = Index.of("price", Money.class, it -> it);
    class Shop extends TableMachine<Prices, Waiting, Object> {
      Shop() {
        declareIndex(Prices::rows, index);
      }
    }
    Table<Money, Money> rows = new Shop().state().rows();
    Money exact = new Money(new BigDecimal("100.00"));
    Money longer = new Money(new BigDecimal("100.000"));
    rows.put(longer, longer);

    assertThat(rows.firstKey()).isEqualTo(exact);
    assertThat(rows.by(index, exact).firstKey().value()).isEqualTo(exact);
  }

  sealed interface Waiting {}

  record Line() implements Waiting, Command<Object, Deque<String>> {
    @Override
    public Deque<String> applyTo(Object machine, Moment at) {
      return new ArrayDeque<>();
    }
  }

  @Test
  void theBasisOfTheHashesCoversTheResultTypeOfEachCommand() {
    class Lines extends TableMachine<Nothing, Waiting, Object> {}
    class Untyped extends TableMachine<Nothing, Waiting, Deque<String>> {}

    assertThat(basisOf(new Lines()))
        .isEqualTo(basisOf(new Untyped()))
        .isNotEqualTo(basisOf(new Desk()));
  }

  private static long basisOf(TableMachine<?, ?, ?> machine) {
    return new StateHashes(machine, Set.of()).results().version();
  }

  record Nothing(Tokens ids) {}

  interface Counting extends Command<Object, List<Long>> {
    @Override
    default List<Long> applyTo(Object machine, Moment at) {
      return List.of((long) at.commandVersion());
    }
  }

  record Count() implements Counting {}

  record Both() implements Counting, Query<Nothing, Long> {
    @Override
    public Long readFrom(Nothing state, Moment at) {
      return 1L;
    }
  }

  @Test
  void theStartNamesARequestThatDoesNotFit() {
    Map.<String, TableMachine<?, ?, ?>>of(
            "both a Command and a Query",
            new TableMachine<Nothing, Both, Object>() {},
            "meant for " + Desk.class.getName() + ";",
            new TableMachine<Nothing, Add, Object>() {},
            "meant for " + Desk.State.class.getName(),
            new TableMachine<Nothing, Find, Object>() {},
            "which is no java.util.List<java.lang.String>",
            new TableMachine<Nothing, Count, List<String>>() {},
            "has no handler",
            new TableMachine<Nothing, Note, Long>() {},
            "no type of result",
            new TableMachine<Nothing, Note, Object>() {
              @Override
              public Object apply(Note note, Moment at) {
                return note;
              }
            })
        .forEach(
            (text, machine) ->
                assertThatIllegalArgumentException()
                    .isThrownBy(machine::service)
                    .withMessageContaining(text));
  }

  @Test
  @Tag("full")
  void aTestClusterStaysAtAnOlderVersionUntilItIsRaised() {
    class Third extends TableMachine<Nothing, Count, List<Long>> {
      @Override
      public int newestCommandVersion() {
        return 3;
      }

      @Override
      public int foundingCommandVersion() {
        return 3;
      }
    }
    for (int version : List.of(1, 2)) {
      try (var cluster = TestCluster.start(Third::new, version)) {
        var client = cluster.replica(3).client();
        cluster.advanceTime(DAY);
        assertThat(client.call(new Count()).join()).containsExactly((long) version);

        cluster.upgrade();

        assertThat(client.call(new Count()).join()).containsExactly(3L);
      }
    }
    assertThatThrownBy(() -> TestCluster.start(Third::new, 4)).hasMessageContaining("from 1 to 3");
  }

  @Test
  @Tag("full")
  void aReplayReportsEachChangeOfARowWithItsCause(@TempDir Path root) {
    Note note;
    try (var production = new Production(root, 1, Desk::new)) {
      note = (Note) production.send(new Keyed("k", 5, new Add("a"), null)).join();
      production.propose(new Batch(List.of(new Clear(), new Add("bug"))));
      production.stepClocks(Duration.ofDays(101));
      production.propose(new Clear());
      production.stop(1);
    }

    var options = ReplayOptions.defaults().follow(Desk.State::notes, note.id());
    try (var cluster = TestCluster.from(root.resolve("node-1"), Desk::new, options)) {
      List<Replay.Change> changes = cluster.replay().changes();

      assertThat(changes)
          .extracting(Replay.Change::cause)
          .containsExactly(
              "the command Add[text=a]",
              "a timer of State.ends with the key " + note.id(),
              "the command Clear[]");
      assertThat(changes.get(1).before()).contains(note);
      assertThat(changes.get(1).slot()).isGreaterThan(changes.get(0).slot());
      assertThat(changes.get(2).after()).isEmpty();
      assertThat(cluster.replay().toString()).contains("3 changes", "no row -> " + note);
    }
  }
}
