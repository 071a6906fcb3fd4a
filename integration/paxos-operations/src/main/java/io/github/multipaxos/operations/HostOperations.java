package io.github.multipaxos.operations;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Starts an {@link OperationsServer} for a host and all its groups, also those that start later.
 *
 * <ul>
 *   <li>{@code /groups} has a line for each group, and {@code /groups.txt} their names
 *   <li>{@code /groups/NAME/} has the page and the other paths of a node, for one group
 *   <li>{@code /live} and {@code /ready} answer with the {@link #health} of the host
 *   <li>{@code /metrics} has the {@link HostMetrics}
 *   <li>the other paths of a node belong to the main group, and those that show it add a summary of
 *       all groups
 * </ul>
 */
// Only users of paxos-host call this; a transitive requirement would force it on all others.
@SuppressWarnings("exports")
public final class HostOperations {

  private HostOperations() {}

  /**
   * Starts to serve the status of a host. Close the server after the host.
   *
   * @throws IOException if the server cannot listen on the address
   */
  public static OperationsServer start(PaxosHost host, OperationsOptions options)
      throws IOException {
    return OperationsServer.forHost(new PaxosHostView(host), options);
  }

  /**
   * Serves the status of a host as the settings {@code status.*} say, until the result is run or
   * the application starts an {@link OperationsServer} of its own on that address.
   *
   * @return what stops the server
   * @throws IOException if the server cannot listen, or cannot read its certificates
   * @throws IllegalArgumentException if a setting is invalid, or {@code status.listen} is missing
   */
  public static Runnable serve(PaxosHost host, Settings settings) throws IOException {
    return ImplicitServer.serve(host, settings, options -> start(host, options));
  }

  /**
   * Returns what tells the health of a host, whose reasons name the groups. Call it once, and keep
   * the result.
   *
   * <p>The health of a host, for liveness and readiness probes. Thread-safe.
   *
   * <p>A host is <b>live</b> unless it or its main group has stopped, a running group is blocked,
   * or the start or the restore of a group hangs, by the limits of {@link NodeHealth}. Other
   * stopped groups do not count, because one bad command would then restart every host.
   *
   * <p>A host is <b>ready</b> if it is live, and all of these conditions hold:
   *
   * <ul>
   *   <li>Its main group is ready, or any group if it has no main group.
   *   <li>Each running group has been ready once. A new group beside older ones does not count: it
   *       needs all hosts, so a rolling restart that adds it must not wait for it.
   *   <li>No group is restoring its snapshot at its start.
   *   <li>The host is not still joining a group, and no group has two histories.
   *   <li>In a fleet, the host votes in every group that the fleet has founded. In the first minute
   *       after its start, it also waits for a direct link to each host that it reaches only
   *       through another.
   * </ul>
   */
  public static Supplier<NodeHealth> health(PaxosHost host) {
    return new HostProbes(new PaxosHostView(host))::health;
  }
}
