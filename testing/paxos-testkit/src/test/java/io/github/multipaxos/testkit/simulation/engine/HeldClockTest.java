package io.github.multipaxos.testkit.simulation.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldClockTest {

  private static final Duration TICK = PaxosConfig.defaults().tick();

  private final HeldClock clock = new HeldClock();
  private final MemoryDisk disk = new MemoryDisk();
  private final CompletableFuture<Void> applying = new CompletableFuture<>();
  private PaxosNode<Long, Long> node;

  /** Computes for so many real milliseconds, and answers how far the clock has moved meanwhile. */
  private final class Slow implements Stateless<Long, Long> {
    @Override
    public Long apply(Long millis, Moment at) {
      long before = clock.nanos();
      applying.complete(null);
      for (long began = System.nanoTime(); System.nanoTime() - began < millis * 1_000_000; ) {
        Thread.onSpinWait();
      }
      return clock.nanos() - before;
    }
  }

  @BeforeEach
  void start() throws IOException {
    PaxosNode.Builder<Long, Long> builder =
        PaxosNode.builder(new Slow(), Codec.longs())
            .self(1)
            .members("1=memory:1")
            .config(PaxosConfig.builder().closeTimeout(Duration.ZERO).build())
            .log(MemoryLog.threaded(disk))
            .transport(MemoryNetwork.threaded().newTransport());
    clock.attach(builder);
    clock.hold();
    node = builder.start();
    clock.advance(Duration.ofSeconds(3));
  }

  @AfterEach
  void close() {
    disk.resumeSyncs();
    node.close();
    clock.close();
  }

  @Test
  void waitsForAStepThatIsSlow() {
    CompletableFuture<Long> moved = node.propose(100L);
    applying.join();

    clock.advance(TICK.multipliedBy(5));

    assertThat(moved).isCompletedWithValue(0L);
  }

  @Test
  void goesOnByItselfWhileTheTestStallsADisk() {
    disk.stallSyncs();
    CompletableFuture<Long> write = node.propose(0L, TICK.multipliedBy(2));

    clock.release();

    assertThatThrownBy(write::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }
}
