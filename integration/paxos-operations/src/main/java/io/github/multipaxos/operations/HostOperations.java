package io.github.multipaxos.operations;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.text.Settings;
import java.io.IOException;

/**
 * Starts an {@link OperationsServer} for a host and all its groups, also those that start later.
 *
 * <ul>
 *   <li>{@code /groups} has a line for each group, and {@code /groups.txt} their names
 *   <li>{@code /groups/NAME/} has the page and the other paths of a node, for one group
 *   <li>{@code /live} and {@code /ready} answer with the {@link HostHealth}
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
   * Serves the status of a host as {@link OperationsSettings} say, until the result is run or the
   * application starts an {@link OperationsServer} of its own on that address.
   *
   * @return what stops the server
   * @throws IOException if the server cannot listen, or cannot read its certificates
   * @throws IllegalArgumentException if a setting is invalid, or {@code status.listen} is missing
   */
  public static Runnable serve(PaxosHost host, Settings settings) throws IOException {
    return ImplicitServer.serve(host, settings, options -> start(host, options));
  }
}
