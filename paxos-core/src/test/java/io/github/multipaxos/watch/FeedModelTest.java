package io.github.multipaxos.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.multipaxos.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares a feed with a list of all events, under random demand and a random executor. */
class FeedModelTest {

  private static final int KEPT_EVENTS = 12;
  private static final List<String> KEYS = List.of("aa", "aa", "aa", "aa", "ab", "ab", "ba", "bb");
  private static final List<String> PREFIXES = List.of("", "a", "aa", "ab", "b", "bb", "c", "aaa");

  @Test
  void deliversEverySlotOnceOrAGap() {
    int gaps = 0;
    int events = 0;
    for (int seed = 0; seed < 200; seed++) {
      Run run = new Run(seed);
      assertThatCode(run::play).as("seed " + seed).doesNotThrowAnyException();
      gaps += run.gaps;
      events += run.events;
    }
    assertThat(gaps).isGreaterThan(200);
    assertThat(events).isGreaterThan(2000);
  }

  private static final class Run {
    final Random random;
    final Feed<String> feed = Feed.retaining(KEPT_EVENTS * 130, event -> 0);
    final List<Runnable> tasks = new ArrayList<>();
    final List<Checked> watches = new ArrayList<>();

    /** Every event begins with its key. Includes the slots that a snapshot has skipped. */
    final TreeMap<Long, List<String>> log = new TreeMap<>();

    long slot;
    long millis;
    long restoredSlot;
    long lostThrough;
    int gaps;
    int events;

    Run(long seed) {
      random = new Random(seed);
    }

    void play() {
      feed.driver().onRestore(new Moment(0, 0));
      for (int step = 0; step < 400; step++) {
        int choice = random.nextInt(200);
        if (choice == 0) {
          restore();
        } else if (choice < 70) {
          apply();
        } else if (choice < 80) {
          long afterSlot = Math.max(0, slot + 3 - random.nextInt(16));
          Checked watch = new Checked(pick(PREFIXES), afterSlot);
          feed.watch(watch.prefix, afterSlot, tasks::add).subscribe(watch);
          watches.add(watch);
        } else if (choice < 82 && !watches.isEmpty()) {
          pick(watches).cancel();
        } else if (choice < 130 && !watches.isEmpty()) {
          pick(watches).request(1 + random.nextInt(6));
        } else if (!tasks.isEmpty()) {
          tasks.remove(random.nextInt(tasks.size())).run();
        }
      }
      watches.forEach(it -> it.request(10_000));
      while (!tasks.isEmpty()) {
        tasks.remove(0).run();
      }
      watches.forEach(Checked::checkAtRest);
      assertThat(feed.subscriptions()).isEqualTo(watches.stream().filter(it -> !it.isOver).count());
    }

    <T> T pick(List<T> from) {
      return from.get(random.nextInt(from.size()));
    }

    List<String> nextSlot() {
      List<String> published = new ArrayList<>();
      slot++;
      millis += random.nextInt(1000);
      for (int left = random.nextInt(30) == 0 ? 15 : random.nextInt(3); left > 0; left--) {
        published.add(pick(KEYS) + slot + "." + left);
      }
      if (!published.isEmpty()) {
        log.put(slot, published);
      }
      return published;
    }

    void apply() {
      feed.driver().beforeSlot();
      nextSlot().forEach(event -> feed.publish(event.substring(0, 2), event));
      feed.driver().afterSlot(new Moment(slot, millis));
      int kept = 0;
      for (var entry : log.tailMap(lostThrough, false).descendingMap().entrySet()) {
        boolean isLatest = kept == 0;
        kept += entry.getValue().size();
        if (kept > KEPT_EVENTS && !isLatest) {
          lostThrough = entry.getKey();
          break;
        }
      }
    }

    void restore() {
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        nextSlot();
      }
      restoredSlot = slot;
      lostThrough = slot;
      feed.driver().onRestore(new Moment(slot, millis));
    }

    /** A failed assertion ends the watch with an error, which {@link #checkAtRest} finds. */
    private final class Checked extends Recorder {
      final String prefix;
      long through;
      long demand;
      boolean isOver;
      boolean hasGap;

      /** Whether the watch has had every event up to the end of the log, as the feed knows. */
      boolean isCaughtUp;

      Checked(String prefix, long afterSlot) {
        this.prefix = prefix;
        moveTo(afterSlot);
      }

      void moveTo(long reached) {
        through = reached;
        isCaughtUp = through >= lostThrough && log.higherKey(through) == null;
      }

      void request(int count) {
        demand += count;
        subscription.request(count);
      }

      void cancel() {
        isOver = true;
        subscription.cancel();
      }

      List<String> matching(long after, long last) {
        return log.subMap(after, false, Math.max(after, last), true).values().stream()
            .flatMap(List::stream)
            .filter(event -> event.substring(0, 2).startsWith(prefix))
            .toList();
      }

      @Override
      public void onNext(Update<String> update) {
        if (isOver || --demand < 0) {
          signals.add("unwanted " + update);
        }
        if (update instanceof Update.Gap) {
          checkGap(update.slot());
          return;
        }
        assertThat(update.slot()).isGreaterThan(through).isLessThanOrEqualTo(slot);
        assertThat(through).as("passed a snapshot").isGreaterThanOrEqualTo(restoredSlot);
        assertThat(matching(through, update.slot() - 1)).as("skipped").isEmpty();
        List<String> expected = matching(update.slot() - 1, update.slot());
        if (update instanceof Update.Events<String> delivered) {
          assertThat(delivered.events()).isNotEmpty().isEqualTo(expected);
          events++;
        } else {
          assertThat(expected).isEmpty();
        }
        moveTo(update.slot());
      }

      /** A watch that is behind the end of the log cannot know what the lost slots had. */
      void checkGap(long gapSlot) {
        assertThat(gapSlot).isEqualTo(slot);
        assertThat(through).as("a gap without a loss").isLessThan(lostThrough);
        if (isCaughtUp && through >= restoredSlot) {
          assertThat(matching(through, lostThrough)).as("what a gap stands for").isNotEmpty();
        }
        isOver = true;
        hasGap = true;
        gaps++;
      }

      void checkAtRest() {
        assertThat(signals).isEqualTo(hasGap ? List.of(COMPLETED) : List.of());
        if (!isOver) {
          assertThat(through).isGreaterThanOrEqualTo(restoredSlot);
          assertThat(matching(through, slot)).as("undelivered").isEmpty();
        }
      }
    }
  }
}
