package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.watch.Update;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Feeds on real nodes. */
class WatchTest {

  private final Replicas<Alarms, String, Long> cluster = Alarms.cluster(3);

  private static final class Watcher implements Flow.Subscriber<Update<String>> {
    final List<Update<String>> updates = new CopyOnWriteArrayList<>();
    final CompletableFuture<Object> end = new CompletableFuture<>();
    Flow.Subscription subscription;

    Watcher reading() {
      subscription.request(Long.MAX_VALUE);
      return this;
    }

    @Override
    public void onSubscribe(Flow.Subscription granted) {
      subscription = granted;
    }

    @Override
    public void onNext(Update<String> update) {
      if (!(update instanceof Update.Progress)) {
        updates.add(update);
      }
    }

    @Override
    public void onError(Throwable failure) {
      end.complete(failure);
    }

    @Override
    public void onComplete() {
      end.complete("completed");
    }
  }

  private Watcher watch(int id, String prefix) {
    Watcher watcher = new Watcher();
    cluster.machine(id).feed.watch(prefix, 0, cluster.driver()).subscribe(watcher);
    return watcher;
  }

  private long ring(String name) {
    return cluster.node(1).propose(name + " 0").join();
  }

  private void assertGetsOnlyAGap(Watcher watcher) {
    assertThat(cluster.driver().await(watcher.end)).isEqualTo("completed");
    assertThat(watcher.updates).singleElement().isInstanceOf(Update.Gap.class);
  }

  @Test
  void everyReplicaHasTheSameEventsAlsoAfterAReplay() {
    Watcher first = watch(1, "a").reading();
    List<Update<String>> expected =
        List.of(
            new Update.Events<>(ring("a1"), List.of("a1")),
            new Update.Events<>(ring("a2"), List.of("a2")));
    cluster.kill(3);
    cluster.start(3);

    for (Watcher watcher : List.of(first, watch(2, "a").reading(), watch(3, "a").reading())) {
      cluster.driver().await(() -> watcher.updates.size() >= 2);
      assertThat(watcher.updates).isEqualTo(expected);
    }
  }

  @Test
  void aThousandWatchersThatStopReadingHoldUpNothingAndGetAGap() {
    List<Watcher> stalled = Stream.generate(() -> watch(1, "busy")).limit(1000).toList();
    Watcher sparse = watch(1, "rare").reading();

    for (int i = 0; i < 40; i++) {
      ring("busy" + "x".repeat(500));
    }
    long slot = ring("rare");

    stalled.forEach(it -> assertGetsOnlyAGap(it.reading()));
    cluster.driver().await(() -> !sparse.updates.isEmpty());
    assertThat(sparse.updates).containsExactly(new Update.Events<>(slot, List.of("rare")));
    assertThat(cluster.machine(1).feed.subscriptions()).isEqualTo(1);
  }

  @Test
  void aReplicaThatCatchesUpBySnapshotReportsAGap() {
    cluster.read(3, it -> true);
    Watcher watcher = watch(3, "").reading();
    cluster.isolate(3);
    cluster.leaderOf(1, 2);
    for (int round = 0; round < 3; round++) {
      ring("missed");
      for (int id = 1; id <= 2; id++) {
        cluster.read(id, it -> true);
        cluster.node(id).snapshot().join();
      }
    }
    ring("missed");

    cluster.network().healAll();

    assertGetsOnlyAGap(watcher);
  }

  @Test
  void aWatchFailsWhenItsNodeClosesOrFails() {
    Watcher ofFailed = watch(1, "");
    Watcher ofClosed = watch(2, "");
    cluster.machine(1).isFragile = true;
    var _ = cluster.node(1).propose(Alarms.CRASH);
    assertThat(cluster.driver().await(ofFailed.end)).isInstanceOf(RejectedException.class);

    cluster.node(2).close();
    assertThat(cluster.driver().await(ofClosed.end)).isInstanceOf(RejectedException.class);
  }
}
