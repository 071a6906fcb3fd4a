package io.github.multipaxos.testkit.simulation.grants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A sample of the profile {@code grants}. */
@Timeout(600)
@Tag("search")
class GrantSearchTest {

  private static final long FIRST = Long.getLong("sim.first", 1);
  private static final int SEEDS =
      Integer.getInteger("sim.seeds", Boolean.getBoolean("tests.full") ? 1000 : 4);

  @Test
  void appliesAPrefixOfTheCommandsOfEachGrantWithinItsTerm() {
    assertThat(
            LongStream.range(FIRST, FIRST + SEEDS)
                .mapToObj(GrantSearch::run)
                .flatMap(Optional::stream))
        .isEmpty();
  }
}
