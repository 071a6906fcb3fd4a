package io.github.multipaxos.operations;

import io.github.multipaxos.host.PaxosHost;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * The metrics of a host in a Micrometer registry. They take the place of {@link NodeMetrics}, also
 * for the main group. Thread-safe.
 *
 * <p>Each group has the gauges and counts of a node, from its start until it is closed, with the
 * further tags {@code group} and {@code host_cluster}. The tags {@code node} and {@code peer} are
 * ids of hosts. The tag {@code cluster} of a group is {@code bank.NAME} on a host of the cluster
 * {@code bank}, unless it is the main group or has a name of its own. Durations, the bytes written
 * to the log and the certificates are recorded once for all groups, under the cluster name of the
 * host.
 *
 * <p>For a {@code Replica} that was started from settings, bind {@code replica.host()}.
 */
// Only users of paxos-host call this; a transitive requirement would force it on all others.
@SuppressWarnings("exports")
public final class HostMetrics implements AutoCloseable {

  private final GroupMetrics metrics;

  private HostMetrics(GroupMetrics metrics) {
    this.metrics = metrics;
  }

  /**
   * Adds the metrics of a host to a registry, also those of groups that start later.
   *
   * @throws IllegalStateException if the registry has the metrics of that cluster and id
   */
  public static HostMetrics bind(PaxosHost host, MeterRegistry registry) {
    return new HostMetrics(new GroupMetrics(new PaxosHostView(host), registry));
  }

  /** Removes the metrics from the registry. */
  @Override
  public void close() {
    metrics.close();
  }
}
