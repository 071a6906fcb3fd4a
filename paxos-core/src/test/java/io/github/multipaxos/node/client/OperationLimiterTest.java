package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.base.SharedLimits;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperationLimiterTest {

  private static final int OPERATIONS = 1024;
  private static final int BYTES = 1 << 20;

  private final SharedLimits host = new SharedLimits(OPERATIONS, BYTES);

  private OperationLimiter group() {
    return new OperationLimiter(OPERATIONS, BYTES, Duration.ZERO, host);
  }

  private static int flood(OperationLimiter group, int bytes) {
    while (group.tryAcquire(bytes) == null) {
      // until it is rejected
    }
    return group.operations();
  }

  @Test
  void aGroupTakesHalfOfTheOperationsAndGivesThemBack() {
    OperationLimiter first = group();
    assertThat(flood(first, 1)).isEqualTo(OPERATIONS / 2);
    assertThat(first.tryAcquire(1)).hasMessageContaining("all groups of its host");

    IntStream.range(0, OPERATIONS / 2).forEach(i -> first.release(1));

    assertThat(flood(group(), 1)).isEqualTo(OPERATIONS / 2);
  }

  @Test
  void aGroupTakesHalfOfTheBytes() {
    assertThat(flood(group(), BYTES / 8)).isEqualTo(4);
  }

  @Test
  void groupsThatHangLeaveAShareToAnother() {
    int held = IntStream.range(0, 255).map(i -> flood(group(), BYTES / OPERATIONS)).sum();

    assertThat(held).isLessThanOrEqualTo(2 * OPERATIONS);
    assertThat(flood(group(), 1)).isEqualTo(OPERATIONS / 256);
    assertThat(group().tryAcquire(BYTES)).as("the largest command").isNull();
  }
}
