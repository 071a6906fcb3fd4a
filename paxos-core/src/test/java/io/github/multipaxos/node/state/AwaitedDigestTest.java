package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.epoch.HashPart;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AwaitedDigestTest {

  private static StateHash sample(int version) {
    return HashPart.DIGEST.addTo(
        StateHashes.ofCommands(64, 0, 0), StateHashes.basisOfSample(version), 0);
  }

  /** Among so many random bases, about nine pairs would be equal. */
  @Test
  void tellsTheAwaitedSampleFromAllOthersOfAReplay() {
    int count = 100_000;

    assertThat(IntStream.range(0, count).mapToLong(it -> sample(it).basis()).distinct().count())
        .isEqualTo(count);
    AwaitedDigest awaited = new AwaitedDigest(sample(7));
    assertThat(awaited.at(0, () -> AwaitedDigest.has(7) ? 1 : 0)).isEqualTo(1);
    assertThat(awaited.at(0, () -> AwaitedDigest.has(8) ? 1 : 0)).isZero();
  }
}
