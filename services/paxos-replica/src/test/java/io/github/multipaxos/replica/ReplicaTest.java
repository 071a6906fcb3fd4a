package io.github.multipaxos.replica;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.apply.ReplayCheck;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.replica.Shop.Command;
import io.github.multipaxos.replica.Shop.Deliver;
import io.github.multipaxos.replica.Shop.Reply;
import io.github.multipaxos.replica.Shop.Sell;
import io.github.multipaxos.replica.Shop.State;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private IntFunction<Shop> machines = id -> new Shop();
  private final HeldClock clock = new HeldClock();
  private final Cluster cluster = new Cluster();

  private final class Cluster extends ClusterFixture<Replica<State, Command, Reply<Set<String>>>> {
    Cluster() {
      super("127.0.0.1", clock);
    }

    @Override
    protected Replica<State, Command, Reply<Set<String>>> launch(
        int id, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException {
      return Replica.builder(machines.apply(id)).node(place).start();
    }

    @Override
    protected PaxosNode<?, ?> nodeOf(Replica<State, Command, Reply<Set<String>>> member) {
      return member.node();
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Reply<Set<String>> propose(Command command) {
    return cluster.member(1).propose(command).join();
  }

  private void found() {
    cluster.found(3);
    cluster.elect(1);
  }

  @Test
  void aPlainMapKeepsItsOrderThroughARollingRestart() {
    found();
    for (String item : List.of("pear", "apple", "zucchini", "fig", "a")) {
      propose(new Deliver(item, 1));
    }
    List<String> live = cluster.member(1).read(it -> List.copyOf(it.stock().keySet())).join();
    assertThat(live).endsWith("pear", "apple", "zucchini", "fig", "a");

    for (int id : List.of(2, 3, 1)) {
      cluster.caughtUp(id).snapshot().join();
      cluster.stop(id);
      cluster.start(id);
      cluster.elect(id);
      assertThat(cluster.member(id).propose(new Sell(live.get(live.size() - id))).join().value())
          .containsExactlyElementsOf(live);
      passTime();
    }

    assertThat(List.of(1, 2, 3)).allMatch(id -> cluster.node(id).details().failure().isEmpty());
  }

  @Test
  void theLiveStateReachesNoCaller() throws Exception {
    found();
    var replica = cluster.member(1);
    Set<String> result = propose(new Sell("salt")).value();
    Set<String> inSession = replica.client().exec(new Sell("flour")).get().value();
    Set<String> view = replica.read(it -> it.stock().keySet()).get();
    State whole = replica.read(it -> it).get();

    propose(new Deliver("pear", 1));

    assertThat(List.of(result, inSession, view, whole.stock().keySet()))
        .allSatisfy(it -> assertThat(it).containsExactlyInAnyOrder("salt", "flour", "yeast"));
    assertThatThrownBy(() -> replica.read(it -> it.sold().stream()).get())
        .hasMessageContaining("Stream");
  }

  @Test
  void aRefusalFailsOnlyItsCallerOnEveryPath() throws Exception {
    found();
    var replica = cluster.member(2);
    int port = Loopback.freePort();
    cluster.own(ClientServer.builder(replica.endpoint()).port(port).start());
    var remote =
        cluster.own(RemoteClient.builder(new Shop().service()).seeds("127.0.0.1:" + port).start());
    Sell sell = new Sell("crème brûlée");

    for (CompletableFuture<?> refused :
        List.of(
            replica.propose(sell),
            replica.client().exec(sell, PATIENCE),
            replica.client().session().exec(sell, PATIENCE),
            remote.exec(sell, PATIENCE))) {
      assertThatThrownBy(refused::get)
          .cause()
          .hasMessage("crème brûlée is sold out")
          .isInstanceOfSatisfying(
              RefusedException.class, it -> assertThat(it.code()).isEqualTo("SOLD_OUT"));
    }
    assertThat(remote.exec(new Sell("yeast"), PATIENCE).get().count()).isEqualTo(2);
    assertThatThrownBy(() -> remote.query(sell).get()).hasMessageContaining("override query()");
  }

  @Test
  void anotherExceptionStopsTheNodeAndNamesTheWayOut() throws Exception {
    cluster.found(1);

    assertThatThrownBy(() -> propose(new Shop.Crash()));

    assertThat(cluster.member(1).awaitStop().orElseThrow())
        .contains("ArithmeticException: a bug", "RefusedException");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void soDoesWhatOnlyLooksLikeARefusal(boolean isAssertion) throws Exception {
    machines =
        id ->
            new Shop() {
              @Override
              public Reply<Set<String>> apply(Command command, Moment at) {
                assertThat(isAssertion).as("sold out").isFalse();
                throw new RejectedException(ErrorCodes.OVERLOADED, "sold out");
              }
            };
    cluster.found(1);

    assertThatThrownBy(() -> propose(new Sell("salt")));

    assertThat(cluster.member(1).awaitStop().orElseThrow())
        .contains("sold out", "only a RefusedException");
  }

  /** This runs in virtual time, because on threads a wake-up may be repeated, which adds a slot. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void needsNoSessionSoThatAnIdleClusterWritesNothing(int items) throws Exception {
    Driver driver = new Driver();
    // A replica whose log is behind the real clock would take itself to be replaying.
    driver.shiftWallClocks(Duration.ofDays(100 * 365));
    List<Replica<?, Shop.Command, ?>> replicas = new ArrayList<>();
    for (int id : List.of(1, 2, 3)) {
      replicas.add(
          Replica.builder(new Shop())
              .node(
                  node -> {
                    node.self(id).members(DrivenCluster.members(3));
                    driver.place(
                        node.log(driver.newLog(id, new MemoryDisk()))
                            .transport(driver.newTransport()));
                  })
              .start());
    }
    driver.elect(1);
    replicas.forEach(it -> it.whenReady().join()); // Each has then logged its names.
    var first = replicas.get(0);
    first.propose(new Shop.Fill(items)).join();
    first.propose(new Sell("salt")).join();
    long last = first.node().read(Consistency.LINEARIZABLE, Moment::slot).join();

    driver.advance(Duration.ofSeconds(15));

    assertThat(first.endpoint().sessions().get()).isZero();
    int toCompare = items == 0 ? 0 : 2;
    assertThat(first.node().details().appliedSlot()).isEqualTo(last + toCompare);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10_000})
  void warnsOfAHashCollectionThatApplyCreates(int entriesBeforeIt) {
    machines =
        id ->
            new Shop() {
              @Override
              public Reply<Set<String>> apply(Command command, Moment at) {
                if (command instanceof Deliver) {
                  state().sold().addAll(Collections.nCopies(entriesBeforeIt, "salt"));
                }
                return super.apply(command, at);
              }
            };
    found();
    propose(new Deliver("pear", 1));
    assertThat(cluster.node(1).details().warnings()).isEmpty();

    propose(new Shop.Tag("pear", "ripe"));
    propose(new Shop.Tag("pear", "green"));

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              passTime();
              assertThat(cluster.node(1).details().warnings())
                  .singleElement()
                  .returns(NodeWarning.UNSAFE_STATE, NodeWarning::code)
                  .satisfies(it -> assertThat(it.message()).contains("tags", "HashSet"));
            });
  }

  private void passTime() {
    cluster.stepClocks(Duration.ofSeconds(1));
    cluster.caughtUp(1);
    for (int i = 0; i < 64; i++) {
      ReplicaHandle.of(cluster.member(1)).tick().join();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 5_000})
  void aStateThatDiffersStopsItsReplicaThoughAllResultsAreEqual(int items) {
    machines = id -> id == 3 ? new Forgetful() : new Shop();
    found();
    propose(new Shop.Fill(items));
    propose(new Sell("salt"));

    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              passTime();
              return cluster.node(3).details().failure().isPresent();
            });

    assertThat(cluster.node(3).details().failure().orElseThrow()).contains("in the digest");
    assertThat(List.of(cluster.node(1), cluster.node(2)))
        .extracting(it -> it.details().failure())
        .containsOnly(Optional.empty());
  }

  @Test
  void aLargeStateIsComparedOnceMoreWhenTheClusterFallsIdle() {
    machines = id -> id == 3 ? new Forgetful() : new Shop();
    found();
    propose(new Shop.Fill(1_000));
    propose(new Sell("salt"));

    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(
            () -> {
              clock.advance(Duration.ofMillis(20));
              return cluster.node(3).details().failure().isPresent();
            });

    assertThat(cluster.node(3).details().failure().orElseThrow()).contains("in the digest");
  }

  @Test
  void aReleaseThatRewritesThePastOfALargeStateStopsInItsReplay() throws Exception {
    found();
    propose(new Sell("salt"));
    propose(new Shop.Fill(1_000));
    long filled = cluster.node(1).details().appliedSlot();
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              passTime();
              clock.advance(Duration.ofMillis(300));
              cluster.stop(3);
              StateHash stored = storedHash(3);
              boolean hasSample = stored.slot() > filled && HashPart.DIGEST.isIn(stored);
              machines = id -> hasSample ? new Forgetful() : new Shop();
              cluster.start(3);
              cluster.elect(1);
              clock.advance(Duration.ofMillis(300));
              return hasSample;
            });

    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              clock.advance(Duration.ofMillis(20));
              return cluster.node(3).details().failure().isPresent();
            });

    assertThat(cluster.node(3).details().failure().orElseThrow())
        .contains("the replay of the log gives another state")
        .containsSubsequence(
            "results clients have already received", "delete the file fact-agreed");
  }

  private void restartAloneWith(IntFunction<Shop> release) {
    cluster.found(1);
    propose(new Sell("salt"));
    clock.advance(Duration.ofSeconds(5));
    cluster.stop(1);
    machines = release;
    cluster.start(1);
    clock.advance(Duration.ofSeconds(5));
  }

  @Test
  void aSoleReplicaStopsIfItsReplayGivesAnotherState() {
    restartAloneWith(id -> new Forgetful());

    assertThat(cluster.node(1).details().failure().orElseThrow())
        .contains("the replay of the log gives another state");
  }

  @Test
  void aSoleReplicaWhoseOwnDigestChangesStops() {
    class Salted extends Shop {
      private final long salt;

      Salted(long salt) {
        this.salt = salt;
      }

      @Override
      public long digest() {
        return super.digest() + salt;
      }
    }
    machines = id -> new Salted(71);
    restartAloneWith(id -> new Salted(72));

    assertThat(cluster.node(1).details().failure().orElseThrow())
        .contains("the replay of the log gives another state", "digestOnlyVersion()");
  }

  @Test
  void aReplicaRecordsTheKindOfAService() {
    found();

    propose(new Deliver("pear", 1));
    propose(new Deliver("pear", 1)); // the fact is written after the reply to the first command

    assertThat(MemoryLog.threaded(cluster.disk(1)).facts().flatMap(it -> it.get("kind")))
        .hasValueSatisfying(
            it -> assertThat(it).asString(US_ASCII).endsWith("owning-sessions/plain"));
  }

  private StateHash storedHash(int id) {
    return MemoryLog.threaded(cluster.disk(id))
        .facts()
        .flatMap(it -> it.get("agreed"))
        .flatMap(ReplayCheck::decode)
        .orElse(StateHash.NONE);
  }

  private static final class Forgetful extends Shop {
    @Override
    public Reply<Set<String>> apply(Command command, Moment at) {
      Reply<Set<String>> reply = super.apply(command, at);
      state().sold().clear();
      return reply;
    }
  }

  @Test
  @Tag("full")
  void replicasWithDifferentSamplesOfALargeStateGoOn() {
    found();
    propose(new Shop.Fill(40_000)); // a period of eight seconds
    List<Integer> counts = new ArrayList<>();
    for (int round = 0; round < 12; round++) {
      int restarted = 2 + round % 2;
      if (round % 3 == 0) {
        cluster.caughtUp(restarted).snapshot().join();
      }
      cluster.stop(restarted);
      counts.add(propose(new Deliver("pear", 1)).count());
      cluster.start(restarted);
      passTime();
    }

    cluster.elect(1);
    for (int id = 1; id <= 3; id++) {
      Map<String, Integer> stock = cluster.member(id).read(State::stock).join();
      assertThat(stock).containsEntry("pear", counts.size());
      assertThat(cluster.node(id).details().failure()).isEmpty();
    }
  }
}
