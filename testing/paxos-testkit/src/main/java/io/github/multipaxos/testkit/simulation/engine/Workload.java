package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.Moment;
import java.util.Optional;

/**
 * Clients with logic of their own, for one run. They begin with the faults, and must finish their
 * work once the cluster is healthy.
 */
public interface Workload {

  /** Starts the clients, when the nodes have been started. */
  void start();

  /** Called after the reference has applied a command, which is before any node does. */
  void onApplied(Moment at);

  /** Called when the cluster is healthy: the clients' faults end, and they begin no more work. */
  void finish();

  /** Returns what has not come to its right end yet; asked repeatedly after {@link #finish}. */
  Optional<String> unfinished();

  /** Stops the clients for good. */
  void stop();
}
