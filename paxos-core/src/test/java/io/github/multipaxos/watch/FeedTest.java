package io.github.multipaxos.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FeedTest {

  /** Keeps ten events with keys of one character. */
  private Feed<String> feed = Feed.retaining(10 * 129, event -> 0);

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final RuntimeException bug = new IllegalStateException("a bug");
  private long slot;
  private long millis;

  @BeforeEach
  void start() {
    feed.driver().onRestore(new Moment(0, 0));
  }

  private void apply(String... keys) {
    feed.driver().beforeSlot();
    for (String key : keys) {
      feed.publish(key, key);
    }
    feed.driver().afterSlot(new Moment(++slot, millis));
  }

  private void applyMany(int slots, String key) {
    for (int i = 0; i < slots; i++) {
      apply(key);
    }
  }

  private Recorder watch(String prefix, long afterSlot, long demand, Recorder recorder) {
    feed.watch(prefix, afterSlot, tasks::add).subscribe(recorder);
    if (demand > 0) {
      recorder.subscription.request(demand);
    }
    runTasks();
    return recorder;
  }

  private Recorder watch(String prefix) {
    return watch(prefix, slot, Long.MAX_VALUE, new Recorder());
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private static Update<String> events(long slot, String... events) {
    return new Update.Events<>(slot, List.of(events));
  }

  @Test
  void releasesTheEventsOfASlotTogether() {
    Recorder recorder = watch("a");
    feed.driver().beforeSlot();
    feed.publish("a1", "x");
    feed.publish("b", "y");
    runTasks();
    assertThat(recorder.signals).isEmpty();

    feed.publish("a2", "z");
    feed.driver().afterSlot(new Moment(1, 0));
    runTasks();

    assertThat(recorder.signals).containsExactly(events(1, "x", "z"));
  }

  @Test
  void keepsTheLatestSlotHoweverLargeItIs() {
    Recorder recorder = watch("");
    String key = "k".repeat(10_000);
    apply(key);
    runTasks();

    assertThat(recorder.signals).containsExactly(events(1, key));
  }

  @Test
  void givesAnIdleWatchNoGapEvenIfItsExecutorIsLate() {
    Recorder recorder = watch("a");
    applyMany(100, "b");
    apply("a");
    runTasks();

    assertThat(recorder.signals).startsWith(events(101, "a"));
  }

  @Test
  void givesAWatchThatHasAllItsEventsNoGapWhileItAsksForNone() {
    apply("a");
    Recorder served = watch("a", 0, 1, new Recorder());
    Recorder silent = watch("a", 1, 0, new Recorder());
    applyMany(100, "b");
    apply("a");
    served.subscription.request(1);
    silent.subscription.request(1);
    runTasks();

    assertThat(served.signals).containsExactly(events(1, "a"), events(102, "a"));
    assertThat(silent.signals).containsExactly(events(102, "a"));
  }

  @Test
  void wakesAnIdleWatchOnlyForProgressByTimeOrVolume() {
    Recorder recorder = watch("a");
    applyMany(2, "b");
    assertThat(tasks).isEmpty();

    apply("b");
    runTasks();
    millis += 10_000;
    apply();
    runTasks();

    assertThat(recorder.signals)
        .containsExactly(new Update.Progress<>(3), new Update.Progress<>(4));
  }

  @Test
  void reportsASnapshotAsAGapUnlessTheWatchBeginsAfterIt() {
    Recorder behind = watch("a");
    Recorder ahead = watch("a", 50, 1, new Recorder());
    slot = 50;
    feed.driver().onRestore(new Moment(slot, 0));
    apply("a");
    runTasks();

    assertThat(behind.signals).containsExactly(new Update.Gap<>(51), Recorder.COMPLETED);
    assertThat(ahead.signals).containsExactly(events(51, "a"));
    assertThat(feed.subscriptions()).isEqualTo(1);
  }

  @Test
  void queuesOneTaskForASlowSubscriberAndOwesItAGap() {
    Recorder recorder = watch("a", 0, 0, new Recorder());
    applyMany(11, "a");
    assertThat(tasks).hasSize(1);
    runTasks();
    assertThat(recorder.signals).isEmpty();

    recorder.subscription.request(1);
    runTasks();

    assertThat(recorder.signals).containsExactly(new Update.Gap<>(11), Recorder.COMPLETED);
  }

  @Test
  void endsOnlyTheWatchOfASubscriberThatThrows() {
    Recorder throwing =
        new Recorder() {
          @Override
          public void onNext(Update<String> update) {
            throw bug;
          }
        };
    watch("", 0, 5, throwing);
    Recorder other = watch("");
    applyMany(2, "a");
    runTasks();

    assertThat(throwing.signals).containsExactly(bug);
    assertThat(other.signals).containsExactly(events(1, "a"), events(2, "a"));
    assertThat(feed.subscriptions()).isEqualTo(1);
  }

  @Test
  void forgetsASubscriberThatThrowsAtOnce() {
    Recorder throwing =
        new Recorder() {
          @Override
          public void onSubscribe(Flow.Subscription granted) {
            throw bug;
          }
        };

    assertThat(watch("", 0, 0, throwing).signals).containsExactly(bug);
    assertThat(feed.subscriptions()).isZero();
  }

  private static final class Cancelling extends Recorder {
    @Override
    public void onNext(Update<String> update) {
      super.onNext(update);
      subscription.cancel();
    }
  }

  @Test
  void signalsNothingAfterACancellation() {
    applyMany(12, "a");
    Recorder atEvents = watch("", 5, 9, new Cancelling());
    Recorder atGap = watch("", 0, 9, new Cancelling());
    atEvents.subscription.request(-1);
    atEvents.subscription.cancel();
    feed.driver().onStop("closed");
    runTasks();

    assertThat(atEvents.signals).containsExactly(events(6, "a"));
    assertThat(atGap.signals).containsExactly(new Update.Gap<>(12));
    assertThat(feed.subscriptions()).isZero();
  }

  @Test
  void failsAWatchWhoseExecutorRefusesAndGoesOn() {
    RuntimeException refusal = new RejectedExecutionException();
    AtomicBoolean isShutDown = new AtomicBoolean();
    Recorder recorder = new Recorder();
    feed.watch(
            "",
            0,
            task -> {
              if (isShutDown.get()) {
                throw refusal;
              }
              tasks.add(task);
            })
        .subscribe(recorder);
    runTasks();
    isShutDown.set(true);

    applyMany(2, "a");

    assertThat(recorder.signals).containsExactly(refusal);
  }

  @Test
  void addsDemandWithoutOverflowAndRefusesNone() {
    Recorder greedy = watch("");
    greedy.subscription.request(Long.MAX_VALUE);
    greedy.subscription.request(2);
    Recorder wrong = watch("");
    wrong.subscription.request(0);
    apply("a");
    runTasks();

    assertThat(greedy.signals).containsExactly(events(1, "a"));
    assertThat(wrong.signals).singleElement().isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void failsWatchesWithoutDemandAndLaterOnesWhenTheNodeStops() {
    Recorder before = watch("", 0, 0, new Recorder());
    feed.driver().onStop("closed");
    Recorder after = watch("", 0, 0, new Recorder());

    assertThat(before.signals).singleElement().isInstanceOf(RejectedException.class);
    assertThat(after.signals).singleElement().isInstanceOf(RejectedException.class);
    assertThat(feed.subscriptions()).isZero();
  }

  @Test
  void explainsMisuse() {
    assertThatIllegalStateException()
        .isThrownBy(() -> feed.publish("a", "a"))
        .withMessageContaining("outside apply()");
    assertThatIllegalArgumentException().isThrownBy(() -> feed.watch("", -1, tasks::add));
    assertThatNullPointerException()
        .isThrownBy(() -> feed.watch("", 0, tasks::add).subscribe(null));
    assertThatIllegalArgumentException().isThrownBy(() -> Feed.retaining(0, event -> 0));

    feed = Feed.retaining(1, event -> 0);
    feed.publish("a", "as in a unit test of a state machine");
    assertThatIllegalStateException().isThrownBy(() -> watch("")).withMessageContaining("no node");
  }

  @Test
  void losesNoWakeUpAndNeverOverlapsSignalsOnRealThreads() {
    int slots = 20_000;
    feed = Feed.retaining(1 << 30, event -> 0);
    start();
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<OneByOne> subscribers = List.of(new OneByOne(), new OneByOne(), new OneByOne());
      subscribers.forEach(it -> feed.watch("a", 0, threads).subscribe(it));
      applyMany(slots, "a");

      for (OneByOne subscriber : subscribers) {
        await().atMost(Duration.ofMinutes(1)).until(() -> subscriber.last == slots);
        assertThat(subscriber.signals).isEmpty();
        assertThat(subscriber.seen).isEqualTo(LongStream.rangeClosed(1, slots).boxed().toList());
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** Asks before it records, so that a nested or concurrent signal would change the order. */
  private static final class OneByOne extends Recorder {
    final List<Long> seen = new ArrayList<>();
    volatile long last;

    @Override
    public void onSubscribe(Flow.Subscription granted) {
      super.onSubscribe(granted);
      granted.request(1);
    }

    @Override
    public void onNext(Update<String> update) {
      subscription.request(1);
      seen.add(update.slot());
      last = update.slot();
    }
  }
}
