package io.github.multipaxos.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.protocol.step.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StepLoopTest {

  private static final Duration TICK = Duration.ofMillis(5);
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final Queue<Thread> turns = new ConcurrentLinkedQueue<>();
  private final FailStop failStop = new FailStop();
  private final StepLoop loop = new StepLoop(failStop);
  private final Inbox inbox = new Inbox(1000, () -> {}, loop::wake);
  private final Ticks ticks = new Ticks(TICK, TimeSource.SYSTEM);
  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger lastSteps = new AtomicInteger();

  private final AtomicInteger announcements = new AtomicInteger();
  private final AtomicInteger stepsThatHold = new AtomicInteger();

  private boolean isHeld;
  private boolean isTickDue = true;
  private RuntimeException thrown = null;

  private final class CountedSteps implements StepLoop.Steps {
    @Override
    public boolean hasEvents() {
      return !inbox.isEmpty();
    }

    @Override
    public boolean isTickDue() {
      return isTickDue;
    }

    @Override
    public void step() {
      turns.add(Thread.currentThread());
      inbox.drainTo(NodeId.of(1), new ArrayList<>());
      isHeld = stepsThatHold.getAndDecrement() > 0;
      if (thrown != null) {
        throw thrown;
      }
    }

    @Override
    public boolean isAnnouncementHeld() {
      return isHeld;
    }

    @Override
    public void announce() {
      isHeld = false;
      announcements.incrementAndGet();
    }

    @Override
    public void lastStep() {
      lastSteps.incrementAndGet();
    }
  }

  @AfterEach
  void shutDown() {
    executor.shutdownNow();
  }

  private void start() {
    loop.start(new CountedSteps(), new Activity(), executor, ticks, TICK);
  }

  @Test
  void takesWhatCameBeforeItWasStarted() {
    inbox.put(new Event.Admitted());

    start();

    await().until(inbox::isEmpty);
  }

  @Test
  void failsTheNodeIfARunningExecutorRefusesAStep() {
    ScheduledExecutorService full =
        new ScheduledThreadPoolExecutor(1) {
          @Override
          public void execute(Runnable task) {
            throw new RejectedExecutionException();
          }
        };
    try {
      loop.start(new CountedSteps(), new Activity(), full, ticks, TICK);

      await().until(() -> failStop.reason().orElse("").contains("refuses tasks"));
    } finally {
      full.shutdownNow();
    }
  }

  @Test
  void takesWhatIsPutByAnyThread() {
    isTickDue = false;
    start();

    for (int i = 0; i < 10_000; i++) { // more than one turn takes
      inbox.put(new Event.Admitted());
    }

    await().until(inbox::isEmpty);
    assertThat(new TreeSet<>(turns.stream().map(Thread::threadId).toList())).hasSize(1);
  }

  @Test
  void announcesTheCommitIndexWithoutWaitingForATick() {
    isTickDue = false;
    stepsThatHold.set(1);
    start();
    await().until(() -> announcements.get() == 1);

    stepsThatHold.set(1);
    inbox.put(new Event.Admitted());

    await().until(() -> announcements.get() == 2);
    assertThat(turns).hasSize(2);
  }

  @Test
  void takesTurnsAsTimePasses() {
    start();

    await().until(() -> turns.size() > 3);
  }

  @Test
  void takesExactlyOneLastTurn() throws InterruptedException {
    start();
    await().until(() -> !turns.isEmpty());

    assertThat(loop.close(MAX_WAIT)).isTrue();
    int taken = turns.size();
    inbox.put(new Event.Admitted());
    long end = ticks.now() + 3;
    await().until(() -> ticks.now() > end);

    assertThat(turns).hasSize(taken);
    assertThat(lastSteps).hasValue(1);
    assertThat(inbox.isEmpty()).isFalse();
  }

  @Test
  void endsWhenATurnFails() throws InterruptedException {
    thrown = new IllegalStateException("broken");
    start();

    await().until(failStop::hasFailed);

    assertThat(failStop.reason()).hasValueSatisfying(why -> assertThat(why).contains("broken"));
    assertThat(loop.close(MAX_WAIT)).isTrue();
    assertThat(turns).hasSize(1);
  }

  @Test
  void needsNoLastTurnWhenItsExecutorHasGone() throws InterruptedException {
    start();
    await().until(() -> !turns.isEmpty());
    executor.shutdownNow();

    assertThat(loop.close(MAX_WAIT)).isTrue();
  }

  @Test
  void knowsItsThread() throws Exception {
    start();
    await().until(() -> !turns.isEmpty());

    assertThat(loop.isCurrent()).isFalse();
    assertThat(executor.submit(loop::isCurrent).get()).isTrue();
  }
}
