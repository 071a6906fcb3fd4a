package io.github.multipaxos.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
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
}
