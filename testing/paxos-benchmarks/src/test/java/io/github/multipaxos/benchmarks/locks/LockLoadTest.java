package io.github.multipaxos.benchmarks.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class LockLoadTest {

  private static final Duration MOMENT = Duration.ofMillis(20);

  @Test
  void failsIfTwoClientsHoldTheLock() {
    LockLoad.Resource resource = new LockLoad.Resource();
    resource.enter(0, 1);

    assertThatThrownBy(() -> resource.enter(1, 2)).hasMessage("clients 0 and 1 hold the same lock");
  }

  @Test
  void failsIfATokenDoesNotRise() {
    Semaphore permit = new Semaphore(1);
    LockClient.Mutex constant =
        new LockClient.Mutex() {
          @Override
          public long lock() throws InterruptedException {
            permit.acquire();
            return 7;
          }

          @Override
          public void unlock() {
            permit.release();
          }
        };

    assertThatThrownBy(() -> LockLoad.measure(List.of(constant, constant), 1, MOMENT))
        .hasRootCauseMessage("the token 7 follows 7");
  }

  @Test
  void aHolderThatFollowsItselfIsNoHandOver() {
    LockLoad.Resource resource = new LockLoad.Resource();
    resource.enter(0, 1);
    resource.leave();

    assertThat(resource.enter(0, 2)).isFalse();
    resource.leave();
    assertThat(resource.enter(1, 3)).isTrue();
  }
}
