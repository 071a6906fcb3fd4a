package io.github.multipaxos.operations;

import io.github.multipaxos.node.base.StartProgress;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Gives a host {@code paxos_live} and {@code paxos_ready} while its groups have no nodes yet, so
 * that the alerts notice a start that hangs. Thread-safe.
 */
final class StartMetrics implements AutoCloseable {

  /** A registry keeps the first description of a name, so these are those of a node. */
  private static final String LIVE_MEANING =
      "1 if the node is live: it has not stopped, is not blocked, and no restore hangs";

  private static final String READY_MEANING =
      "1 if the node is ready: it knows a leader, has disk space, and is not far behind";

  /** The host itself is shown until its first group. Prometheus ignores an empty label. */
  private static final String NO_GROUP = "";

  private final MeterRegistry registry;
  private final Map<String, List<Meter>> groups = new HashMap<>();
  private boolean isClosed;

  StartMetrics(MeterRegistry registry, Tags ofHost) {
    this.registry = registry;
    add(NO_GROUP, ofHost.and("group", NO_GROUP, "host_cluster", ""), () -> true);
  }

  /** Shows a group as not ready, with the tags that its node will have. */
  synchronized void show(String group, Tags tags, StartProgress start) {
    if (!isClosed) {
      hide(group);
      add(group, tags, () -> !start.isHung());
    }
  }

  /** Frees the names for the node of a group, or forgets a start that has failed. */
  synchronized void hide(String group) {
    for (String name : List.of(NO_GROUP, group)) {
      groups.getOrDefault(name, List.of()).forEach(registry::remove);
      groups.remove(name);
    }
  }

  private void add(String group, Tags tags, BooleanSupplier isLive) {
    groups.put(
        group,
        List.of(
            gauge("paxos.live", LIVE_MEANING, tags, isLive),
            gauge("paxos.ready", READY_MEANING, tags, () -> false)));
  }

  private Meter gauge(String name, String meaning, Tags tags, BooleanSupplier holds) {
    return Gauge.builder(name, () -> holds.getAsBoolean() ? 1 : 0)
        .description(meaning)
        .tags(tags)
        .register(registry);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    List.copyOf(groups.keySet()).forEach(this::hide);
  }
}
