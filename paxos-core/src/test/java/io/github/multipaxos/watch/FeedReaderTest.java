package io.github.multipaxos.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FeedReaderTest {

  /** Keeps only the latest slot. */
  private final Feed<String> feed = Feed.retaining(1, event -> 0);

  private long slot;

  @BeforeEach
  void start() {
    feed.driver().onRestore(new Moment(0, 0));
  }

  private void apply(String... keys) {
    feed.driver().beforeSlot();
    for (String key : keys) {
      feed.publish(key, key);
    }
    feed.driver().afterSlot(new Moment(++slot, 0));
  }

  @Test
  void readsASlotInParts() {
    FeedReader<String> reader = feed.reader("a", 0, () -> {});
    apply("a1", "b", "a2", "a3", "b");

    assertThat(reader.poll(event -> false)).isEqualTo(new Update.Events<>(1, List.of("a1")));
    assertThat(reader.isWithinSlot()).isTrue();
    assertThat(reader.poll(event -> event.equals("a2")))
        .isEqualTo(new Update.Events<>(1, List.of("a2", "a3")));
    assertThat(reader.isWithinSlot()).isFalse();
    assertThat(reader.poll(event -> true)).isNull();
  }

  @Test
  void keepsNoSlotThatTheFeedHasDropped() {
    FeedReader<String> reader = feed.reader("a", 0, () -> {});
    apply("a1", "a2");
    reader.poll(event -> false);

    apply("b");

    assertThat(reader.poll(event -> true)).isEqualTo(new Update.Gap<>(2));
    assertThat(feed.subscriptions()).isZero();
  }

  @Test
  void subscribersShareALongListOfEvents() {
    var events = Collections.nCopies(100, new Ring.Keyed<>("ab", "event", 0));
    Ring.Slot<String> large = new Ring.Slot<>(1, events, 0);

    assertThat(new Update.Events<>(1, large.matching("a")).events())
        .hasSize(100)
        .isSameAs(new Update.Events<>(1, large.matching("ab")).events());
  }
}
