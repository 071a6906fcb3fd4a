package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.DelayMeter;
import io.github.multipaxos.node.peers.Lag;
import io.github.multipaxos.node.peers.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Warns of the voters and joiners that do not catch up, and of the members that pace for long (rule
 * C11). Times are in units of a second by default. Not thread-safe.
 */
final class SlowMemberWarnings {

  private static final int LONG_PACING_UNITS = 60;

  /** A member that a majority needs catches up again and again, which ends no spell. */
  private static final int PAUSE_UNITS = 10;

  /** A longer time between two readings is a pause of this node, whatever the heartbeat is. */
  private static final int READING_UNITS = 2;

  /**
   * A time in which a member has paced without a long pause, and its latest claim.
   *
   * @param watchedNanos what {@link #watchedNanos} was at that claim
   */
  private record Spell(long beganNanos, long latestNanos, long watchedNanos, Pacer.Claim claim) {}

  private final NodeId self;
  private final Pacer pacer;
  private final long unitNanos;
  private final Map<NodeId, LagTrend> trends = new TreeMap<>();
  private final Map<NodeId, Spell> spells = new TreeMap<>();

  private long followedNanos;

  /** A clock that stands still in the pauses of this node, in which the pacing may have gone on. */
  private long watchedNanos;

  SlowMemberWarnings(NodeId self, Pacer pacer, long unitNanos) {
    this.self = self;
    this.pacer = pacer;
    this.unitNanos = unitNanos;
  }

  /** Takes the reading that the pacer has just taken, and returns the warnings that are due. */
  List<NodeWarning> advance(
      long now, ClusterConfiguration configuration, DelayMeter.Reading reading) {
    Set<NodeId> joiners = configuration.all(ConfiguredMember.Kind.JOINING);
    Set<NodeId> awaited = new TreeSet<>(configuration.membership().leaders());
    awaited.addAll(joiners);
    awaited.remove(self);
    trends.keySet().retainAll(awaited);
    awaited.forEach(it -> followTrend(it, joiners.contains(it), reading, now));
    followSpells(now);

    List<NodeWarning> due = new ArrayList<>();
    trends.forEach(
        (member, trend) -> {
          trend.add(now, pacer.surplus(member), pacer.helps(member));
          if (trend.isStuck()) {
            String message = describe(member, joiners.contains(member), trend, now);
            due.add(NodeWarning.of(NodeWarning.LAGGING_PEER, message).about(member));
          }
        });
    spells.forEach(
        (member, spell) -> {
          if (spell.latestNanos - spell.beganNanos >= LONG_PACING_UNITS * unitNanos) {
            due.add(NodeWarning.of(NodeWarning.WRITERS_PACED, describe(spell)).about(member));
          }
        });
    return due;
  }

  /** Begins the trend of a member that lags, and ends it when the member is up to date or gone. */
  private void followTrend(NodeId member, boolean joins, DelayMeter.Reading reading, long now) {
    Lag lag = reading.lagOf(member);
    Progress.Report report = reading.progress().get(member);
    LagTrend trend = trends.get(member);
    // A silent voter has a warning of its own, but a silent joiner has none.
    if (lag != Lag.NONE && (reading.isUnfit(member) || joins)) {
      trend = trends.computeIfAbsent(member, any -> new LagTrend(unitNanos, now));
      trend.onLags(now, lag);
      if (report != null) {
        trend.onProcess(now, report.bootId());
      }
    } else if (trend != null) {
      // A new process does not know yet that it lags.
      boolean knows = report == null ? lag != Lag.SILENT : report.progress().hasCaughtUp();
      if ((knows && reading.linked().contains(member)) || trend.isOutdated(now)) {
        trends.remove(member);
      }
    }
  }

  private void followSpells(long now) {
    watchedNanos += Math.clamp(now - followedNanos, 0, READING_UNITS * unitNanos);
    followedNanos = now;
    spells.values().removeIf(it -> watchedNanos - it.watchedNanos > PAUSE_UNITS * unitNanos);
    pacer
        .claim()
        .ifPresent(
            claim ->
                spells.merge(
                    claim.member(),
                    new Spell(now, now, watchedNanos, claim),
                    (earlier, any) -> new Spell(earlier.beganNanos, now, watchedNanos, claim)));
  }

  private String describe(NodeId member, boolean joins, LagTrend trend, long now) {
    Lag lag = trend.cause();
    String cause =
        "node "
            + member
            + " is not catching up, "
            + (joins ? "so the change of the members waits for it" : "and is no spare voter")
            + ": it "
            + (trend.keepsRestarting() ? "keeps restarting (its log says why), and " : "")
            + lag.words();
    if ((lag != Lag.REPLAYING && lag != Lag.FETCHING_LOG) || pacer.helps(member)) {
      return cause;
    }
    double speed = pacer.speed(member);
    return cause + (speed > 0 ? ". " + howSlow(speed) : "") + ". " + advice(member, now);
  }

  private String advice(NodeId member, long now) {
    if (member.equals(pacer.pacing())) {
      return "The writers are already slowed to a third of their rate; give it a faster machine,"
          + " or lower the load";
    } else if (pacer.awaitsTurn(member, now)) {
      return "The writers are not slowed for it, because they were for an earlier start of it"
          + " within the hour; lower the load until it is ready";
    } else if (pacer.hasUsedTurn(member, now)) {
      return "The writers are not slowed for it, because the time for its start is over; check its"
          + " machine for a lack of CPU, or lower the load";
    }
    return "The writers are not slowed for it; they are only for a start or a majority, and never"
        + " below a third. Check its status for a command that hangs, and its machine for a lack"
        + " of CPU, or lower the load";
  }

  private String describe(Spell spell) {
    Pacer.Claim claim = spell.claim;
    return "node %s has slowed the writers for %s s, to %s commands a second, because %s. %s. %s"
        .formatted(
            claim.member(),
            Math.round((spell.latestNanos - spell.beganNanos) / 1e9),
            figure(claim.limit()),
            claim.isNeeded() ? "a majority needs it" : "it has started",
            howSlow(claim.speed()),
            claim.isNeeded()
                ? "Bring back the voters that are down, give it a faster machine, or lower the load"
                : "Check its machine for a lack of CPU, or wait, because the pacing for a start ends"
                    + " by itself");
  }

  private String howSlow(double speed) {
    return "It applies %s commands a second, and the writers have reached %s"
        .formatted(figure(speed), figure(pacer.earlierRate()));
  }

  private static String figure(double rate) {
    return String.format(Locale.ROOT, rate < 10 ? "%.1f" : "%.0f", rate);
  }
}
