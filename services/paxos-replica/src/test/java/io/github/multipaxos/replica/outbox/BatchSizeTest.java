package io.github.multipaxos.replica.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchSizeTest {

  @Test
  void growsAtOnceAfterAnOutageButWaitsAtALimit() {
    BatchSize size = new BatchSize(100, 0);
    size.onFailure(100, 0);
    size.onFailure(50, 0);
    size.onSuccess(0);
    assertThat(size.rows()).isEqualTo(50);

    size.onFailure(50, 0);
    size.onSuccess(0);
    assertThat(size.rows()).isEqualTo(25);

    size.onSuccess(Duration.ofSeconds(10).toNanos());
    assertThat(size.rows()).isEqualTo(50);
  }
}
