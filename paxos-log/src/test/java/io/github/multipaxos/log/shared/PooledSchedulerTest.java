package io.github.multipaxos.log.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.file.LogScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PooledSchedulerTest implements LogScheduler.Work {

  private final BlockingQueue<Runnable> turns = new LinkedBlockingQueue<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final LogScheduler scheduler =
      new PooledScheduler(turns::add, turns::add, timer, Duration.ZERO);
  private final List<String> events = new ArrayList<>();
  private int batches = 1;
  private boolean fails;

  @Override
  public boolean writePending() {
    if (fails) {
      fails = false;
      throw new OutOfMemoryError();
    }
    return batches-- > 0 && events.add("write");
  }

  @Override
  public void onIdle() {
    events.add("idle");
  }

  @BeforeEach
  void start() {
    scheduler.start("log", this);
  }

  @AfterEach
  void endTimer() {
    timer.shutdownNow();
  }

  @Test
  void writesInOneTurnAndThenReportsTheIdleTime() throws InterruptedException {
    scheduler.wake();
    scheduler.writeNow();
    assertThat(turns).hasSize(1);

    turns.take().run();
    turns.take().run();

    assertThat(events).containsExactly("write", "idle");
  }

  @Test
  void givesUpItsThreadWhileBatchesAreLeft() {
    batches = 10;
    scheduler.wake();

    turns.remove().run();

    assertThat(events).hasSizeLessThan(3);
  }

  @Test
  void stopsWithoutWaitingForQueuedTasksAndNeverRunsThem() {
    scheduler.wake();
    scheduler.runInBackground(() -> events.add("task"));

    scheduler.stop();
    turns.forEach(Runnable::run);

    assertThat(events).isEmpty();
  }

  @Test
  void writesNothingAfterAWriteThatThrew() {
    fails = true;
    scheduler.wake();
    assertThatThrownBy(turns.remove()::run).isInstanceOf(OutOfMemoryError.class);

    scheduler.wake();
    turns.remove().run();

    assertThat(events).isEmpty();
  }
}
