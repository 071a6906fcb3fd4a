package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.replica.Ledger.Add;
import io.github.multipaxos.replica.Ledger.Alarm;
import io.github.multipaxos.replica.Ledger.Ring;
import io.github.multipaxos.replica.Ledger.State;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Backing;
import io.github.multipaxos.watch.Update;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a cluster does when the calls of a TableMachine throw, and when its timers are due. */
class TransactionsTest {

  private static final Add OVERFLOW = new Add("ann", Long.MAX_VALUE);

  static <T> T read(Replicas cluster, int id, Function<State, T> query) {
    return cluster.<State>replica(id).read(query).join();
  }

  static void assertApplyFailed(CompletableFuture<?> result) {
    assertThatThrownBy(result::join)
        .cause()
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.APPLY_FAILED));
  }

  @Test
  void anExceptionOrARefusalUndoesItsCommandAndItsEventsAndFailsOnlyItsCaller() {
    Ledger second = new Ledger();
    try (var cluster = new Replicas(3, id -> id == 2 ? second : new Ledger())) {
      var events = second.feed().reader("", 0, () -> {});
      cluster.propose(new Add("ann", 5));
      cluster.propose(new Add("bob", 1));
      State before = read(cluster, 1, it -> it);

      var failed = cluster.replica(1).propose(OVERFLOW);
      var refused = cluster.replica(2).propose(new Add("cy", -1));

      assertApplyFailed(failed);
      assertThatThrownBy(failed::join).rootCause().isInstanceOf(ArithmeticException.class);
      assertThatThrownBy(refused::join).cause().isInstanceOf(RefusedException.class);
      for (int id = 1; id <= 3; id++) {
        assertThat(TransactionsTest.<State>read(cluster, id, it -> it)).isEqualTo(before);
        assertThat(cluster.warnings(id))
            .singleElement()
            .asString()
            .contains("APPLY_FAILED", "started: 1.", "Ledger$Add", "needs a command version");
      }
      assertThat(cluster.replica(2).propose(new Add("ann", 2)).join()).isEqualTo(7L);
      cluster.caughtUp(2);
      List<Object> published = new ArrayList<>();
      while (events.poll(it -> true) instanceof Update.Events<?> slot) {
        published.addAll(slot.events());
      }
      assertThat(published).containsExactly("added 5", "added 1", "added 2");
      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @SuppressWarnings("unchecked") // what every endpoint runs
  private static Object send(Replicas cluster, int id, SessionCommand<Object> command) {
    var node = (PaxosNode<SessionRequest<Object>, SessionResponse<Object>>) cluster.node(id);
    return node.propose(SessionRequest.of(7, command)).join().reply();
  }

  @Test
  void aRetryOnAnotherMemberGetsTheSameAnswerAndAFailedEndOfItsSessionIsUndone() {
    try (var cluster = new Replicas(3, id -> new Ledger())) {
      cluster.propose(new Add("ann", 5));
      SessionId session =
          ((SessionReply.Opened<?>) send(cluster, 1, new SessionCommand.Open<>(60_000))).session();
      var exec = new SessionCommand.Exec<Object>(session, 1, 0, OVERFLOW);
      Object first = send(cluster, 1, exec);
      cluster.propose(new Add("ann", -5)); // the command would succeed now
      cluster.restartFromSnapshot(2);

      Object retry = send(cluster, 2, exec);
      var _ = send(cluster, 2, new SessionCommand.Close<>(session));

      for (Object reply : List.of(first, retry)) {
        assertThat(ApplyFailure.failureOf(((SessionReply.Applied<?>) reply).result()))
            .isInstanceOfSatisfying(
                OutcomeUnknownException.class,
                it -> assertThat(it.code()).isEqualTo(ErrorCodes.APPLY_FAILED));
      }
      assertThat(read(cluster, 3, State::balances)).isEqualTo(Map.of("ann", 0L));
      assertThat(cluster.warnings(3))
          .allMatch(it -> it.contains("onSessionEnd()"))
          .map(it -> it.split(" ", 2)[0])
          .containsExactly(NodeWarning.APPLY_FAILED, NodeWarning.TIMERS_PARKED);
    }
  }

  @Test
  void aRefusalOfTheApplicationStaysOneWhateverItsCode() {
    RefusedException own = new RefusedException("no").withCode(ErrorCodes.APPLY_FAILED);

    assertThat(ApplyFailure.failureOf(own)).isSameAs(own);
  }

  @Test
  void aResultThatCannotBeCopiedUndoesItsCommand() {
    record Names(List<String> all) {
      Names {
        if (all.size() > 1) {
          throw new IllegalArgumentException("too many");
        }
      }
    }
    record Seen(Table<String, Boolean> all) {}
    class Listing extends TableMachine<Seen, String, Names> {
      @Override
      public Names apply(String name, Moment at) {
        state().all().put(name, true);
        Names names = new Names(new ArrayList<>());
        names.all().addAll(state().all().keySet());
        return names;
      }
    }
    try (var cluster = new Replicas(1, id -> new Listing())) {
      cluster.propose("a");

      assertApplyFailed(cluster.replica(1).propose("b"));

      assertThat(cluster.<Seen>replica(1).read(Seen::all).join()).containsOnlyKeys("a");
    }
  }

  @Test
  void aLinkageErrorStopsTheReplica() {
    class Asserting extends Ledger {
      @Override
      long sum(long one, long other, Moment at) {
        throw new NoClassDefFoundError("broken");
      }
    }
    try (var cluster = new Replicas(1, id -> new Asserting())) {
      cluster.propose(new Add("ann", 1));
      var _ = cluster.replica(1).propose(new Add("ann", 1));

      cluster.restUntil(() -> !cluster.failures().isEmpty());
      assertThat(cluster.failures().get(0)).contains("broken");
    }
  }

  @Test
  void aQueryCannotChangeTheStateAndOtherThreadsCannotUseIt() {
    Ledger machine = new Ledger();
    try (var cluster = new Replicas(1, id -> machine)) {
      cluster.propose(new Add("ann", 1));

      assertThatThrownBy(() -> read(cluster, 1, it -> it.balances().remove("ann")))
          .hasMessageContaining("State.balances can be changed only in apply()");
      assertThatThrownBy(() -> machine.state().balances().size())
          .hasMessageContaining("outside the calls of its replica");
      assertThat(read(cluster, 1, State::balances)).containsOnlyKeys("ann");
    }
    assertThat(machine.state().balances()).containsOnlyKeys("ann");
  }

  @Test
  void timersFireInOrderOnAnIdleClusterAndOneThatThrowsIsParked() {
    try (var cluster = new Replicas(3, id -> new Ledger())) {
      cluster.propose(new Ring(12, 3, 60_000));
      cluster.propose(new Alarm(99));
      cluster.propose(new Ring(1, 1, 90_000));
      cluster.restartFromSnapshot(3);

      cluster.stepClocks(Duration.ofMinutes(2));
      cluster.restUntil(() -> read(cluster, 3, it -> it.bells().size()) == 1);

      assertThat(read(cluster, 3, State::rung).values())
          .containsExactly("alarm 99", "bell 12", "bell 14", "bell 1");
      var bells = read(cluster, 3, State::bells);
      assertThat(bells.parked()).containsExactly(13L);
      assertThat(bells.deadlineMillis(13L)).hasValue(Timers.NONE);
      assertThat(String.join("\n", cluster.warnings(3)))
          .contains("TIMERS_PARKED", "1 of State.bells", "a timer of State.bells")
          .doesNotContain("a secret");

      cluster.propose(new Ring(13, 1, 600_000));
      assertThat(cluster.warnings(1)).noneMatch(it -> it.contains("TIMERS_PARKED"));
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  void aTimerThatSetsItselfForNowHoldsUpNeitherCommandsNorOtherTimers() {
    try (var cluster = new Replicas(1, id -> new Ledger())) {
      cluster.propose(new Ring(-1, 3, 0));

      assertThat(cluster.propose(new Add("ann", 5))).isEqualTo(5L);
      cluster.restUntil(() -> read(cluster, 1, State::rung).size() == 2);
    }
  }

  @Test
  void atMostAThousandTimersFireBeforeOneRequest() {
    Ledger machine = new Ledger();
    machine.apply(new Ring(100, 2500, 0), new Moment(1, 10));

    machine.onTime(new Moment(2, 10));

    assertThat(machine.state().bells().size()).isEqualTo(1500);
    assertThat(machine.nextDeadlineMillis()).isEqualTo(10);
  }

  @Test
  @Tag("full")
  void manyFailuresAreCountedAndNotKept() {
    Ledger machine = new Ledger();
    var served = new ServedMachine<>(machine, MachineTypes.of(machine));
    served.runner().setRunning(true);
    Moment now = new Moment(1, System.currentTimeMillis());
    served.apply(new Add("ann", 5), now);
    var early = new WeakReference<>(served.apply(OVERFLOW, now));
    for (int i = 1; i < 100_000; i++) {
      served.apply(OVERFLOW, now);
    }
    System.gc();
    assertThat(early.get()).isNull();
    assertThat(served.runner().warnings()).singleElement().asString().contains("started: 100000.");
  }

  @Test
  void aCommandThatCallsTheLibrarysMethodsStaysOneTransaction() {
    class Calling extends Ledger {
      @Override
      long sum(long one, long other, Moment at) {
        var _ = digest();
        if (other == 2) {
          onTime(at);
        }
        return one + other;
      }
    }
    try (var cluster = new Replicas(1, id -> new Calling())) {
      cluster.propose(new Add("ann", 1));
      long first = read(cluster, 1, State::ids).last();
      cluster.propose(new Add("ann", 1));
      State before = read(cluster, 1, it -> it);

      assertThatThrownBy(cluster.replica(1).propose(new Add("ann", 2))::join)
          .hasMessageContaining("remove the call of onTime()");

      assertThat(before.ids().last()).isGreaterThan(first);
      assertThat(TransactionsTest.<State>read(cluster, 1, it -> it)).isEqualTo(before);
    }
  }

  /** The clock is held, so the test counts the timers of each slot instead of timing them. */
  @Test
  @Tag("full")
  @Timeout(1200) // With tables on disk, it needs four minutes of a core that other tests share.
  void aMillionTimersThatAreDueTogetherFireInSmallStepsUnderOneLeader() {
    try (var cluster =
        new Replicas(3, id -> id == 2 ? new Ledger() : withUsualBatches(new Ledger()))) {
      for (int first = 100; first < 1_000_100; first += 10_000) {
        cluster.propose(new Ring(first, 10_000, 600_000));
      }
      var before = NodeHandle.of(cluster.caughtUp(1)).status();

      cluster.stepClocks(Duration.ofMinutes(20));
      while (read(cluster, 1, it -> it.bells().size()) > 0) {
        cluster.propose(new Add("ann", 1));
        cluster.rest();
      }

      var after = NodeHandle.of(cluster.caughtUp(1)).status();
      assertThat(after.appliedSlot() - before.appliedSlot()).isGreaterThanOrEqualTo(500);
      assertThat(after.ballot()).isEqualTo(before.ballot());
      assertThat(read(cluster, 3, State::bells).size()).isZero();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  void aChangeOfTheCollectionOfARowNamesTheWayOut() {
    record Index(Table<String, List<Long>> all) {}
    class Indexing extends TableMachine<Index, Long, Boolean> {
      @Override
      public Boolean apply(Long id, Moment at) {
        return state().all().computeIfAbsent("open", any -> new ArrayList<>()).add(id);
      }
    }
    try (var cluster = new Replicas(1, id -> new Indexing())) {
      assertThatThrownBy(() -> cluster.propose(1L)).hasMessageContaining("put the row again");
    }
  }

  @Test
  void aWrappedLackOfMemoryIsNoOutcomeOfTheCommand() {
    class Hungry extends Ledger {
      @Override
      long sum(long one, long other, Moment at) {
        throw new IllegalArgumentException(new OutOfMemoryError("simulated"));
      }
    }
    Ledger machine = new Hungry();
    var served = new ServedMachine<>(machine, MachineTypes.of(machine));
    served.apply(new Add("ann", 5), new Moment(1, 1));

    assertThatThrownBy(() -> served.apply(new Add("ann", 5), new Moment(2, 1)))
        .isInstanceOf(OutOfMemoryError.class);
  }

  private static Ledger withUsualBatches(Ledger ledger) {
    Transactions.of(ledger).store().backing().moveToTemporaryFiles(Backing.BATCH_BYTES);
    return ledger;
  }
}
