package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.Simulation;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("search")
class CoordinationSimulationTest {

  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger("sim.seeds", Boolean.getBoolean("tests.full") ? 30 : 8);
  private static final int ONE_IN =
      System.getProperty("sim.seeds") == null ? Integer.getInteger("tests.oneIn", 1) : 1;

  private static final Coverage COVERAGE = new Coverage();

  static LongStream seeds() {
    return LongStream.range(FIRST, FIRST + SEEDS)
        .filter(seed -> (seed - FIRST) % ONE_IN == 0)
        .limit(Math.max(1, SEEDS / ONE_IN));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsItsInvariants(long seed) {
    Simulation.RunResult result = CoordinationSimulation.of(seed).attempt();
    COVERAGE.add(result.report().coverage());

    assertThat(
            result
                .finding()
                .map(it -> it.describe("    -Dsim.seeds=1 -Dsim.first=" + seed + " ; ", "")))
        .isEmpty();
  }

  @AfterAll
  static void reachesWhatItIsMeantToCheck() {
    if (SEEDS >= 8 * ONE_IN) {
      assertThat(COVERAGE.counts())
          .containsKeys(
              "granted election",
              "granted pool",
              "written resource",
              "written count/guarded",
              "written count/swapped",
              "acquisition cancelled",
              "acquisition timed out",
              "acquisition failed",
              "client killed",
              "client slept",
              "cluster rebuilt",
              "cluster restored",
              "other cluster noticed",
              "client paused beyond its ttl",
              "configuration loaded again",
              "replicated clock stepped");
    }
  }

  @Test
  @Tag("full")
  void repeatsARunFromItsSeed() {
    assertThat(CoordinationSimulation.of(2).attempt().report().traceHash())
        .isEqualTo(CoordinationSimulation.of(2).attempt().report().traceHash());
  }
}
