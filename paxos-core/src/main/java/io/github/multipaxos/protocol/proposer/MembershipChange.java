package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.DivergenceDetector;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs membership changes on the leader: checks requests, waits until joining members have caught
 * up, and decides when to propose the configuration change entry (stop sign) that ends the current
 * configuration (rules M3 and M8).
 */
final class MembershipChange {

  /**
   * How long joining members must stay caught up with the leader before they are promoted to
   * voters, in heartbeat intervals.
   */
  private static final int STEADY_HEARTBEATS = 3;

  private static final String IN_DOUBT =
      "the state is disputed, or the leader is still applying its log, and an upgrade would"
          + " prevent a rollback; repeat the request when the leader is ready";

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final CurrentEpoch epoch;
  private final PeerProgress peers;
  private final DivergenceDetector states;
  private final VersionUpgrade upgrade;
  private final Replacements replacements = new Replacements();

  /** The latest refusal for each requester. It is final, also for earlier requests of that node. */
  private final SortedMap<NodeId, MembershipRefused> refusals = new TreeMap<>();

  private @Nullable PendingChange pending;
  private boolean isStopping;
  private boolean isWaitReported;
  private long behindTick;
  private boolean wereJoiningReady;

  /**
   * A requested membership change that waits until enough voters of {@code next} are reachable and
   * caught up.
   */
  private record PendingChange(NodeId from, ClusterConfiguration next, long tick) {}

  MembershipChange(
      ProtocolConfig config,
      Outbox outbox,
      CurrentEpoch epoch,
      BooleanSupplier withholdsVersions,
      PeerProgress peers,
      DivergenceDetector states,
      long tick) {
    this.states = states;
    this.config = config;
    this.outbox = outbox;
    this.epoch = epoch;
    this.peers = peers;
    this.upgrade = new VersionUpgrade(config, outbox, epoch, withholdsVersions, peers);
    this.behindTick = tick;
  }

  VersionUpgrade upgrade() {
    return upgrade;
  }

  /**
   * Returns whether this leader has proposed a configuration change (stop sign), after which it
   * must propose nothing more.
   */
  boolean isStopping() {
    return isStopping;
  }

  /** Records that this leader has proposed a configuration change (stop sign). */
  void onProposed() {
    isStopping = true;
  }

  /**
   * Handles a membership change request. A valid request waits until {@link #onTick} finds that
   * enough of the new voters are running and caught up to elect a leader and choose decrees. If the
   * change were proposed at once, the new configuration could need a failed or lagging voter for
   * its quorums, and would be unavailable until that voter has caught up.
   *
   * <p>A request is ignored if it is based on a configuration that is two or more epochs old: the
   * requesting node lags, and will learn from the log whether its request took effect.
   */
  void onRequest(NodeId from, ClusterConfiguration next, long tick) {
    long now = epoch.configuration().epoch();
    if (next.lastRequest().equals(epoch.configuration().lastRequest())
        || isStopping
        || pending != null) {
      return; // already done, or the sender retries after the change in progress
    }
    MembershipRefused refusal = refusals.get(from);
    if (refusal != null && !isAfter(next.lastRequest(), refusal.request())) {
      // The requester may have told its caller that the change will never take effect.
      outbox.send(from, new MembershipRefused(next.lastRequest(), refusal.reason()));
    } else if (next.epoch() == now + 1) {
      PendingChange wanted = new PendingChange(from, next, tick);
      next.versions()
          .whyTooOld(from, epoch.configuration().versions()) // rule M11: versions only grow
          .ifPresentOrElse(reason -> refuse(wanted, reason), () -> pending = wanted);
    } else if (next.epoch() == now) {
      refuse(
          new PendingChange(from, next, tick),
          "the members have changed since the request was made: this is epoch "
              + now
              + "; look at the members and repeat the request");
    }
  }

  private void refuse(PendingChange refused, String reason) {
    MembershipRefused refusal = new MembershipRefused(refused.next.lastRequest(), reason);
    refusals.put(refused.from, refusal);
    outbox.send(refused.from, refusal);
  }

  private static boolean isAfter(CommandId one, CommandId other) {
    return one.boot() == other.boot()
        ? one.sequence() > other.sequence()
        : one.boot() > other.boot();
  }

  /**
   * Returns the configuration change (stop sign) to propose now, if any. The change carries out a
   * pending request, promotes joining members that have stayed caught up, or upgrades the cluster's
   * feature level or command version.
   */
  Optional<StopSign> onTick(long tick) {
    if (isStopping) {
      return Optional.empty();
    }
    PendingChange request = pending;
    if (request != null
        && states.isInDoubt()
        && !request.next.versions().equals(epoch.configuration().versions())) {
      if (tick - request.tick >= config.timing().electionTicks()) {
        pending = null;
        refuse(request, IN_DOUBT);
      }
      return Optional.empty();
    } else if (request != null) {
      return decide(request, tick);
    }
    long answeredTick = tick - config.timing().electionTicks();
    if (!epoch.configuration().isChanging()) {
      return upgrade
          .due(tick)
          .filter(next -> !states.isInDoubt()) // rule BD8
          .filter(next -> missing(next, answeredTick).isEmpty()) // wait for all voters
          .map(next -> stopSign(next, tick));
    }
    replacements.observe(epoch.configuration(), it -> isReady(it, answeredTick), tick);
    return promoteAll(answeredTick, tick).or(() -> promoteReplacements(tick));
  }

  private Optional<StopSign> promoteReplacements(long tick) {
    long sinceTick = tick - (long) STEADY_HEARTBEATS * config.timing().heartbeatTicks();
    return replacements
        .due(epoch.configuration(), epoch.completed(), sinceTick, it -> isReady(it, sinceTick))
        .filter(next -> canServeWithout(missing(next, sinceTick), next))
        .map(next -> stopSign(next, tick));
  }

  private Optional<StopSign> promoteAll(long answeredTick, long tick) {
    boolean areReady =
        epoch.configuration().all(Kind.JOINING).stream().allMatch(it -> isReady(it, answeredTick));
    if (!areReady || !wereJoiningReady) { // the wait starts when they are first seen to be ready
      behindTick = tick;
    }
    wereJoiningReady = areReady;
    long steadyTicks = (long) STEADY_HEARTBEATS * config.timing().heartbeatTicks();
    if (tick - behindTick < steadyTicks) {
      return Optional.empty();
    }
    ClusterConfiguration next = epoch.completed();
    SortedSet<NodeId> missing = missing(next, tick - steadyTicks);
    // A joining member that has answered once and then stopped must not replace a healthy voter.
    boolean areJoiningReady = missing.stream().allMatch(epoch.configuration()::isVoter);
    if (areJoiningReady && canServeWithout(missing, next)) {
      return Optional.of(stopSign(next, tick));
    }
    if (!isWaitReported && tick - behindTick >= steadyTicks + config.timing().electionTicks()) {
      isWaitReported = true;
      outbox.notice(new Notice.AwaitsVoters(missing));
    }
    return Optional.empty();
  }

  private Optional<StopSign> decide(PendingChange request, long tick) {
    // After a wait for witnesses, an answer since the request may be too old to rely on.
    long answeredTick = Math.max(request.tick, tick - config.timing().electionTicks());
    SortedSet<NodeId> witnesses = upgrade.withoutStateMachine(request.next, answeredTick, tick);
    if (!witnesses.isEmpty()) {
      // A report from before a restart with a state machine must have time to expire.
      if (tick - request.tick
          > (long) VersionUpgrade.REPORT_TIMEOUTS * config.timing().electionTicks()) {
        pending = null;
        refuse(request, whyWitnessesStay(witnesses));
      }
      return Optional.empty();
    }
    SortedSet<NodeId> missing = missing(request.next, answeredTick);
    SortedSet<NodeId> tooOld = upgrade.tooOld(request.next, tick);
    if (tooOld.isEmpty() && canServeWithout(missing, request.next)) {
      pending = null;
      return Optional.of(stopSign(request.next, tick));
    }
    if (tick - request.tick >= config.timing().electionTicks()) {
      pending = null;
      refuse(request, tooOld.isEmpty() ? whyNotReady(request.next, missing) : whyTooOld(tooOld));
    }
    return Optional.empty();
  }

  private static String whyWitnessesStay(SortedSet<NodeId> witnesses) {
    return "the witnesses "
        + witnesses
        + " run without a state machine or do not answer, and would stop without one; start them"
        + " with one first, or add them as witnesses to change only their addresses";
  }

  private static String whyTooOld(SortedSet<NodeId> tooOld) {
    return "the members "
        + tooOld
        + " do not answer or run an older release than the node on which the upgrade was"
        + " requested, or are not ready yet; upgrade and start them first, or remove them in a change of its own";
  }

  private static String whyNotReady(ClusterConfiguration next, SortedSet<NodeId> missing) {
    return "too few of the voters "
        + next.membership().voters()
        + " answer and have caught up, missing are "
        + missing
        + "; start them and wait until they have caught up, or keep more of the present members";
  }

  private static boolean canServeWithout(SortedSet<NodeId> missing, ClusterConfiguration next) {
    SortedSet<NodeId> ready = new TreeSet<>(next.membership().voters());
    ready.removeAll(missing);
    return next.membership().canServe(ready);
  }

  /** Returns the voters of {@code next} that lag or have not responded since {@code sinceTick}. */
  private SortedSet<NodeId> missing(ClusterConfiguration next, long sinceTick) {
    SortedSet<NodeId> missing = new TreeSet<>(next.membership().voters());
    missing.removeIf(it -> it.equals(config.self()) || isReady(it, sinceTick));
    return missing;
  }

  /** Returns whether a member has responded since {@code sinceTick}, and has caught up. */
  private boolean isReady(NodeId node, long sinceTick) {
    return peers.hasAcknowledgedSince(node, sinceTick)
        && peers.behind(node) <= config.limits().maxSlotsBehind();
  }

  StopSign stopSign(ClusterConfiguration next, long tick) {
    Set<NodeId> leaders = next.membership().leaders();
    NodeId successor =
        leaders.contains(config.self())
            ? config.self()
            : peers.mostUpToDateOf(leaders, tick, config.timing().electionTicks());
    return new StopSign(upgrade.identified(next), successor);
  }
}
