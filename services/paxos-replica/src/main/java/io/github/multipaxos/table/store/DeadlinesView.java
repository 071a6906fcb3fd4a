package io.github.multipaxos.table.store;

import io.github.multipaxos.Timers;
import io.github.multipaxos.table.Deadlines;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Deadlines, which are a table from each key to its deadline. */
final class DeadlinesView<K> implements Deadlines<K>, Component {

  private final Place place;

  DeadlinesView(Place place) {
    this.place = place;
  }

  @Override
  public void schedule(K key, long atMillis) {
    place.put(key, atMillis);
  }

  @Override
  public boolean cancel(K key) {
    return place.replace(key, null) != null;
  }

  @Override
  public OptionalLong deadlineMillis(K key) {
    return place.get(key) instanceof Long millis ? OptionalLong.of(millis) : OptionalLong.empty();
  }

  @Override
  public long nextDeadlineMillis() {
    TimerOrder.Due first = place.rows().firstDue();
    return first == null ? Timers.NONE : first.atMillis();
  }

  @Override
  public int size() {
    return place.rows().size();
  }

  @Override
  public Map<K, Long> deadlinesMillis() {
    return new TableView<>(place.version());
  }

  @Override
  @SuppressWarnings("unchecked") // the format is that of K
  public List<K> parked() {
    return (List<K>) place.rows().parkedKeys();
  }

  @Override
  public Place place() {
    return place;
  }

  @Override
  public Object version() {
    return new DeadlinesView<>(place.version());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DeadlinesView<?> that
        && deadlinesMillis().equals(that.deadlinesMillis());
  }

  @Override
  public int hashCode() {
    return deadlinesMillis().hashCode();
  }

  @Override
  public String toString() {
    return "Deadlines" + deadlinesMillis();
  }
}
