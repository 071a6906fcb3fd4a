package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.transport.netty.loop.LoopGroup;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoopGroupTest {

  private final LoopGroup group =
      new LoopGroup(1, LoopGroup.threads("test-loop", 0), DefaultSelectStrategyFactory.INSTANCE);
  private final EventLoop loop = group.next();
  private final CompletableFuture<Integer> stepsBeforeTimer = new CompletableFuture<>();
  private int steps; // used by the loop only

  @AfterEach
  void close() {
    group.shutDown();
    group.awaitEnd();
  }

  @Test
  void turnsToItsTimersWhileOneStepFollowsAnother() throws Exception {
    loop.execute(
        () -> {
          var _ = loop.schedule(() -> stepsBeforeTimer.complete(steps), 0, TimeUnit.MILLISECONDS);
          step();
        });

    // Netty looks at the clock after every 64 tasks. A second has room for 1,000 steps.
    assertThat(stepsBeforeTimer.get(60, TimeUnit.SECONDS)).isLessThanOrEqualTo(3 * 64);
  }

  private void step() {
    steps++;
    long start = System.nanoTime();
    while (System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(1)) {
      Thread.onSpinWait();
    }
    if (!stepsBeforeTimer.isDone()) {
      loop.execute(this::step);
    }
  }
}
