package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures what an operation in flight takes of the heap, besides its command. */
@Isolated
class PendingMemoryTest {

  private static final int BATCHES = 5;
  private static final int BATCH = 12_000;

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  /**
   * Returns what a collection left. The current usage would include the allocation buffers that
   * other threads have taken since. Needs MarkSweepAlwaysCompactCount=1, as in the root pom.xml.
   */
  private static long usedBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  private static long growthOfBatch(PaxosNode<Long, Long> node) {
    long before = usedBytes();
    for (long i = 0; i < BATCH; i++) {
      node.propose(i, Duration.ofMinutes(10));
    }
    return usedBytes() - before;
  }

  /** As PaxosConfig says. No leader takes the commands, because the others are down. */
  @Test
  void isAtMostHalfAKibibyte() throws Exception {
    try (PaxosNode<Long, Long> node =
        PaxosNode.builder(new Echo(), Codec.longs())
            .self(1)
            .members("1=memory:1,2=memory:2,3=memory:3")
            .log(MemoryLog.threaded(new MemoryDisk()))
            .transport(MemoryNetwork.threaded().newTransport())
            .start()) {
      long[] growth = new long[BATCHES];
      for (int batch = 0; batch < BATCHES; batch++) {
        growth[batch] = growthOfBatch(node);
      }

      assertThat(node.details().pendingOperations()).isEqualTo(BATCHES * BATCH);
      // The median, because what earlier tests left may be freed during one of the batches.
      Arrays.sort(growth);
      assertThat(growth[BATCHES / 2] / BATCH).isBetween(64L, 512L);
    }
  }
}
