package io.github.multipaxos.benchmarks.replicate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmupTest {

  /** Two cores, of which the compilers get both in a pause and a tenth of one under load. */
  private static final class TwoCores implements Warmup.Machine {
    private final List<String> bursts = new ArrayList<>();
    private double now;
    private double unqueued;
    private double queued;
    private double compiled;

    TwoCores(double work) {
      unqueued = work;
    }

    Warmup.Result warmUp(double limitSeconds) throws Exception {
      return new Warmup(this).run(List.of("a", "b"), 0.25, limitSeconds, this::burst);
    }

    private void burst(String load, double seconds) {
      bursts.add(load);
      double found = Math.min(unqueued, 2);
      unqueued -= found;
      queued += found;
      pass(seconds, 0.1);
    }

    private void pass(double seconds, double cores) {
      double done = Math.min(queued, seconds * cores);
      queued -= done;
      compiled += done;
      now += seconds;
    }

    @Override
    public int processors() {
      return 2;
    }

    @Override
    public double seconds() {
      return now;
    }

    @Override
    public void sleep(double seconds) {
      pass(seconds, 2);
    }

    @Override
    public double compilerSeconds() {
      return compiled;
    }

    @Override
    public double optimizerSeconds() {
      return compiled;
    }
  }

  @Test
  void pausesOnlyWhileTheCompilersWorkAndEndsWhenTheyAreIdle() throws Exception {
    TwoCores machine = new TwoCores(100);

    Warmup.Result result = machine.warmUp(600);

    assertThat(result.isIdle()).isTrue();
    assertThat(result.optimizerSeconds()).isCloseTo(100, within(0.01));
    assertThat(result.seconds()).isBetween(75.0, 90.0);
    assertThat(machine.bursts).startsWith("a", "b", "a");
    assertThat(result.text()).contains("warm after", "100.0 s of CPU time");
  }

  @Test
  void endsAtItsLimit() throws Exception {
    Warmup.Result result = new TwoCores(100).warmUp(10);

    assertThat(result.seconds()).isBetween(10.0, 10.1);
    assertThat(result.text()).contains("at its limit");
  }

  @Test
  void beginsEachLoadUnlessTheLimitIsZero() throws Exception {
    TwoCores machine = new TwoCores(100);

    machine.warmUp(0);
    machine.warmUp(0.01);

    assertThat(machine.bursts).containsExactly("a", "b");
  }

  @Test
  void runsUntilItsLimitIfTheCompilersAreUnknown() throws Exception {
    Warmup.Result result = new TwoCores(Double.NaN).warmUp(30);

    assertThat(result.seconds()).isBetween(30.0, 30.1);
    assertThat(result.text()).doesNotContain("CPU time");
  }
}
