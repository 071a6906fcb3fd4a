package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {

  private final CountDownLatch interrupted = new CountDownLatch(1);

  @Test
  void interruptsARequestAtItsTimeLimit() throws Exception {
    try (RequestThreads threads = new RequestThreads(Duration.ofMillis(10))) {
      threads.execute(this::block);

      assertThat(interrupted.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void interruptsARequestEarlyForOneThatWaits() throws Exception {
    try (RequestThreads threads = new RequestThreads(Duration.ofDays(1))) {
      CountDownLatch running = new CountDownLatch(RequestThreads.THREADS);
      for (int i = 0; i < RequestThreads.THREADS; i++) {
        threads.execute(
            () -> {
              running.countDown();
              block();
            });
      }
      running.await();
      CountDownLatch probe = new CountDownLatch(1);
      threads.execute(probe::countDown);

      assertThat(probe.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  private void block() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      interrupted.countDown();
    }
  }
}
