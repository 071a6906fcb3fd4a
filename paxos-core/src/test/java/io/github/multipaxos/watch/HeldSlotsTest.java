package io.github.multipaxos.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a watch sees of a feed whose node holds events back. */
class HeldSlotsTest {
  private final Feed<String> feed = Feed.retaining(2500, it -> 1000);
  private FeedReader<String> reader;

  @BeforeEach
  void watch() {
    feed.driver().onRestore(new Moment(0, 0));
    reader = feed.reader("", 0, () -> {});
  }

  private boolean apply(long slot, String... events) {
    feed.driver().beforeSlot();
    for (String event : events) {
      feed.publish("", event);
    }
    return feed.driver().afterSlot(new Moment(slot, 0), /* limit= */ 0);
  }

  private Update<String> next() {
    return reader.poll(it -> true);
  }

  @Test
  void showsEventsOnlyUpToTheLimitAndInTheirOrder() {
    assertThat(apply(1)).isFalse();
    assertThat(apply(2, "a")).isTrue();
    apply(3);
    apply(4, "b");
    assertThat(next()).isEqualTo(new Update.Progress<>(1));
    assertThat(next()).isNull();

    feed.driver().release(3);
    assertThat(next().slot()).isEqualTo(2);
    assertThat(next()).isNull();

    feed.driver().release(4);
    assertThat(next().slot()).isEqualTo(4);
  }

  @Test
  void keepsNoMoreThanTheFeedRetainsAndReportsTheRestAsAGap() {
    apply(1, "a");
    apply(2, "b");
    apply(3, "c");

    assertThat(next()).isEqualTo(new Update.Gap<>(1));
    try (FeedReader<String> resumed = feed.reader("", 1, () -> {})) {
      feed.driver().release(3);
      assertThat(resumed.poll(it -> true)).isInstanceOf(Update.Events.class);
    }
  }

  @Test
  void forgetsWhatItHoldsAtARestore() {
    apply(1, "a");

    feed.driver().onRestore(new Moment(5, 0));
    feed.driver().release(5);

    assertThat(next()).isEqualTo(new Update.Gap<>(5));
  }
}
