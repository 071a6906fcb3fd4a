package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Ordinary programs that must stop no member. */
@SuppressWarnings("SameNameButDifferent") // each program has its own State
class HealthyClusterTest {

  static class Lines extends RecordMachine<Lines.State, String, Lines.Line> {
    record State(Map<String, Queue<String>> waiting) {}

    record Line(Queue<String> users) {}

    Lines() {
      super(new State(Map.of()));
    }

    @Override
    @SuppressWarnings("JdkObsolete") // the usual way to make a queue
    public Line apply(String user, Moment at) {
      Queue<String> users = state().waiting().computeIfAbsent("opera", any -> new LinkedList<>());
      users.add(user);
      return new Line(users);
    }
  }

  @Test
  void aQueueInAResultIsHashedAlikeWhateverItsClass() {
    try (var cluster = new Replicas(3, id -> new Lines())) {
      cluster.propose("ann");
      cluster.restartFromSnapshot(3);

      cluster.propose("bob");
      cluster.rest();

      assertThat(cluster.failures()).isEmpty();
      assertThat(cluster.warnings(3)).isEmpty();
    }
  }

  static class Bank extends RecordMachine<Bank.State, String, Long> {
    record State(Map<String, Long> balances) {}

    Bank() {
      super(new State(Map.of()));
    }

    @Override
    public Long apply(String account, Moment at) {
      if (account.isEmpty()) {
        setState(new State(Map.of("fees", 0L, "cash", 0L, "bonds", 0L)));
        return 0L;
      }
      return state().balances().merge(account, 7L, Long::sum);
    }
  }

  @Test
  void aStateThatWasSetIsAsMutableAsARestoredOne() {
    try (var cluster = new Replicas(3, id -> new Bank())) {
      cluster.propose("");
      cluster.restartFromSnapshot(3);

      assertThat(cluster.replica(3).propose("ann").join()).isEqualTo(7L);

      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
      assertThat(cluster.<Bank.State>replica(1).read(Bank.State::balances).join().keySet())
          .containsExactly("cash", "fees", "bonds", "ann");
    }
  }

  static class Refilled extends RecordMachine<Refilled.State, String, Long> {
    record State(List<String> fixed, List<String> view, List<String> copied) {
      State {
        copied = new ArrayList<>(copied);
      }
    }

    Refilled() {
      super(new State(List.of(), List.of(), List.of()));
    }

    @Override
    public Long apply(String item, Moment at) {
      List<String> behind = new ArrayList<>();
      State next = new State(List.of(), Collections.unmodifiableList(behind), List.of());
      setState(next);
      long size = state().view().size();
      behind.add(item);
      next.copied().add(item);
      return size;
    }
  }

  @Test
  void aCommandMayGoOnFillingTheStateThatItHasSet() {
    try (var cluster = new Replicas(1, id -> new Refilled())) {
      cluster.propose("tea");

      assertThat(cluster.replica(1).read(it -> it).join())
          .isEqualTo(new Refilled.State(List.of(), List.of("tea"), List.of("tea")));
    }
  }

  static class Teams extends RecordMachine<Teams.State, String, Teams.Team> {
    record State(List<Team> teams) {}

    record Team(List<String> members) {
      Team {
        if (members.isEmpty()) {
          throw new IllegalArgumentException("a team has a member");
        }
      }
    }

    Teams() {
      super(new State(List.of()));
    }

    @Override
    protected Class<?> eventType() {
      return Team.class;
    }

    @Override
    public Team apply(String leaving, Moment at) {
      Team team = new Team(new ArrayList<>(List.of("ann")));
      team.members().remove(leaving);
      publish("team", team);
      return team;
    }
  }

  @Test
  void aResultThatCannotBeCopiedFailsOnlyItsCaller() {
    try (var cluster = new Replicas(3, id -> new Teams())) {
      for (CompletableFuture<?> call :
          List.of(
              cluster.replica(1).propose("ann"),
              cluster.replica(2).client().exec("ann", Duration.ofMinutes(1)))) {
        assertThatThrownBy(call::get)
            .cause()
            .hasMessageContainingAll("was applied", "a team has a member")
            .isInstanceOfSatisfying(
                OutcomeUnknownException.class,
                it -> assertThat(it.code()).isEqualTo(ErrorCodes.CODEC_FAILED));
      }

      cluster.rest();
      assertThat(cluster.failures()).isEmpty();
      assertThat(cluster.propose("bob")).isEqualTo(new Teams.Team(List.of("ann")));
    }
  }

  @Test
  void anEventThatCannotBeCopiedBecomesAGap() {
    Teams machine = new Teams();
    try (var cluster = new Replicas(1, id -> machine)) {
      var reader = machine.feed().reader("", cluster.caughtUp(1).details().appliedSlot(), () -> {});

      assertThatThrownBy(() -> cluster.propose("ann"));
      cluster.propose("bob");

      assertThat(reader.poll(event -> true)).isInstanceOf(Update.Gap.class);
    }
  }

  static class Fees extends RecordMachine<Fees.State, String, List<String>> {
    record State(Timers<String> due, List<String> paid) {}

    Fees() {
      super(new State(new Timers<>(), List.of()));
    }

    @Override
    public List<String> apply(String accounts, Moment at) {
      accounts.lines().forEach(it -> state().due().schedule(it, at.timeMillis()));
      return state().paid();
    }

    @Override
    public void onTime(Moment at) {
      for (var due = state().due().pollDue(at); due.isPresent(); due = state().due().pollDue(at)) {
        if (due.get().startsWith("broke")) {
          throw new RefusedException("insufficient funds");
        }
        state().paid().add(due.get());
      }
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      state().paid().add("end");
      throw new RefusedException("insufficient funds");
    }
  }

  @Test
  void aRefusalInATimerKeepsNoOtherTimerFromFiring() {
    try (var cluster = new Replicas(3, id -> new Fees())) {
      cluster.propose("ann\nbroke 1\nbroke 2\ncy");

      assertThat(cluster.propose("")).isEqualTo(List.of("ann", "cy"));
    }
  }

  @Test
  void aRefusalAtTheEndOfASessionStopsNobody() {
    try (var cluster = new Replicas(1, id -> new Fees())) {
      var client = cluster.replica(1).client();
      client.exec("").join();

      client.close();

      cluster.restUntil(() -> cluster.propose("").equals(List.of("end")));
    }
  }
}
