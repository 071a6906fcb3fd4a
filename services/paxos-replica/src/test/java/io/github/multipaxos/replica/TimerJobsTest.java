package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that a timer continues, whose steps turn from cheap to costly (rule BD12). */
class TimerJobsTest {

  private static final int COSTLY_STEPS = 100;

  /** What makes a step costly. */
  enum Cost {
    NEW_ROW,
    REPLACED_ROW,
    EVENT,
    TIME
  }

  /** A job has cheap steps, and then costly ones. It is also the command that starts it. */
  record Job(String name, int cheap, int costly, Cost cost) {}

  record State(Table<String, Job> jobs, Deadlines<String> timers, Table<Integer, String> rows) {}

  static final class Export extends TableMachine<State, Job, Integer> {
    private final LongConsumer onCostlyStep;
    private final LongConsumer spend;

    Export(LongConsumer onCostlyStep, LongConsumer spend) {
      this.onCostlyStep = onCostlyStep;
      this.spend = spend;
      onDue(State::timers, this::step);
    }

    private void step(String name, Moment at) {
      Job job = state().jobs().remove(name);
      if (job.cheap > 0) {
        var _ = apply(new Job(name, job.cheap - 1, job.costly, job.cost), at);
        return;
      }
      onCostlyStep.accept(at.slot());
      String document = Integer.toString(job.costly % 10).repeat(300_000);
      switch (job.cost) {
        case NEW_ROW -> state().rows().put(job.costly, document);
        case REPLACED_ROW -> state().rows().put(0, document);
        case EVENT -> publish("document", document);
        case TIME -> spend.accept(Duration.ofMillis(10).toNanos());
      }
      var _ = apply(new Job(name, 0, job.costly - 1, job.cost), at);
    }

    @Override
    public Integer apply(Job job, Moment at) {
      if (job.costly > 0) {
        state().jobs().put(job.name, job);
        state().timers().schedule(job.name, at.timeMillis());
      }
      return state().jobs().size();
    }
  }

  private static final Job COUNT = new Job("", 0, 0, Cost.TIME);

  /** The costly steps of each slot, as member 2 has applied them. It makes no trials. */
  private final Map<Long, Integer> steps = new HashMap<>();

  private DrivenReplicas start(int level) {
    var cluster = DrivenReplicas.atLevel(level, 3, () -> new Export(slot -> {}, nanos -> {}));
    cluster.start(2, () -> new Export(slot -> steps.merge(slot, 1, Integer::sum), nanos -> {}));
    restartLeader(cluster);
    return cluster;
  }

  private static void restartLeader(DrivenReplicas cluster) {
    cluster.start(1, () -> new Export(slot -> {}, nanos -> cluster.process(1).spend(nanos)));
    cluster.rest();
    cluster.driver.elect(1);
  }

  @ParameterizedTest
  @CsvSource({
    "NEW_ROW, 15, 8",
    "NEW_ROW, 14, 8",
    "REPLACED_ROW, 15, 16",
    "EVENT, 15, 8",
    "TIME, 15, 8"
  })
  void aTurnHasFewCostlyStepsBehindCheapOnes(Cost cost, int level, int most) {
    try (var cluster = start(level)) {
      cluster.propose(1, new Job("export", 3000, COSTLY_STEPS, cost));
      cluster.rest();

      assertThatAllStepsHaveRun(most);
    }
  }

  @Test
  void stepsThatCommandsFireDoNotCarryATurnBeyondItsTrial() {
    try (var cluster = start(15)) {
      var load =
          OpenLoad.start(
              cluster.driver,
              1000,
              Duration.ofSeconds(5),
              any -> cluster.replica(1).propose(COUNT));

      cluster.propose(1, new Job("export", 3000, COSTLY_STEPS, Cost.NEW_ROW));
      cluster.driver.advance(Duration.ofSeconds(2));
      load.stop();

      assertThatAllStepsHaveRun(10);
    }
  }

  @ParameterizedTest
  @CsvSource({"200", "210", "220", "230"})
  void aNewJobDoesNotGetTheRepeatsOfARunningOne(int afterMillis) {
    try (var cluster = start(15)) {
      cluster.propose(1, new Job("cheap", 30_000, 1, Cost.TIME));
      cluster.driver.advance(Duration.ofMillis(afterMillis));

      cluster.propose(1, new Job("export", 0, COSTLY_STEPS - 1, Cost.EVENT));
      cluster.rest();

      assertThatAllStepsHaveRun(8);
    }
  }

  private void assertThatAllStepsHaveRun(int mostInASlot) {
    assertThat(steps.values()).allSatisfy(it -> assertThat(it).isLessThanOrEqualTo(mostInASlot));
    assertThat(steps.values().stream().mapToInt(it -> it).sum()).isEqualTo(COSTLY_STEPS);
  }

  /** Only a logged call can be failed by an operator, and only a real thread can hang. */
  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void aStepThatHangsInATrialGetsALoggedCallThatTheOthersName(int cheapSteps) {
    Semaphore end = new Semaphore(0);
    LongConsumer hang = slot -> end.acquireUninterruptibly();
    try (var cluster = new Replicas(3, id -> new Export(hang, nanos -> {}))) {
      try {
        cluster.propose(new Job("export", 20 + cheapSteps, 1, Cost.TIME));

        cluster.restUntil(() -> !hangsOn(cluster, 2).isEmpty() && !hangsOn(cluster, 3).isEmpty());

        assertThat(hangsOn(cluster, 2)).contains("State.timers", "fail-calls=");
      } finally {
        end.release(Integer.MAX_VALUE);
      }
    }
  }

  private static String hangsOn(Replicas cluster, int id) {
    return cluster.node(id).details().warnings().stream()
        .filter(it -> it.code().equals(NodeWarning.COMMAND_HANGS))
        .map(NodeWarning::message)
        .collect(Collectors.joining());
  }
}
