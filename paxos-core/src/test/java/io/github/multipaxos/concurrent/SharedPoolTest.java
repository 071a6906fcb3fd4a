package io.github.multipaxos.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class SharedPoolTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private final CompletableFuture<Void> gate = new CompletableFuture<>();
  private final Semaphore arrived = new Semaphore(0);
  private final List<String> done = new CopyOnWriteArrayList<>();
  private SharedPool pool = new SharedPool("pool-under-test", 1);

  @AfterEach
  void close() {
    gate.complete(null);
    pool.close();
  }

  private void block() {
    arrived.release();
    gate.join();
  }

  private void outwait() {
    for (int i = 0; i < SharedPool.PATIENCE; i++) {
      pool.check();
    }
  }

  private static List<Thread> threads(String prefix) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(it -> it.getName().startsWith(prefix))
        .toList();
  }

  @Test
  void aLaneRunsOneTaskAtATimeInOrder() throws InterruptedException {
    pool = new SharedPool("pool-under-test", 4);
    SharedPool.Lane lane = pool.lane("");
    List<Integer> order = new ArrayList<>();

    IntStream.range(0, 2000).forEach(i -> lane.execute(() -> order.add(i)));

    assertThat(lane.awaitIdle(LONG)).isTrue();
    assertThat(order).isEqualTo(IntStream.range(0, 2000).boxed().toList());
  }

  @Test
  void aFloodedLaneGetsNoMoreTurnsThanAnother() throws InterruptedException {
    SharedPool.Lane flooded = pool.lane("");
    SharedPool.Lane other = pool.lane("");
    flooded.execute(this::block);
    arrived.acquire();
    IntStream.range(0, 3).forEach(i -> flooded.execute(() -> done.add("flood")));
    IntStream.range(0, 2).forEach(i -> other.execute(() -> done.add("other")));

    gate.complete(null);

    assertThat(flooded.awaitIdle(LONG)).isTrue();
    assertThat(done).containsExactly("other", "flood", "other", "flood", "flood");
  }

  @Test
  void replacesABlockedThreadOnlyAfterAWhile() throws InterruptedException {
    pool = new SharedPool("patient-pool", 1);
    SharedPool.Lane hanging = pool.lane("");
    SharedPool.Lane other = pool.lane("");
    hanging.execute(this::block);
    arrived.acquire();
    hanging.execute(() -> done.add("behind the blocked task"));
    other.execute(() -> done.add("other"));

    pool.check();
    assertThat(threads("patient-pool")).hasSize(1);
    outwait();

    assertThat(other.awaitIdle(LONG)).isTrue();
    assertThat(hanging.awaitIdle(Duration.ZERO)).isFalse();
    assertThat(done).containsExactly("other");
  }

  @Test
  void growsPastManyBlockedLanesInFewRoundsButNotWithoutBound() throws InterruptedException {
    pool = SharedPool.forApplicationCode("eager-pool", 1);
    IntStream.range(0, 300).forEach(i -> pool.lane("").execute(this::block));

    int running = 0;
    for (int next : List.of(1, 3, 7, 15, 31, 63, 127, 255, 1 + SharedPool.MAX_ADDED_THREADS)) {
      arrived.acquire(next - running);
      running = next;
      outwait();
    }

    assertThat(threads("eager-pool")).hasSize(1 + SharedPool.MAX_ADDED_THREADS);
  }

  @Test
  void aTaskLeavesNeitherItsExceptionNorItsInterruptToTheNext() throws InterruptedException {
    SharedPool.Lane lane = pool.lane("");
    lane.execute(
        () -> {
          lane.execute(() -> done.add("interrupted=" + Thread.interrupted()));
          Thread.currentThread().interrupt();
          throw new AssertionError("expected by the test");
        });

    assertThat(lane.awaitIdle(LONG)).isTrue();
    assertThat(done).containsExactly("interrupted=false");
  }

  @Test
  void aLaneThatIsShutDownFinishesItsTasksAndRejectsMore() throws InterruptedException {
    SharedPool.Lane lane = pool.lane("");
    lane.execute(this::block);
    lane.execute(() -> done.add("current=" + lane.isCurrent()));

    lane.shutdown();
    gate.complete(null);

    assertThatThrownBy(() -> lane.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    assertThat(lane.awaitIdle(LONG)).isTrue();
    assertThat(done).containsExactly("current=true");
  }
}
