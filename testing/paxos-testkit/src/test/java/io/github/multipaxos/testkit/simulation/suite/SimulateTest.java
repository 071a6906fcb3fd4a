package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SimulateTest {

  @Test
  void runsASeedOnEachThreadEvenWithoutTime() throws InterruptedException {
    List<Long> seeds = new CopyOnWriteArrayList<>();

    assertThat(new Simulate(7, (seed, totals) -> seeds.add(seed), 0).run(2)).isTrue();
    assertThat(seeds).containsExactlyInAnyOrder(7L, 8L);
  }

  @Test
  void failsIfAThreadDies() throws InterruptedException {
    Simulate.Profile broken =
        (seed, totals) -> {
          throw new IllegalStateException("the test provokes this failure");
        };

    assertThat(new Simulate(7, broken, 0).run(1)).isFalse();
  }
}
