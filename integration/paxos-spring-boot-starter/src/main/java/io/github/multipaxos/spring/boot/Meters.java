package io.github.multipaxos.spring.boot;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.operations.HostMetrics;
import io.github.multipaxos.operations.InDoubtStatus;
import io.github.multipaxos.operations.LockStatus;
import io.github.multipaxos.operations.NodeMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Adds the metrics of the member, or those of a remote client, to the application's registry. */
final class Meters implements MeterBinder, AutoCloseable {

  private final Connection connection;
  private final boolean addsInDoubt;
  private final List<Runnable> removals = new CopyOnWriteArrayList<>();

  Meters(Connection connection, boolean addsInDoubt) {
    this.addsInDoubt = addsInDoubt;
    this.connection = connection;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    if (connection.host().isPresent()) {
      PaxosHost host = connection.host().get();
      removals.add(HostMetrics.bind(host, registry)::close);
      addLocks(registry, host.cluster(), host.id());
      return;
    } else if (connection.node().isPresent()) {
      removals.add(NodeMetrics.bind(connection.node().get(), registry)::close);
      Identity self = connection.node().get().details().identity();
      addLocks(registry, self.cluster().name(), self.node().value());
      return;
    }
    Gauge safe =
        Gauge.builder("paxos.client.safe", connection, it -> it.health().isReady() ? 1 : 0)
            .description("1 if the session of the remote client cannot have expired")
            .register(registry);
    removals.add(() -> registry.remove(safe));
  }

  private void addLocks(MeterRegistry registry, String cluster, int node) {
    connection
        .coordination()
        .map(it -> LockStatus.of(it).bindTo(registry, "cluster", cluster, "node", "" + node))
        .ifPresent(locks -> removals.add(locks::close));
    connection
        .coordination()
        .filter(it -> addsInDoubt)
        .map(it -> InDoubtStatus.of(it).bindTo(registry, "cluster", cluster, "node", "" + node))
        .ifPresent(inDoubt -> removals.add(inDoubt::close));
  }

  @Override
  public void close() {
    removals.forEach(Runnable::run);
  }
}
