package io.github.multipaxos.protocol.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What a node holds in memory of the votes that only its log has. */
@Isolated
class BallotRunsTest {

  private static final int BATCHES = 5;
  private static final int BATCH = 50_000;

  private final BallotRuns runs = new BallotRuns();

  /** The lowest reading, because another thread may take an allocation buffer before one. */
  private static long usedBytes() {
    long used = Long.MAX_VALUE;
    for (int reading = 0; reading < 2; reading++) {
      System.gc();
      used = Math.min(used, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return used;
  }

  static long numberOf(BallotRuns runs) {
    AtomicLong number = new AtomicLong();
    runs.forEach(1, Long.MAX_VALUE - 1, (first, through, ballot) -> number.incrementAndGet());
    return number.get();
  }

  @Test
  void isOneRunForAllSlotsOfOneLeader() {
    for (long slot = 1; slot <= 100_000; slot++) {
      runs.add(slot, new Ballot(7, NodeId.of(2)));
    }

    assertThat(numberOf(runs)).isEqualTo(1);
  }

  /** As PaxosConfig says. Each vote is read with a ballot object of its own. */
  @Test
  @Tag("full")
  void takesAboutAHundredBytesForEachRun() {
    long[] growth = new long[BATCHES];
    for (int batch = 0; batch < BATCHES; batch++) {
      long before = usedBytes();
      for (long run = (long) batch * BATCH; run < (batch + 1L) * BATCH; run++) {
        runs.add(1 + 2 * run, new Ballot(7, NodeId.of(2)));
      }
      growth[batch] = usedBytes() - before;
    }

    assertThat(numberOf(runs)).isEqualTo(BATCHES * BATCH);
    // The median, because what earlier tests left may be freed during one of the batches.
    Arrays.sort(growth);
    assertThat(growth[BATCHES / 2] / BATCH).isBetween(50L, 150L);
  }
}
