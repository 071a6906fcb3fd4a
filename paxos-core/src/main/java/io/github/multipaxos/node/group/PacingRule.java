package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.apply.Applier;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.peers.DelayMeter;
import io.github.multipaxos.node.peers.Progress;
import io.github.multipaxos.node.storage.Snapshots;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Applies rule C11: reports this node's progress, tells the protocol the limit that the {@link
 * Pacer} derives from each reading, and warns of the members that are too slow. It runs on
 * followers too, so that a new leader keeps the pace.
 */
final class PacingRule {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int UNITS_BETWEEN_LINES = 60;

  private final ProtocolCore core;
  private final Ticks ticks;
  private final long tickNanos;
  private final DelayMeter meter;
  private final StatusView statusView;
  private final Applier<?, ?> applier;
  private final Snapshots snapshots;
  private final Consumer<Event> protocol;
  private final Pacer pacer;
  private final OwnSpeed ownSpeed;
  private final SlowMemberWarnings slowMembers;

  private DelayMeter.Reading seen;
  private Event.Pace told = Event.Pace.UNLIMITED;
  private double possibleRate;
  private long nextLineNanos;
  private volatile NodeId pacing = NodeId.NOBODY;
  private volatile List<NodeWarning> warnings = List.of();

  PacingRule(
      HostResources host,
      PaxosConfig config,
      ProtocolCore core,
      StatusView statusView,
      Applier<?, ?> applier,
      Snapshots snapshots,
      Consumer<Event> protocol) {
    this.core = core;
    this.ticks = host.ticks();
    this.tickNanos = config.tick().toNanos();
    this.meter = host.links().relays().delays();
    this.statusView = statusView;
    this.applier = applier;
    this.snapshots = snapshots;
    this.protocol = protocol;
    // A member measures how far it is behind only every few ticks.
    long marginNanos =
        Math.max(meter.unitNanos() * 3 / 10, 3L * StatusView.PROGRESS_TICKS * tickNanos);
    this.pacer = new Pacer(meter.unitNanos(), marginNanos, ticks.nanos());
    this.ownSpeed = new OwnSpeed(Pacer.WINDOW_UNITS * meter.unitNanos());
    this.slowMembers = new SlowMemberWarnings(host.identity().node(), pacer, meter.unitNanos());
    this.seen = meter.reading();
    this.nextLineNanos = ticks.nanos();
  }

  /** Called by the protocol thread, with the id of this node's release. */
  @SuppressWarnings("ReferenceEquality") // each measurement makes a new reading
  void onTick(int release) {
    meter.setProgress(
        new Progress(
            applier.appliedCommands(),
            statusView.behindTicks() * tickNanos,
            statusView.hasCaughtUp(),
            snapshots.newest().slot(),
            possibleRate,
            release));
    if (meter.reading() == seen) {
      return;
    }
    seen = meter.reading();
    long now = ticks.nanos();
    possibleRate = ownSpeed.measure(now, applier.workedCommands(), applier.workNanos());
    pacer.advance(now, core.configuration(), seen);
    pacing = pacer.pacing();
    Event.Pace pace =
        pacing().isEmpty()
            ? Event.Pace.UNLIMITED
            : new Event.Pace(pacer.limit() * tickNanos / 1e9, pacer.floor() * tickNanos / 1e9);
    if (!pace.equals(told)) {
      told = pace;
      protocol.accept(pace);
      log(now);
    }
    warnings = slowMembers.advance(now, core.configuration(), seen);
  }

  private void log(long now) {
    if (core.role() == Role.LEADER && pacing().isPresent() && now - nextLineNanos >= 0) {
      nextLineNanos = now + UNITS_BETWEEN_LINES * meter.unitNanos();
      LOG.info(
          "slows the writers so that a member catches up member={} commands_per_second={}",
          pacing,
          Math.round(pacer.limit()));
    }
  }

  /** Returns the member for which this node would slow the writers. Called by any thread. */
  Optional<NodeId> pacing() {
    return Optional.of(pacing).filter(it -> !it.equals(NodeId.NOBODY));
  }

  /** Returns the warnings that this node has if it leads. Called by any thread. */
  List<NodeWarning> warnings() {
    return warnings;
  }
}
