package io.github.multipaxos.replica.outbox;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** The outboxes of a replica that have a consumer, by the names of their tables. Thread-safe. */
public final class Outboxes {

  private final Map<String, Outbox<?>> byName = new ConcurrentSkipListMap<>();

  public Registration start(Outbox<?> outbox, PaxosNode<?, ?> node) {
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

  /**
   * Returns why rows wait.
   *
   * @param status that of this replica, once it has started
   * @param due the outboxes that have rows
   */
  public List<NodeWarning> warnings(Optional<NodeStatus> status, List<String> due) {
    boolean leads = status.filter(it -> it.role() == Role.LEADER).isPresent();
    boolean isBehind =
        status
            .filter(it -> it.appliedSlot() < it.knownSlot() && !it.stalled().isZero())
            .isPresent();
    return Stream.concat(
            byName.values().stream()
                .flatMap(it -> it.warning(due.contains(it.name()), leads, isBehind).stream()),
            due.stream()
                .filter(it -> leads && !byName.containsKey(it))
                .map(Outboxes::withoutConsumer))
        .toList();
  }

  private static NodeWarning withoutConsumer(String name) {
    return NodeWarning.of(
        NodeWarning.DELIVERY_FAILED,
        "the outbox "
            + name
            + " keeps its rows, because this replica leads and has no consumer for it; call deliver() on every member");
  }
}
