package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.retry.RetryTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CallQueueTest {

  private final List<String> started = new ArrayList<>();
  private final List<String> rejected = new ArrayList<>();
  private final NavigableMap<Long, Runnable> timers = new TreeMap<>();
  private boolean hasRoom;
  private long now;

  private final CallQueue queue =
      new CallQueue(
          new RetryTimer() {
            @Override
            public long nanos() {
              return now;
            }

            @Override
            public void after(long nanos, Runnable task) {
              timers.put(now + nanos, task);
            }
          },
          () -> "timed out");

  private void add(String name, int timeoutMillis, boolean isUrgent, Runnable beforeStart) {
    queue.add(
        new CallQueue.Call(queue, timeoutMillis * 1_000_000L, isUrgent) {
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
            rejected.add(name + " at " + now / 1_000_000);
          }
        });
  }

  @Test
  void letsNoNewcomerOvertakeACallThatIsAboutToStart() {
    add("first", 1000, false, () -> add("second", 1000, false, () -> {}));

    hasRoom = true;
    queue.drain();

    assertThat(started).containsExactly("first", "second");
  }

  @Test
  void rejectsEachCallAtItsOwnDeadline() {
    add("patient", 900, false, () -> {});
    add("hasty", 100, false, () -> {});
    add("urgent", 500, true, () -> {});
    add("last", 700, false, () -> {});

    for (var due = timers.pollFirstEntry(); due != null; due = timers.pollFirstEntry()) {
      now = due.getKey();
      due.getValue().run();
    }

    assertThat(rejected)
        .containsExactly("hasty at 100", "urgent at 500", "last at 700", "patient at 900");
  }
}
