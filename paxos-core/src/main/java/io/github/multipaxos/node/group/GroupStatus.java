package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.client.OperationLimiter;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.peers.RelayTransport;
import io.github.multipaxos.node.storage.Snapshots;
import java.time.Duration;

/** Puts the status of a group together from what its components publish for other threads. */
record GroupStatus(
    HostResources host,
    Duration tick,
    StatusView statusView,
    EpochTracker epochs,
    OperationLimiter limiter,
    Snapshots snapshots,
    Applier<?, ?> applier,
    Stepper stepper) {

  /** Returns the current status. Called by any thread; never blocks. */
  NodeStatus get() {
    StatusView.View view = statusView.view();
    RelayTransport relays = host.links().relays();
    long known = Math.max(statusView.progress().knownThrough(), view.chosenThrough());
    long applied = Math.min(applier.appliedThrough(), view.chosenThrough());
    return new NodeStatus(
        host.identity(),
        view.role(),
        view.leaderNode(),
        view.ballot(),
        view.chosenThrough(),
        known,
        applied,
        snapshots.newest().slot(),
        view.transfer(),
        limiter.operations(),
        limiter.bytes(),
        epochs.configuration(),
        statusView.peers(epochs::address, relays),
        statusView.supported(),
        host.links().admission().awaited(),
        tick.multipliedBy(stepper.ticksSinceStep()),
        tick.multipliedBy(statusView.stalledTicks(applied < known)),
        limiter.shortage().or(() -> snapshots.download().failure(view.chosenThrough())),
        host.found().damage().found(),
        relays.certificateValidity(),
        host.failStop().reason());
  }
}
