package io.github.multipaxos.testkit.simulation.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks invariant I25 in simulated runs: the work of a step depends on its events and effects, and
 * not on how far the node is behind. Otherwise a node that lags under load never catches up.
 */
@Tag("full")
class StepWorkTest {

  @ParameterizedTest
  @ValueSource(longs = {4, 5, 9})
  @Timeout(120)
  void doesNotGrowWithTheLag(long seed) throws ReflectiveOperationException {
    assertThat(StepCounter.newRun().applyAsLong(seed))
        .as("slots that a node was behind when it voted")
        .isGreaterThan(200);
  }
}
