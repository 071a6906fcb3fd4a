package io.github.multipaxos.node.state.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.OrderComparison;
import io.github.multipaxos.wrapper.Sampler;
import java.io.InputStream;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StateHashesTest {

  private static final class Idle implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private final StateHashes hashes = new StateHashes(new Idle(), Set.of());

  private StateHash hash(int level, long sampleSlot, long order) {
    hashes.use(new Versions(level, 1));
    return hashes.of(64, 0, 0, new Sampler.Digest(sampleSlot, 5, order));
  }

  /** Among so many random bases, about nine pairs would be equal. */
  @Test
  void tellsTheAwaitedSampleFromAllOthersOfAReplay() {
    int count = 100_000;

    assertThat(LongStream.range(0, count).map(it -> hash(9, it, 1).basis()).distinct().count())
        .isEqualTo(count);
    assertThat(hashes.namesSample(hash(9, 7, 1), 7)).isTrue();
    assertThat(hashes.namesSample(hash(9, 7, 1), 8)).isFalse();
  }

  @Test
  void theOrderCountsFromLevelNineOnAndInNoPartThatStopsANode() {
    StateHash one = hash(9, Sampler.PRESENT, 1);
    StateHash other = hash(9, Sampler.PRESENT, 2);
    StateHash without = hash(9, Sampler.PRESENT, StateMachine.NO_DIGEST);

    assertThat(OrderComparison.differ(one, other)).isTrue();
    assertThat(OrderComparison.withoutOrder(one)).isEqualTo(without);
    assertThat(HashPart.DIGEST.isIn(without)).isTrue();
    assertThat(hash(8, Sampler.PRESENT, 1)).isEqualTo(hash(8, Sampler.PRESENT, 2));
  }
}
