package io.github.multipaxos.log.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.log.file.LogScheduler;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DedicatedThreadSchedulerTest {

  private final DedicatedThreadScheduler threads =
      new DedicatedThreadScheduler(Duration.ofMillis(1));
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final Queue<Thread> turned = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Thread> firstTurn = new CompletableFuture<>();
  private final AtomicInteger idled = new AtomicInteger();
  private final AtomicInteger checked = new AtomicInteger();
  private final AtomicInteger overlapping = new AtomicInteger();

  private final LogScheduler.Work work =
      new LogScheduler.Work() {
        @Override
        public boolean writePending() {
          firstTurn.complete(Thread.currentThread());
          assertThat(overlapping.incrementAndGet()).isEqualTo(1);
          Runnable next = waiting.poll();
          if (next != null) {
            turned.add(Thread.currentThread());
            next.run();
          }
          overlapping.decrementAndGet();
          return next != null;
        }

        @Override
        public void onIdle() {
          assertThat(overlapping.incrementAndGet()).isEqualTo(1);
          idled.incrementAndGet();
          overlapping.decrementAndGet();
        }

        @Override
        public void checkFiles() {
          checked.incrementAndGet();
        }
      };

  /** The log's thread takes a turn when it starts, which must not meet the work of a test. */
  @BeforeEach
  void start() {
    threads.start("log", work);
    Thread writer = firstTurn.join();
    await().pollDelay(Duration.ZERO).until(() -> threads.equals(LockSupport.getBlocker(writer)));
  }

  @AfterEach
  void stop() {
    threads.stop();
  }

  @Test
  void givesATurnAtOnceOnTheThreadThatAsksForIt() {
    waiting.add(() -> {});

    threads.writeNow();

    assertThat(turned).containsExactly(Thread.currentThread());
  }

  @Test
  void tellsOfIdlenessAfterATurnThatAnotherThreadHasGiven() {
    waiting.add(() -> {});

    threads.writeNow();

    await().until(() -> idled.get() == 1);
  }

  @Test
  void checksTheFilesOfALogThatIsNeverIdle() {
    waiting.add(this::stayBusy);

    threads.wake();

    await().until(() -> checked.get() > 0);
  }

  private void stayBusy() {
    if (checked.get() == 0 && turned.size() < 20_000) {
      LockSupport.parkNanos(1_000_000);
      waiting.add(this::stayBusy);
    }
  }

  /** A running write continues, and the log's own thread does the next one. */
  @Test
  void givesNoTurnBesideAnother() throws InterruptedException {
    CountDownLatch isUnderWay = new CountDownLatch(1);
    CountDownLatch mayEnd = new CountDownLatch(1);
    waiting.add(
        () -> {
          isUnderWay.countDown();
          awaitQuietly(mayEnd);
        });
    threads.wake();
    isUnderWay.await();
    waiting.add(() -> {});

    threads.writeNow();
    assertThat(turned).hasSize(1);
    mayEnd.countDown();

    await().until(() -> turned.size() == 2);
    assertThat(turned).doesNotContain(Thread.currentThread());
  }

  @Test
  void aTurnAskedForWithinATurnComesAfterIt() {
    waiting.add(
        () -> {
          waiting.add(() -> {});
          threads.writeNow();
        });

    threads.writeNow();

    await().until(() -> turned.size() == 2);
  }

  /** An interrupt would close the file that is being written. */
  @Test
  void anInterruptedThreadGivesNoTurn() {
    waiting.add(() -> {});

    Thread.currentThread().interrupt();
    threads.writeNow();
    boolean isInterrupted = Thread.interrupted();

    await().until(() -> turned.size() == 1);
    assertThat(isInterrupted).isTrue();
    assertThat(turned).doesNotContain(Thread.currentThread());
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
