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

  private static final long LAG = 200;

  /**
   * Tries further seeds if no node lags: any change of the protocol changes in which runs one does.
   */
  @ParameterizedTest
  @ValueSource(longs = {3, 5, 9})
  @Timeout(360)
  void doesNotGrowWithTheLag(long seed) throws ReflectiveOperationException {
    long behind = 0;
    for (int attempt = 0; attempt < 6 && behind <= LAG; attempt++) {
      behind = StepCounter.newRun().applyAsLong(seed + 100L * attempt);
    }

    assertThat(behind).as("slots that a node was behind when it voted").isGreaterThan(LAG);
  }
}
