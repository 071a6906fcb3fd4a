package io.github.multipaxos.operations;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.host.PaxosHost;

/**
 * The health of a host, for liveness and readiness probes. Thread-safe.
 *
 * <p>A host is <b>live</b> unless it or its main group has stopped, a running group is blocked, or
 * the restore of a starting group hangs. Other stopped groups do not count, because one bad command
 * would then restart every host.
 *
 * <p>A host is <b>ready</b> if its main group is, or any group if it has no main group, and each
 * running group has been ready once. A new group beside older ones does not count: it needs all
 * hosts, so a rolling restart that adds it must not wait for it. In a fleet, a host is also not
 * ready until it votes in every group that the fleet has founded.
 */
// Only users of paxos-host call this; a transitive requirement would force it on all others.
@SuppressWarnings("exports")
public final class HostHealth {

  private final HostProbes probes;

  private HostHealth(HostProbes probes) {
    this.probes = probes;
  }

  /** Begins to follow the groups of a host. Call it once, and keep the result. */
  public static HostHealth of(PaxosHost host) {
    return new HostHealth(new HostProbes(new PaxosHostView(host)));
  }

  /** Returns the health now. Its reasons name the groups, and include those that have stopped. */
  public NodeHealth health() {
    return probes.health();
  }
}
