package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.check.Budget;
import io.github.multipaxos.testkit.check.KeyValue;
import io.github.multipaxos.testkit.check.Linearizability;
import io.github.multipaxos.testkit.simulation.Finding;
import io.github.multipaxos.testkit.simulation.SeedLine;
import io.github.multipaxos.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A sample of seeds, always the same ones, so that the result of a build depends on the code alone.
 * {@code -Dsim.first} sets the first, {@code -Dsim.seeds} how many of each kind. New seeds are for
 * {@link Simulate}, which the nightly build runs for hours.
 */
@Timeout(600)
@Tag("search")
class SampledSeedsTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final long FIRST = Long.getLong("sim.first", 20_805_000_000L);
  private static final int SEEDS =
      Integer.getInteger(
          "sim.seeds", Boolean.getBoolean("tests.full") ? 200 : Math.max(1, 4 / ONE_IN));

  @Test
  void findNothingInTheMixedProfile() {
    run(Suite::mixed, SEEDS);
  }

  @Test
  @Tag("full")
  void findNothingInTheBusyProfile() {
    run(Suite::busy, Math.max(1, SEEDS / 4));
  }

  @Test
  void findNothingInTheStormProfile() {
    run(Suite::storm, SEEDS);
  }

  @Test
  @Tag("full")
  void findNothingWhenLeadersFailAroundStopSigns() {
    RunTotals totals =
        run(Suite::stopSigns, Math.max(10, Integer.getInteger("sim.seeds", 200) / 4));

    assertThat(totals.coverage()).contains("successor isolated", "membership change complete");
  }

  @Test
  @Tag("full")
  void findNothingWhileOldDataIsRaised() {
    RunTotals totals = run(Suite::oldData, Math.max(20, SEEDS / 2));

    assertThat(totals.coverage())
        .contains("old data raised", "leader changed while old data is raised")
        .contains("CRASH while old data is raised", "PARTITION while old data is raised");
  }

  @Test
  @Tag("full")
  void findNothingWhenElectionsHappenAtTheWorstMoments() {
    RunTotals totals = run(Suite::elections, Math.max(6, SEEDS / 4));

    assertThat(totals.coverage())
        .contains("votes are held back", "bare majority damaged", "leader does not see end")
        .contains("false hint");
  }

  @Test
  void findNothingOnTheRealLogAndTheRealCodec() {
    run(Suite::full, SEEDS);
  }

  @Test
  void giveHistoriesThatACheckerOfHistoriesAloneFindsLinearizable() {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      SeedLine line =
          SeedLine.of(seed)
              .withDuration(Duration.ofSeconds(6))
              .withClients(2, Duration.ofMillis(300));
      HistoryRecorder recorder = new HistoryRecorder();

      Simulation.RunResult outcome = Suite.of(line).observer(recorder).attempt();

      assertThat(outcome.finding()).as(line.toString()).isEmpty();
      assertThat(
              Linearizability.of(new KeyValue())
                  .within(Budget.defaults())
                  .check(recorder.history())
                  .isLegal())
          .as("linearizable: %s", line)
          .isTrue();
    }
  }

  @Test
  @Tag("full")
  void changeTheMembersInEachRunOfThatProfile() {
    for (long number = 1; number <= 8; number++) {
      SeedLine line = Suite.members(number).withDuration(Duration.ofSeconds(1));

      assertThat(Suite.of(line).run().faults()).containsIgnoringCase("membership_change");
    }
  }

  private static RunTotals run(LongFunction<SeedLine> profile, int seeds) {
    System.out.printf("seeds %s to %s%n", FIRST, FIRST + seeds - 1);
    RunTotals totals = new RunTotals();
    for (long seed = FIRST; seed < FIRST + seeds; seed++) {
      Simulation<?, ?, ?> simulation = Suite.of(profile.apply(seed));
      Simulation.RunResult outcome = simulation.attempt();
      totals.add(outcome.report(), Map.of(), outcome.finding().isEmpty());
      assertThat(outcome.finding())
          .as(() -> outcome.finding().map(it -> shrunk(simulation, it)).orElse(""))
          .isEmpty();
    }
    System.out.println(totals.progress());
    System.out.println(totals.coverage());
    return totals;
  }

  private static String shrunk(Simulation<?, ?, ?> simulation, Finding found) {
    return found.describe(Simulate.REPLAY, "'")
        + "\nthe smallest run found that fails in the same way:\n"
        + simulation.shrink(found).describe(Simulate.REPLAY, "'");
  }
}
