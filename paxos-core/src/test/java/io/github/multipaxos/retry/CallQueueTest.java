package io.github.multipaxos.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallQueueTest {

  private final List<String> started = new ArrayList<>();
  private boolean hasRoom;

  private final CallQueue queue =
      new CallQueue(
          new RetryTimer() {
            @Override
            public long nanos() {
              return 0;
            }

            @Override
            public void after(long nanos, Runnable task) {}
          },
          () -> "timed out");

  private void add(String name, Runnable beforeStart) {
    queue.add(
        new CallQueue.Call(queue, 1_000_000_000, false) {
          @Override
          protected boolean takeRoom() {
            return hasRoom;
          }

          @Override
          protected void start(long leftNanos) {
            beforeStart.run();
            started.add(name);
          }

          @Override
          protected void reject(RuntimeException why) {
            throw why;
          }
        });
  }

  @Test
  void letsNoNewcomerOvertakeACallThatIsAboutToStart() {
    add("first", () -> add("second", () -> {}));

    hasRoom = true;
    queue.drain();

    assertThat(started).containsExactly("first", "second");
  }
}
