package io.github.multipaxos.coordination;

import io.github.multipaxos.client.Answer;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.logging.AsyncLogger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Turns pages and events into the calls of a {@link ConfigListener}. It remembers the keys, to tell
 * after a gap which were deleted.
 *
 * @param <T> the value type
 */
final class ConfigView<T> implements Follower.View {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.coordination");

  private final Function<Entry, Versioned<T>> decoder;
  private final ConfigListener<T> listener;
  private TreeSet<String> keys = new TreeSet<>();

  /** The slot at which each page was read, by the key after which it begins. */
  private final TreeMap<String, Long> pageSlots = new TreeMap<>();

  ConfigView(Function<Entry, Versioned<T>> decoder, ConfigListener<T> listener) {
    this.decoder = decoder;
    this.listener = listener;
  }

  @Override
  public void onLoaded(List<Answer<Reply>> pages) {
    TreeSet<String> gone = keys;
    keys = new TreeSet<>();
    pageSlots.clear();
    String after = "";
    for (Answer<Reply> page : pages) {
      pageSlots.put(after, page.slot());
      page.value().getEntriesList().forEach(this::put);
      after = page.value().getHasMore() ? Calls.lastKey(page.value()) : after;
    }
    gone.removeAll(keys);
    gone.forEach(this::delete);
    Follower.guarded(listener::onLoaded);
  }

  @Override
  public void onEvents(long slot, List<Event> events) {
    for (Event event : events) {
      String key = event.hasPut() ? event.getPut().getKey() : event.getDeleted();
      Map.Entry<String, Long> page = pageSlots.lowerEntry(key);
      if (page != null && slot > page.getValue()) { // otherwise its page included it
        if (event.hasPut()) {
          put(event.getPut());
        } else {
          delete(key);
        }
      }
    }
  }

  private void put(Entry entry) {
    keys.add(entry.getKey());
    Versioned<T> value;
    try {
      value = decoder.apply(entry);
    } catch (RuntimeException e) {
      LOG.warn("a watch skips a value cause={}", e.getMessage());
      onFailure(e);
      return;
    }
    Follower.guarded(() -> listener.onChange(entry.getKey(), Optional.of(value)));
  }

  private void delete(String key) {
    keys.remove(key);
    Follower.guarded(() -> listener.onChange(key, Optional.empty()));
  }

  @Override
  public void onFailure(Throwable failure) {
    Follower.guarded(() -> listener.onFailure(failure));
  }
}
