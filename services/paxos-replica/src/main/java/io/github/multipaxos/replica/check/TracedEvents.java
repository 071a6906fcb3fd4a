package io.github.multipaxos.replica.check;

import io.github.multipaxos.Moment;
import io.github.multipaxos.testkit.replay.SavedDetails.Event;
import io.github.multipaxos.watch.Feed;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The events that a replay publishes in one slot. The feed's count of bytes falls when a call is
 * undone, which shows the events that no watch would get.
 */
final class TracedEvents {

  private final Feed.Driver feed;
  private final NavigableMap<Long, Event> byPosition = new TreeMap<>();

  TracedEvents(Feed<?> feed) {
    this.feed = feed.driver();
    this.feed.onRestore(new Moment(0, 0));
  }

  void beforeSlot() {
    feed.beforeSlot();
    byPosition.clear();
  }

  /** Notes an event before the feed gets it. */
  void add(Event event) {
    dropUndone();
    byPosition.put(feed.publishedBytes(), event);
  }

  List<Event> ofSlot() {
    dropUndone();
    return List.copyOf(byPosition.values());
  }

  private void dropUndone() {
    byPosition.tailMap(feed.publishedBytes(), true).clear();
  }
}
