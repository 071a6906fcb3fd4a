package io.github.multipaxos.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskRunTest {

  @Test
  void anInterruptedThreadWaitsForTheTaskAndStaysInterrupted() throws Exception {
    TaskRun run = new TaskRun(1, () -> true);
    FutureTask<Boolean> closing =
        new FutureTask<>(
            () -> {
              Thread.currentThread().interrupt();
              run.awaitReturn();
              return Thread.interrupted() && run.hasReturned();
            });
    Thread closer = new Thread(closing);
    closer.start();
    while (!closing.isDone() && closer.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }

    run.start(grant -> {}, Runnable::run, () -> {});

    assertThat(closing.get()).isTrue();
  }

  @Test
  void aTaskThatThrowsAPlainThrowableRunsAgain() {
    AtomicInteger runs = new AtomicInteger();

    new TaskRun(1, () -> true)
        .start(
            grant -> {
              if (runs.incrementAndGet() == 1) {
                TaskRunTest.<RuntimeException>sneak(new Throwable());
              }
            },
            Runnable::run,
            () -> {});

    assertThat(runs).hasValue(2);
  }

  @SuppressWarnings("unchecked") // Kotlin throws any Throwable without declaring it.
  private static <T extends Throwable> void sneak(Throwable any) throws T {
    throw (T) any;
  }
}
