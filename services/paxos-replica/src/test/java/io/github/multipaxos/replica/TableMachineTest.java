package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.replica.Ledger.Add;
import io.github.multipaxos.replica.Ledger.Ring;
import io.github.multipaxos.replica.capacity.TableWarnings;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a TableMachine is refused for, and what the tools of its users find in one. */
class TableMachineTest {

  private static void start(ReplicaMachine<?, ?, ?> machine) {
    new Replicas(1, id -> machine).close();
  }

  @Test
  void deadlinesWithoutAHandlerAndDataFromAConstructorFailTheStart() {
    record Bells(Deadlines<Long> all) {}
    class Deaf extends TableMachine<Bells, Long, Long> {
      @Override
      public Long apply(Long command, Moment at) {
        return command;
      }
    }
    class Rich extends Ledger {
      Rich() {
        state().balances().put("ann", 5L);
      }
    }

    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(new Deaf()))
        .withMessageContaining("call onDue(Bells::all, handler) once in the constructor");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(new Rich()))
        .withMessageContaining("add the first data with a command");
  }

  @Test
  void aTestClusterPassesARefusalAfterAChangeAndGivesTheCauseOfAFailure() {
    try (var cluster = TestCluster.start(Ledger::new)) {
      cluster.propose(new Add("ann", 5)).join();
      cluster.propose(new Ring(12, 2, 60_000)).join();

      assertThatThrownBy(cluster.propose(new Add("ann", -6))::join)
          .hasMessageEndingWith("insufficient funds");
      assertThatThrownBy(cluster.replica(2).client().exec(new Add("ann", Long.MAX_VALUE))::join)
          .hasRootCauseInstanceOf(ArithmeticException.class);
      cluster.advanceTime(Duration.ofMinutes(2));

      assertThat(cluster.read(Ledger.State::rung).join()).containsValue("bell 12").hasSize(1);
      assertThat(cluster.read(it -> it.bells().parked()).join()).containsExactly(13L);
    }
  }

  @Test
  void countsRowsAndFailuresButNoRefusalsAndCountsAReplayAgain() {
    try (var cluster = new Replicas(1, id -> new Ledger())) {
      cluster.propose(new Add("ann", 5));
      cluster.propose(new Add("bob", 5));
      assertThatThrownBy(() -> cluster.propose(new Add("ann", -6))).hasMessageContaining("funds");
      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(() -> cluster.propose(new Add("ann", Long.MAX_VALUE)))
            .hasRootCauseInstanceOf(ArithmeticException.class);
      }
      cluster.stop(1);
      cluster.start(1);
      cluster.elect(1);
      cluster.propose(new Add("ann", 1));

      StateStatistics state = cluster.node(1).details().statistics();

      assertThat(state.tables())
          .extracting(it -> it.name() + " " + it.rows())
          .containsExactly("alarms 0", "balances 2", "bells 0", "last 1", "rung 0");
      assertThat(state.failures())
          .extracting(it -> it.command() + " " + it.exception() + " " + it.count())
          .containsExactly(Add.class.getName() + " java.lang.ArithmeticException 2");
    }
  }

  @Test
  void countsTheFailuresOfTooManyKindsTogether() {
    TableWarnings warnings = Transactions.of(new Desk()).warnings();

    for (int i = 0; i < 300; i++) {
      warnings.onFailure("call " + i % 150, "", new IllegalStateException(), new Moment(1, 1));
    }

    assertThat(warnings.failures()).hasSize(101);
    assertThat(warnings.failures().get(0).count()).isEqualTo(2);
    assertThat(warnings.failures().get(100)).hasToString("other has thrown other: 100");
  }

  record Numbers(Table<String, Long> all) {}

  static class Clock extends TableMachine<Numbers, String, Long> {
    @Override
    public Long apply(String key, Moment at) {
      state().all().put(key, System.nanoTime());
      return 0L;
    }
  }

  /** Only the commands that fail change its field. */
  static class Counting extends TableMachine<Numbers, String, Long> {
    private transient long failures;

    @Override
    public Long apply(String key, Moment at) {
      if (key.isEmpty()) {
        failures++;
        throw new IllegalArgumentException("no key");
      }
      state().all().put(key, failures);
      return failures;
    }
  }

  private static void assertFound(Supplier<TableMachine<Numbers, String, Long>> machines) {
    var cluster = TestCluster.start(machines);
    var _ = cluster.propose("").exceptionally(failure -> 0L).join();

    assertThatThrownBy(cluster.propose("key")::join).hasMessageContaining("Numbers.all[");
    assertThatThrownBy(cluster::close).hasMessageContaining("replicas differ after");
  }

  @Test
  void aTestClusterFindsAClockAndAFieldThatAFailedCommandHasChanged() {
    assertFound(Clock::new);
    assertFound(Counting::new);
  }

  @Test
  void theSimulatorUndoesFailedCommandsAndFiresTimers() {
    var service = new Ledger().service();

    var report =
        Simulation.of(3, Ledger::new)
            .commands(
                service.requests(),
                random ->
                    switch ((int) random.between(0, 3)) {
                      case 0 -> new Ring(random.between(10, 14), 1, random.between(0, 900));
                      case 1 -> new Add("ann", Long.MAX_VALUE);
                      default -> new Add("ann", random.between(-9, 9));
                    })
            .results(service.replies())
            .events(service.events())
            .duration(Duration.ofSeconds(15))
            .attempt();

    assertThat(report.finding()).isEmpty();
  }

  @Test
  void theSimulatorFindsAFieldThatAFailedCommandHasChanged() {
    var simulation =
        Simulation.of(3, Counting::new)
            .commands(
                new Counting().service().requests(),
                random -> "k".repeat((int) random.between(0, 2)))
            .duration(Duration.ofSeconds(15));

    // A member that restores a snapshot lacks the field's value, and not every seed has one.
    var finding =
        LongStream.rangeClosed(1, 5)
            .mapToObj(seed -> simulation.seed(seed).attempt().finding())
            .flatMap(Optional::stream)
            .findFirst();

    assertThat(finding.orElseThrow().failure())
        .isInstanceOf(SimulationFailure.class)
        .message()
        .doesNotContain("no key");
  }
}
