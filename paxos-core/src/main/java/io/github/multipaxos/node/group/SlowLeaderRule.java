package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.client.OperationLimiter;
import io.github.multipaxos.node.observe.EventLogger;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.node.peers.DelayMeter;
import io.github.multipaxos.node.peers.MemberDelay;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Event;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies rules E13 and E14 to each new leader and reading of the delays: tells the protocol which
 * members are slow, warns if this node is a slow leader, and then hands over. It runs outside the
 * protocol core, whose ticks are too coarse for the measurement and whose elections begin anew in
 * each epoch.
 */
final class SlowLeaderRule {

  private static final long MIN_GAIN_NANOS = Duration.ofMillis(20).toNanos();

  private final NodeId self;
  private final ProtocolCore core;
  private final Ticks ticks;
  private final DelayMeter meter;
  private final StatusView statusView;
  private final OperationLimiter limiter;
  private final Consumer<Event> protocol;
  private final HandoverTimer timer;

  private DelayMeter.Reading seen;
  private NodeId leader = NodeId.NOBODY;
  private NodeId awaited = NodeId.NOBODY; // the target of this node's transfer
  private long epoch;
  private long syncNanos;
  private long toldTicks;
  private volatile Set<NodeId> shown = Set.of();
  private Event.SlowMembers told = Event.SlowMembers.NONE;
  private volatile @Nullable NodeWarning warning;

  SlowLeaderRule(
      HostResources host,
      Duration electionTimeout,
      ProtocolCore core,
      StatusView statusView,
      OperationLimiter limiter,
      Consumer<Event> protocol) {
    this.self = host.identity().node();
    this.core = core;
    this.ticks = host.ticks();
    this.meter = host.links().relays().delays();
    this.statusView = statusView;
    this.limiter = limiter;
    this.protocol = protocol;
    this.timer =
        new HandoverTimer(
            meter.unitNanos(),
            electionTimeout.toNanos(),
            it -> core.membership().settings(it).priority());
    this.seen = meter.reading();
  }

  /** Called by the protocol thread. */
  @SuppressWarnings("ReferenceEquality") // each measurement makes a new reading
  void onTick() {
    if (core.configuration().epoch() != epoch) {
      epoch = core.configuration().epoch();
      awaited = NodeId.NOBODY; // a stop sign ends a transfer, through no fault of its target
      if (!told.equals(Event.SlowMembers.NONE)) {
        protocol.accept(told); // the protocol has forgotten it
      }
    }
    watchTransfer();
    NodeId current = statusView.view().leaderNode().orElse(leader);
    if (meter.reading() != seen || !current.equals(leader)) {
      seen = meter.reading();
      meter.setFit(
          statusView.lagTicks() == 0 && limiter.shortage().isEmpty() && limiter.refusal() == null);
      leader = current;
      judge(new Placement(core.membership(), seen, MIN_GAIN_NANOS));
      tellOwnDelay();
    }
  }

  /** Tells the timer if a transfer has ended with another leader than its target. */
  private void watchTransfer() {
    NodeId target = core.transferTarget();
    if (!target.equals(awaited) && !core.leader().equals(Ballot.NONE)) {
      if (!awaited.equals(NodeId.NOBODY) && !awaited.equals(core.leader().node())) {
        timer.onNotTakenOver(awaited);
      }
      awaited = target;
    }
  }

  /** Keeps the last value while the delay is unknown, as it may be just when the leader fails. */
  private void tellOwnDelay() {
    MemberDelay own = seen.members().get(self);
    if (own == null) {
      return;
    }
    syncNanos = own.sync() == 0 ? syncNanos : own.sync(); // an idle disk has not become quicker
    long now = ticks.within(Duration.ofNanos(Math.max(syncNanos, own.votes().orElseThrow())));
    if (now != toldTicks) {
      toldTicks = now;
      protocol.accept(new Event.QuorumDelay(now));
    }
  }

  private void judge(Placement placement) {
    Set<NodeId> slow = placement.slowWithout(NodeId.NOBODY);
    Optional<NodeId> better = placement.betterThan(leader, any -> true);
    timer.advance(ticks.nanos(), leader, better.isPresent(), slow);
    boolean isSlowLeader =
        statusView.view().role() == Role.LEADER && better.isPresent() && timer.hasLasted();
    warning =
        isSlowLeader
            ? NodeWarning.of(NodeWarning.SLOW_LEADER, describe(placement, better.orElseThrow()))
            : null;
    if (isSlowLeader && timer.isDue()) {
      placement.betterThan(self, placement::isFit).ifPresent(it -> handOver(placement, it));
    }
    Set<NodeId> avoided = new TreeSet<>(slow);
    timer.replaced().stream().filter(timer::wasSlow).forEach(avoided::add);
    shown = new TreeSet<>(avoided);
    avoided.addAll(timer.replaced());
    Set<NodeId> last = slow.isEmpty() ? slow : placement.slowWithout(leader);
    if (!avoided.equals(told.avoided()) || !last.equals(told.last())) {
      told = new Event.SlowMembers(avoided, last);
      protocol.accept(told);
    }
  }

  private void handOver(Placement placement, NodeId target) {
    EventLogger.warn("hands over, because " + describe(placement, target));
    timer.onHandover();
    protocol.accept(new Event.TransferLeadership(target));
  }

  private String describe(Placement placement, NodeId better) {
    MemberDelay own = placement.delay(self);
    return String.format(
        Locale.ROOT,
        "this node is a slow leader: it needs %.0f ms to reach a quorum, and node %s would need %.0f"
            + " ms. Its pauses cost %.0f ms, its syncs take %.0f ms, and the votes of the others %.0f"
            + " ms; check its CPU limit, its garbage collection, its disk and its links",
        own.total() / 1e6,
        better,
        placement.delay(better).total() / 1e6,
        own.lateness() / 1e6,
        own.sync() / 1e6,
        own.votes().orElseThrow() / 1e6);
  }

  /** Returns {@link io.github.multipaxos.NodeDetails#slowMembers}. Called by any thread. */
  Set<NodeId> shown() {
    return shown;
  }

  /** Returns the warning for this node, if it is a slow leader. Called by any thread. */
  Optional<NodeWarning> warning() {
    return Optional.ofNullable(warning);
  }
}
