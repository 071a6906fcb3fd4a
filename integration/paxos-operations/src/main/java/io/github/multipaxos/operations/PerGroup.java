package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Keeps a value for each group of a host, from its start until it is closed. A group that has
 * failed stays, so that operators see why, and so does the main group. Thread-safe.
 *
 * @param <T> the type of the values
 */
final class PerGroup<T> implements AutoCloseable {

  private record Entry<T>(PaxosNode<?, ?> node, T value) {}

  private final BiFunction<String, PaxosNode<?, ?>, T> create;
  private final Consumer<T> discard;
  private final Map<String, Entry<T>> entries = new ConcurrentSkipListMap<>();
  private boolean isClosed;

  private PerGroup(BiFunction<String, PaxosNode<?, ?>, T> create, Consumer<T> discard) {
    this.create = create;
    this.discard = discard;
  }

  static <T> PerGroup<T> of(
      HostView host, BiFunction<String, PaxosNode<?, ?>, T> create, Consumer<T> discard) {
    PerGroup<T> values = new PerGroup<>(create, discard);
    host.onGroup(values::add);
    return values;
  }

  private synchronized void add(String name, PaxosNode<?, ?> node) {
    if (isClosed) {
      return;
    }
    remove(name); // first, since the values of a group may claim the same names
    entries.put(name, new Entry<>(node, create.apply(name, node)));
    if (!name.equals(HostView.MAIN)) {
      node.addListener(
          event -> {
            if (event instanceof NodeEvent.Stopped stopped && stopped.failure().isEmpty()) {
              forget(name, node);
            }
          });
      if (isClosed(node.details())) {
        remove(name);
      }
    }
  }

  private static boolean isClosed(NodeDetails status) {
    return status.role() == Role.STOPPED && status.failure().isEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // the name may belong to a later node by now
  private synchronized void forget(String name, PaxosNode<?, ?> node) {
    Entry<T> entry = entries.get(name);
    if (entry != null && entry.node() == node) {
      remove(name);
    }
  }

  private void remove(String name) {
    Entry<T> entry = entries.remove(name);
    if (entry != null) {
      discard.accept(entry.value());
    }
  }

  /** Returns the value of the group with exactly this name. Never blocks. */
  Optional<T> get(String name) {
    return Optional.ofNullable(entries.get(name)).map(Entry::value);
  }

  /** Returns a copy of the values, by the names of their groups. Never blocks. */
  SortedMap<String, T> all() {
    SortedMap<String, T> all = new TreeMap<>(GroupOrder.NATURAL);
    entries.forEach((name, entry) -> all.put(name, entry.value()));
    return all;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    List.copyOf(entries.keySet()).forEach(this::remove);
  }
}
