package io.github.multipaxos.testkit.simulation.dispute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A sample of the profile {@code dispute}; with {@code -Pfull}, each of its combinations. */
@Timeout(600)
@Tag("search")
class DisputeSearchTest {

  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger(
          "sim.seeds", Boolean.getBoolean("tests.full") ? DisputeSearch.COMBINATIONS : 4);

  @Test
  void findsNothingAlthoughThePowerFailsAtEachStep() {
    assertThat(
            LongStream.range(FIRST, FIRST + SEEDS)
                .mapToObj(DisputeSearch::run)
                .flatMap(Optional::stream))
        .isEmpty();
  }
}
