package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.capacity.PagedHeap;
import io.github.multipaxos.replica.capacity.ProcessHeap;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.table.store.StoredBytes;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule BD5. The limit has room for one row, so the second makes a member full. */
class FullStateTest {

  private static final Map<String, String> LIMIT = Map.of("tables.max-bytes", "150");

  private static final Scripted.Script SCRIPT =
      (it, step, at) -> {
        if (step.startsWith("-")) {
          it.state().rows().remove(step.substring(1));
          it.publish(step, step);
        } else if (step.equals("timer")) {
          it.state().timers().schedule("t" + it.state().ids().next(at), 0);
          it.publish(step, step);
        } else if (step.equals("flip")) {
          boolean wasOn = it.state().rows().get("a").equals("2");
          it.state().rows().put("a", wasOn ? "1" : "2");
          if (wasOn) {
            it.state().rows().put("large" + it.state().rows().size(), "x".repeat(400_000));
          }
        } else if (step.endsWith("toggle")) {
          if (it.state().rows().remove("huge") == null) {
            it.state().rows().put("huge", "x".repeat(2 << 20));
          }
        } else if (step.equals("refuse")
            || (step.equals("book") && it.state().rows().get("a").equals("1"))) {
          throw new RefusedException("no");
        } else if (!step.equals("end")) {
          it.count(step);
        }
      };

  private static ScriptedCluster withFullMember(int id) {
    var cluster = new ScriptedCluster(3, SCRIPT);
    cluster.start(id, LIMIT);
    cluster.rest(3);
    cluster.propose("a").join();
    cluster.propose("b").join();
    cluster.rest(1);
    return cluster;
  }

  private static void assertFull(CompletableFuture<?> result, int member) {
    assertThatThrownBy(result::join)
        .cause()
        .hasMessageContainingAll("member " + member, "150 bytes", "tables.max-bytes")
        .isInstanceOfSatisfying(
            RejectedException.class,
            it -> {
              assertThat(it.code()).isEqualTo(ErrorCodes.STATE_FULL);
              assertThat(Failures.isRejected(it, ErrorCodes.TOO_LARGE)).isTrue();
            });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void growthIsRejectedWithoutATraceUntilRowsAreRemoved(int full) {
    try (var cluster = withFullMember(full)) {
      cluster.rest(20);
      Scripted.State before = cluster.state(1);

      assertFull(cluster.propose("c"), full);
      assertFull(cluster.propose("timer"), full);
      assertThat(cluster.state(1)).isEqualTo(before);
      assertThat(cluster.warnings(2)).containsExactly(NodeWarning.STATE_FULL);

      assertThatThrownBy(cluster.propose("refuse")::join)
          .hasCauseInstanceOf(RefusedException.class);
      cluster.propose("a").join();
      cluster.propose("-b").join();
      assertThat(cluster.warnings(1)).isEmpty();
      cluster.propose("c").join();
      assertThat(cluster.events(1)).containsExactly("a", "b", "a", "-b", "c");
    }
  }

  @Test
  void aRejectedCommandOfALeaderTaskEndsThePrefixAndARefusedOneDoesNot() {
    try (var cluster = withFullMember(3)) {
      cluster.driver.elect(1);
      var leader = cluster.replica(1);
      CompletableFuture<Grant> granted = new CompletableFuture<>();
      var _ = leader.node().whileLeading(granted::complete);
      Grant grant = cluster.driver.await(granted);

      var refused = leader.propose("refuse", grant);
      var changed = leader.propose("a", grant);
      var grown = leader.propose("c", grant);
      var shrunk = leader.propose("-b", grant);

      assertThatThrownBy(refused::join).hasCauseInstanceOf(RefusedException.class);
      changed.join();
      assertFull(grown, 3);
      assertThatThrownBy(shrunk::join).hasMessageContaining("its grant has ended");
      assertThat(cluster.events(1)).containsExactly("a", "b", "a");
      assertThat(grant.isValid()).isFalse();
    }
  }

  @Test
  void aReplayPastFullTablesMakesNobodyRefuse() {
    AtomicReference<DrivenNode> slow = new AtomicReference<>();
    Scripted.Script script =
        (it, step, at) -> {
          if (step.equals("wait") && slow.get() != null) {
            slow.get().spend(Duration.ofSeconds(2).toNanos());
          } else if (!step.equals("wait")) {
            SCRIPT.run(it, step, at);
          }
        };
    try (var cluster = new ScriptedCluster(3, script)) {
      Stream.of("a", "b", "wait", "wait", "wait", "wait", "-a", "-b")
          .forEach(it -> cluster.propose(it).join());
      cluster.start(3, LIMIT);
      slow.set(cluster.process(3));

      for (int second = 0; second < 12; second++) {
        cluster.rest(1);
        assertThat(cluster.warnings(1)).doesNotContain(NodeWarning.STATE_FULL);
      }
      assertThat(cluster.state(3).rows()).isEmpty();
    }
  }

  @Test
  void anUrgentCommandMayAddARowButOvertakesNoTrial() {
    try (var cluster = withFullMember(1)) {
      List.of(cluster.propose("a"), cluster.propose("urgent"), cluster.propose("b"))
          .forEach(CompletableFuture::join);

      assertThat(cluster.events(1)).containsExactly("a", "b", "a", "urgent", "b");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "urgent"})
  void aCommandBehindAnotherKeepsItsOwnTimeout(String command) {
    try (var cluster = withFullMember(1)) {
      cluster.kill(2);
      cluster.kill(3);
      var patient = cluster.replica(1).propose("a", Duration.ofMinutes(1));
      var hasty = cluster.replica(1).propose(command, Duration.ofMillis(200));

      cluster.rest(1);
      assertThat(hasty).isCompletedExceptionally();
      cluster.start(2, Map.of());
      patient.join();
      cluster.rest(1);

      assertThat(cluster.events(1)).containsExactly("a", "b", "a");
    }
  }

  @Test
  void aCommandThatGrowsOnlyAfterTheOneBeforeItIsRejected() {
    try (var cluster = withFullMember(1)) {
      var results =
          List.of(
              cluster.propose("a"),
              cluster.propose("book"),
              cluster.propose("-none"),
              cluster.propose("b"));

      assertFull(results.get(1), 1);
      results.get(3).join();
      assertThat(cluster.events(1)).containsExactly("a", "b", "a", "-none", "b");
    }
  }

  /** Both commands of a pair pass their trials, and then the later one adds a large row. */
  private static CompletableFuture<?> flipTwice(ScriptedCluster cluster, int secondProposer) {
    var both =
        CompletableFuture.allOf(
            cluster.replica(2).propose("flip"), cluster.replica(secondProposer).propose("flip"));
    cluster.rest(1);
    return both;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void tablesThatGrowInSpiteOfTheTrialsMayOnlyShrink(int secondProposer) {
    try (var cluster = withFullMember(3)) {
      cluster.rest(3);
      for (int pair = 0; pair < 3; pair++) {
        assertThat(flipTwice(cluster, secondProposer)).isCompleted();
      }

      var rejected = flipTwice(cluster, secondProposer);
      assertFull(rejected, 3);
      assertThatThrownBy(rejected::join).hasMessageContaining("only commands that shrink");
      assertThat(cluster.state(1).rows()).hasSize(5);

      cluster.propose("urgent").join();
      cluster.propose("-large4").join();
      assertThat(cluster.propose("b").join()).isEqualTo("b");
    }
  }

  @Test
  void overrunTablesAreShrunkByOneCommandAtATime() {
    try (var cluster = withFullMember(1)) {
      cluster.rest(3);
      cluster.propose("a").join();
      cluster.propose("urgent toggle").join();

      var results = List.of(cluster.propose("toggle"), cluster.propose("toggle"));
      assertFull(results.get(1), 1);
      assertThat(cluster.state(1).rows()).containsOnlyKeys("a", "b");
    }
  }

  @Test
  void growthCountsOnlyFromTheFirstTrialSinceTheTablesHadRoom() {
    try (var cluster = withFullMember(1)) {
      cluster.rest(3);
      cluster.propose("urgent toggle").join();
      assertThat(cluster.propose("a").join()).isEqualTo("a");

      Stream.of("toggle", "-b", "toggle").forEach(it -> cluster.propose(it).join());
      assertThat(cluster.propose("a").join()).isEqualTo("a");
    }
  }

  @Test
  void aBurstThatFillsTheTablesDoesNotEndUpdates() {
    try (var cluster = new ScriptedCluster(1, SCRIPT)) {
      cluster.start(1, LIMIT);
      cluster.propose("a").join();
      Stream.generate(() -> cluster.propose("flip"))
          .limit(10)
          .toList()
          .forEach(CompletableFuture::join);
      cluster.rest(5);

      assertFull(cluster.propose("c"), 1);
      assertThat(cluster.propose("a").join()).isEqualTo("a");
    }
  }

  @Test
  void growthInTheFirstSecondsOfFullTablesDoesNotEndUpdates() {
    try (var cluster = withFullMember(1)) {
      cluster.propose("a").join();
      cluster.propose("urgent toggle").join();
      cluster.rest(5);

      assertThat(cluster.propose("a").join()).isEqualTo("a");
    }
  }

  @Test
  void theRejectionAndTheWarningsNameIdempotencyKeysThatFillTheTables() {
    try (var cluster = new DrivenReplicas(3, Desk::new, Map.of("tables.max-bytes", "150"))) {
      Supplier<CompletableFuture<?>> call =
          () ->
              cluster
                  .replica(1)
                  .propose(new Keyed(UUID.randomUUID().toString(), 60_000, new Desk.Clear(), null));
      call.get().join();
      cluster.rest();

      String advice = "shorten the retention of idempotency keys";
      assertThatThrownBy(call.get()::join)
          .hasMessageContaining(advice)
          .hasMessageNotContaining("remove rows");
      assertThat(cluster.warnings(2, NodeWarning.STATE_FULL))
          .singleElement()
          .asString()
          .contains(advice);
    }
  }

  @Test
  void aMemberInstallsNoSnapshotWhileItsOwnKeepsTheOldTables() {
    try (var cluster = new DrivenReplicas(3, Desk::new, Map.of("snapshot-bytes", "0"))) {
      cluster.snapshotTime = Duration.ofSeconds(30);
      cluster.start(2, Desk::new);
      cluster.propose(1, new Desk.Add("old"));
      cluster.rest();
      CompletableFuture<?> own = cluster.node(2).snapshot();
      cluster.driver.network().isolate(NodeId.of(2), List.of(NodeId.of(1), NodeId.of(3)));
      for (int i = 0; i < 4; i++) {
        cluster.propose(1, new Desk.Add("new " + i));
        cluster.node(1).snapshot().join();
        cluster.node(3).snapshot().join();
      }
      long newest = cluster.node(1).details().appliedSlot();

      cluster.driver.network().healAll();
      cluster.driver.await(() -> cluster.node(2).details().appliedSlot() >= newest);

      assertThat(own).isDone();
    }
  }

  @Test
  void aLimitAboveTheHeapLeavesThatOfTheHeapInForce() {
    Scripted.Script script = (it, key, at) -> it.state().rows().put(key, "x".repeat(2000));
    try (var cluster = new ScriptedCluster(1, script)) {
      ProcessHeap heap = new ProcessHeap(new PagedHeap(), () -> 0);
      cluster.start(
          1,
          Map.of("tables.max-bytes", "100TiB"),
          it -> Transactions.of(it).warnings().useHeap(heap));
      cluster.rest(3);
      assumeFalse(StoredBytes.isOnDisk(cluster.state(1).rows()));
      for (int i = 0; i < 85; i++) {
        cluster.propose("row " + i).join();
      }

      assertThatThrownBy(cluster.propose("more")::join).hasMessageContaining("heap is nearly full");
    }
  }

  @Test
  void commandsThatChangeNothingAreTriedOnceAndShareSlots() {
    try (var cluster = withFullMember(1)) {
      long before = cluster.node(1).details().appliedSlot();

      Stream.generate(() -> cluster.propose("-none"))
          .limit(100)
          .toList()
          .forEach(CompletableFuture::join);

      assertThat(cluster.node(1).details().appliedSlot() - before).isLessThan(50);
    }
  }

  @Test
  void aNoteEndsTenSecondsAfterItsMemberAndAReplayDoesNotRenewIt() {
    try (var cluster = withFullMember(3)) {
      cluster.kill(3);
      cluster.rest(7);
      assertFull(cluster.propose("c"), 3);

      cluster.rest(4);
      cluster.propose("c").join();
      cluster.start(2, Map.of());

      assertThat(cluster.state(2).rows()).containsKey("c");
      assertThat(cluster.warnings(2)).doesNotContain(NodeWarning.STATE_FULL);
    }
  }

  @Test
  void aMemberIsFullAgainAfterARestoreUnlessItsLimitWasRaised() {
    try (var cluster = withFullMember(3)) {
      cluster.node(3).snapshot().join();
      cluster.start(3, LIMIT);
      assertFull(cluster.replica(3).propose("c"), 3);
      cluster.rest(4);

      cluster.start(3, Map.of("tables.max-bytes", "1MiB"));
      cluster.rest(2);

      assertThat(cluster.propose("c").join()).isEqualTo("c");
    }
  }

  @Test
  void onlyACommandThatItsSessionHasNotAppliedIsTried() {
    Scripted machine = new Scripted(SCRIPT);
    var sessions =
        new OwningSessions<>(machine, machine.service().replies(), SessionLimits.defaults());
    var opened =
        sessions.apply(SessionRequest.of(7, new SessionCommand.Open<>(1000)), new Moment(1, 0));
    SessionId id = ((SessionReply.Opened<?>) opened.reply()).session();
    var exec = new SessionCommand.Exec<>(id, 1, 0, "a");
    var isNew = Wrapper.of(sessions).orElseThrow().isNew();
    assertThat(isNew).accepts(SessionRequest.of(7, exec)).rejects(SessionRequest.of(8, exec));

    sessions.apply(SessionRequest.of(7, exec), new Moment(2, 0));

    assertThat(isNew).rejects(SessionRequest.of(7, exec));
  }

  @Test
  void aClientIsRejectedAndGoesOnInItsSession() throws IOException {
    Consumer<PaxosNode.Builder<?, ?>> alone =
        node -> ClusterFixture.alone(node).settings(Settings.of(LIMIT));
    try (var replica = Replica.builder(new Scripted(SCRIPT)).node(alone).start()) {
      replica.whenReady().join();
      replica.client().exec("a").join();
      replica.client().exec("b").join();

      assertFull(replica.client().exec("c"), 1);
      replica.client().exec("-a").join();
      assertThat(replica.client().exec("c").join()).isEqualTo("c");
    }
  }
}
