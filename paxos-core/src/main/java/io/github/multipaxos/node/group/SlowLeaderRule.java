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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies rules E13, E14 and E16 to each new leader and reading of the delays: tells the protocol
 * which members are slow or unfit, warns if this node is a slow leader, and then hands over. It
 * runs outside the protocol core, whose ticks are too coarse for the measurement and whose
 * elections begin anew in each epoch.
 */
final class SlowLeaderRule {

  private static final long MIN_GAIN_NANOS = Duration.ofMillis(20).toNanos();

  private final NodeId self;
  private final ProtocolCore core;
  private final Ticks ticks;
  private final DelayMeter meter;
  private final StatusView statusView;
  private final OperationLimiter limiter;
  private final BooleanSupplier isUpToDate;
  private final Consumer<Event> protocol;
  private final HandoverTimer timer;

  private DelayMeter.Reading seen;
  private NodeId leader = NodeId.NOBODY;
  private NodeId awaited = NodeId.NOBODY; // the target of this node's transfer
  private boolean isFit = true;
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
      BooleanSupplier isUpToDate,
      Consumer<Event> protocol) {
    this.self = host.identity().node();
    this.core = core;
    this.ticks = host.ticks();
    this.meter = host.links().relays().delays();
    this.statusView = statusView;
    this.limiter = limiter;
    this.isUpToDate = isUpToDate;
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
    boolean wasFit = isFit;
    isFit = isUpToDate.getAsBoolean() && limiter.shortage().isEmpty() && limiter.refusal() == null;
    meter.setFit(isFit);
    NodeId current = statusView.view().leaderNode().orElse(leader);
    if (meter.reading() != seen || !current.equals(leader) || isFit != wasFit) {
      seen = meter.reading();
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
    Optional<NodeId> fit = placement.fitSuccessorOf(leader);
    Optional<NodeId> relief = fit.filter(any -> placement.isReplaying(leader));
    Optional<NodeId> better = relief.or(() -> placement.betterThan(leader, any -> true));
    timer.advance(ticks.nanos(), leader, better.isPresent(), slow);
    if (relief.isPresent()) {
      timer.onLeaderReplays();
    }
    boolean isSlowLeader =
        statusView.view().role() == Role.LEADER && better.isPresent() && timer.hasLasted();
    warning =
        isSlowLeader
            ? NodeWarning.of(NodeWarning.SLOW_LEADER, describe(placement, better.orElseThrow()))
            : null;
    if (isSlowLeader && timer.isDue()) {
      relief
          .or(() -> placement.betterThan(self, placement::isFit))
          .ifPresent(it -> handOver(placement, it));
    }
    Set<NodeId> avoided = new TreeSet<>(slow);
    timer.replaced().stream().filter(timer::wasSlow).forEach(avoided::add);
    shown = new TreeSet<>(avoided);
    avoided.addAll(timer.replaced());
    Set<NodeId> last = slow.isEmpty() ? new TreeSet<>() : placement.slowWithout(leader);
    Set<NodeId> unfit = placement.unfit();
    unfit.remove(self); // the reading is older than this node's own knowledge
    if (!isFit && (fit.isPresent() || placement.hasUnknownRivals(self))) {
      last.add(self); // without a fit rival, waiting would only prolong an outage
    }
    if (!avoided.equals(told.avoided())
        || !last.equals(told.last())
        || !unfit.equals(told.unfit())) {
      told = new Event.SlowMembers(avoided, last, unfit);
      protocol.accept(told);
    }
  }

  private void handOver(Placement placement, NodeId target) {
    EventLogger.warn("hands over, because " + describe(placement, target));
    timer.onHandover();
    protocol.accept(new Event.TransferLeadership(target));
  }

  private String describe(Placement placement, NodeId better) {
    if (placement.isReplaying(self)) {
      return "this node is a slow leader: its state machine is behind its log, and that of node "
          + better
          + " is up to date; check its CPU limit, its garbage collection and its queries";
    }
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
