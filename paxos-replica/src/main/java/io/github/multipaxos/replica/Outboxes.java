package io.github.multipaxos.replica;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The outboxes of a replica that have a consumer, by the names of their tables. Thread-safe. */
final class Outboxes {

  private final Map<String, Outbox<?>> byName = new ConcurrentSkipListMap<>();

  Registration start(Outbox<?> outbox, PaxosNode<?, ?> node) {
    if (byName.putIfAbsent(outbox.name(), outbox) != null) {
      throw new IllegalStateException(
          outbox.name()
              + " has a consumer already, and each would miss the rows of the other; give each"
              + " consumer a table of its own");
    }
    Registration task = node.whileLeading(outbox);
    return () -> {
      task.close();
      byName.remove(outbox.name(), outbox);
    };
  }

  List<NodeWarning> warnings() {
    return byName.values().stream().flatMap(it -> it.warnings().stream()).toList();
  }
}
