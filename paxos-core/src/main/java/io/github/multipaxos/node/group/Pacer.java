package io.github.multipaxos.node.group;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.DelayMeter;
import io.github.multipaxos.node.peers.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which member paces the writers, and at what rate (rule C11). Rates are in commands a
 * second, and times in units of a second by default. Not thread-safe.
 */
final class Pacer {

  /** The leader proposes three commands for every four that the pacing member applies. */
  private static final double SHARE = 0.75;

  /** No member slows the writers to less than this part of their earlier rate. */
  private static final double FLOOR = 1.0 / 3;

  /**
   * After a member has caught up, the writers first get only a little more than it has managed. At
   * their full rate, a much slower member would be seconds behind again before its echo told so.
   */
  private static final double EASED_SHARE = 1.25;

  private static final int EASED_UNITS = 3;
  static final int WINDOW_UNITS = 2;

  /**
   * The earlier rate may fall only this long after a limit has last held the writers back. A rate
   * from a stall, or from a short pause in the pacing, would lower the floor each time.
   */
  private static final int MEMORY_UNITS = 30;

  /**
   * Any cluster is taken to order this many commands in a second. Above that, the speed of a state
   * machine says little about what the writers could get, because disks and networks limit them.
   */
  private static final double ASSURED_RATE = 1000;

  private static final double UNLIMITED = Double.POSITIVE_INFINITY;

  /**
   * A member that paces, or is to.
   *
   * @param speed what it applies
   * @param limit what it leaves the writers
   * @param isNeeded whether a majority needs it; otherwise it has its turn after a start
   */
  record Claim(NodeId member, double speed, double limit, boolean isNeeded) {}

  private final long unitNanos;
  private final long marginNanos;
  private final CatchUpTurns turns;

  /** The members with a state machine that are heard, and report their progress. */
  private final Map<NodeId, ApplyRate> rates = new TreeMap<>();

  /** How far the foremost replica was behind, by the times of the latest readings. */
  private final SortedMap<Long, Long> foremost = new TreeMap<>();

  /** The rate of the cluster, by the times of the readings within the memory. */
  private final SortedMap<Long, Double> recentRates = new TreeMap<>();

  /** When each replica last did not keep up, if that was within the window. */
  private final Map<NodeId, Long> laggedNanos = new TreeMap<>();

  private NodeId pacing = NodeId.NOBODY;
  private Optional<Claim> claim = Optional.empty();
  private double limit = UNLIMITED;
  private long pacedNanos; // when the pacing member was last behind
  private long heldNanos; // when the limit last held the writers back
  private double rate; // of the cluster
  private double earlierRate; // of the cluster, before the limit held the writers back
  private double possibleRate; // of the cluster, if the writers want more than they did earlier

  /**
   * Creates an instance with no limit.
   *
   * @param marginNanos how far a member may be behind the foremost one and still keep up
   */
  Pacer(long unitNanos, long marginNanos, long now) {
    this.unitNanos = unitNanos;
    this.marginNanos = marginNanos;
    this.turns = new CatchUpTurns(unitNanos);
    this.heldNanos = now - MEMORY_UNITS * unitNanos;
  }

  /** Takes a new reading. */
  void advance(long now, ClusterConfiguration configuration, DelayMeter.Reading reading) {
    Set<NodeId> replicas = new TreeSet<>(configuration.members().keySet());
    turns.retain(replicas);
    replicas.retainAll(reading.linked());
    replicas.removeIf(it -> member(configuration, it).isWitness());
    measure(replicas, reading);
    Set<NodeId> keepingUp = keepingUp(replicas, foremostBehindNanos(now));
    measureCluster(keepingUp, now);

    List<Claim> claims = new ArrayList<>();
    if (!keepingUp.isEmpty()) { // otherwise all callers wait for their own state machines
      for (NodeId node : neededForMajority(configuration.membership(), keepingUp)) {
        claims.add(new Claim(node, speed(node), SHARE * speed(node), true));
      }
    }
    rates.forEach(
        (node, its) -> {
          Optional<Claim> wanted =
              keepingUp.contains(node)
                  ? Optional.empty()
                  : claimOfStart(node, member(configuration, node).kind());
          if (turns.paces(node, its, wanted.isPresent(), isTooSlow(node), now)) {
            wanted.ifPresent(claims::add);
          }
        });
    claim = claims.stream().min(Comparator.comparingDouble(Claim::limit));
    setLimit(keepingUp, now);
    limit = Math.max(limit, FLOOR * earlierRate);
  }

  /**
   * Returns the limit that would help a member that has started, if its cost is acceptable. A
   * joiner that needs a limit below the floor gets the floor, because a change of the members waits
   * for it. It gains little then, or even loses a little, but a cold process often becomes quicker.
   * For a joiner that would still fall behind quickly, the writers would pay in vain.
   */
  private Optional<Claim> claimOfStart(NodeId node, ConfiguredMember.Kind kind) {
    double speed = speed(node);
    double floor = FLOOR * expectedRate();
    double wanted = Math.max(SHARE * speed, floor);
    boolean isQuickEnough =
        kind == ConfiguredMember.Kind.JOINING ? speed >= SHARE * floor : SHARE * speed >= floor;
    return kind != ConfiguredMember.Kind.LEARNER && isQuickEnough && wanted < earlierRate
        ? Optional.of(new Claim(node, speed, wanted, false))
        : Optional.empty();
  }

  private boolean isTooSlow(NodeId node) {
    return speed(node) < SHARE * earlierRate;
  }

  private void measure(Set<NodeId> replicas, DelayMeter.Reading reading) {
    rates.keySet().retainAll(replicas);
    for (NodeId node : replicas) {
      Progress.Report report = reading.progress().get(node);
      ApplyRate its = rates.get(node);
      if (report == null) {
        rates.remove(node);
      } else if (its == null || its.bootId() != report.bootId()) {
        rates.put(node, new ApplyRate(report, WINDOW_UNITS * unitNanos));
      } else {
        its.add(report, reading.lagOf(node));
      }
    }
  }

  /**
   * Returns how far the foremost replica has been behind in the last half unit. That time drops at
   * once when a long slot ends. The echoes of the others are a little older, so they would seem to
   * lag beside the latest value, although they are about to end the same slot.
   */
  private long foremostBehindNanos(long now) {
    foremost.headMap(now - unitNanos / 2).clear();
    foremost.put(
        now,
        rates.values().stream()
            .map(ApplyRate::progress)
            .filter(Progress::hasCaughtUp)
            .mapToLong(Progress::behindNanos)
            .min()
            .orElse(0));
    return Collections.max(foremost.values());
  }

  /**
   * Returns the replicas that are at most the margin behind the foremost one. The comparison is
   * relative, because a queue that all have is the business of the callers' windows (rule C10).
   */
  private Set<NodeId> keepingUp(Set<NodeId> replicas, long least) {
    Set<NodeId> keepingUp = new TreeSet<>();
    for (NodeId node : replicas) {
      ApplyRate its = rates.get(node);
      if (its != null
          && its.progress().hasCaughtUp()
          && its.progress().behindNanos() - least <= marginNanos) {
        keepingUp.add(node);
      }
    }
    return keepingUp;
  }

  private void measureCluster(Set<NodeId> keepingUp, long now) {
    rate = rateOf(keepingUp, now);
    recentRates.headMap(now - MEMORY_UNITS * unitNanos).clear();
    recentRates.put(now, rate);
    if (rate >= limit / 2) {
      heldNanos = now;
    }
    boolean isFree = now - heldNanos > MEMORY_UNITS * unitNanos;
    earlierRate = isFree ? rate : Math.max(earlierRate, rate);
    // This node's own speed would not do, because this node may be the slow one.
    possibleRate = keepingUp.stream().mapToDouble(this::possible).reduce(earlierRate, Math::max);
  }

  /**
   * Returns the rate at which commands are chosen. A replica that has just caught up has applied
   * more than that, so it counts only if no other keeps up.
   */
  private double rateOf(Set<NodeId> keepingUp, long now) {
    laggedNanos.values().removeIf(it -> now - it > WINDOW_UNITS * unitNanos);
    rates.keySet().stream()
        .filter(it -> !keepingUp.contains(it))
        .forEach(it -> laggedNanos.put(it, now));
    List<NodeId> steady = keepingUp.stream().filter(it -> !laggedNanos.containsKey(it)).toList();
    return (steady.isEmpty() ? keepingUp : steady).stream().mapToDouble(this::mean).max().orElse(0);
  }

  /**
   * Returns the rate of which a member that has started must leave the writers their part. Its
   * limit would hide that they want more, so the rate of a lull or of a light load does not
   * suffice.
   */
  private double expectedRate() {
    double lately = Math.max(earlierRate, Collections.max(recentRates.values()));
    return Math.max(lately, Math.min(possibleRate, ASSURED_RATE));
  }

  /**
   * Returns the quickest voters that are behind, as many as a majority of the replicas lacks. Such
   * pacing has no end, and hides whether the writers want more. So a minority must leave them a
   * part of what they could get, also if the load was light or had only just begun when it fell
   * behind. If most voters are slow, the earlier rate suffices: without pacing, none of them could
   * take over.
   */
  private List<NodeId> neededForMajority(Membership membership, Set<NodeId> keepingUp) {
    Set<NodeId> voters = membership.leaders();
    long lacking = voters.size() / 2 + 1 - voters.stream().filter(keepingUp::contains).count();
    List<NodeId> slow =
        voters.stream().filter(it -> !keepingUp.contains(it) && speed(it) > 0).toList();
    boolean isMinority = slow.size() <= membership.voters().size() / 2;
    double least = FLOOR * (isMinority ? possibleRate : earlierRate);
    return slow.stream()
        .filter(it -> SHARE * speed(it) >= least)
        .sorted(Comparator.comparingDouble(it -> -speed(it)))
        .limit(Math.max(0, lacking))
        .toList();
  }

  private void setLimit(Set<NodeId> keepingUp, long now) {
    ApplyRate former = rates.get(pacing);
    if (claim.isPresent()) {
      pacing = claim.get().member();
      limit = claim.get().limit();
      pacedNanos = now;
    } else if (former != null
        && (keepingUp.contains(pacing) || former.speed() > 0)
        && now - pacedNanos < EASED_UNITS * unitNanos) {
      // A member as slow as this one may complete the majority for a moment. Without a limit, all
      // waiting commands would then go into one slot, which the two would take seconds to apply.
      limit = Math.max(limit, EASED_SHARE * former.peak());
    } else {
      pacing = NodeId.NOBODY;
      limit = UNLIMITED;
    }
  }

  /** Returns the member that sets the {@link #limit}, or {@link NodeId#NOBODY}. */
  NodeId pacing() {
    return pacing;
  }

  /** Returns what sets the {@link #limit}; empty if there is none, or if it is being eased. */
  Optional<Claim> claim() {
    return claim;
  }

  /** Returns whether a member paces at a limit that is low enough for it to catch up. */
  boolean helps(NodeId member) {
    return member.equals(pacing) && claim.filter(it -> it.limit > SHARE * it.speed).isEmpty();
  }

  /** Returns the rate of the cluster before a limit held the writers back, or else its rate now. */
  double earlierRate() {
    return earlierRate;
  }

  /** Returns how many commands a leader may propose in a second; infinite if nobody paces. */
  double limit() {
    return limit;
  }

  /** Returns the part of the {@link #limit} that urgent commands cannot take from the others. */
  double floor() {
    return Math.min(limit, FLOOR * possibleRate);
  }

  /** Returns a rate that is positive if a member clearly applies more commands than are chosen. */
  double surplus(NodeId member) {
    return mean(member) - 1.1 * rate;
  }

  /** Returns whether a member has started, and may not pace because it has lately had its turn. */
  boolean awaitsTurn(NodeId member, long now) {
    ApplyRate its = rates.get(member);
    return its != null && turns.isTooEarly(member, its, now);
  }

  /** Returns whether a member's process has paced for as long as a start may. */
  boolean hasUsedTurn(NodeId member, long now) {
    ApplyRate its = rates.get(member);
    return its != null && turns.isOver(member, its, isTooSlow(member), now);
  }

  /** Returns how many commands a member that is behind applies; 0 if that is not known. */
  double speed(NodeId member) {
    ApplyRate its = rates.get(member);
    return its == null ? 0 : its.speed();
  }

  private double possible(NodeId member) {
    ApplyRate its = rates.get(member);
    return its == null ? 0 : its.progress().possibleRate();
  }

  private double mean(NodeId member) {
    ApplyRate its = rates.get(member);
    return its == null ? 0 : its.mean();
  }

  private static ConfiguredMember member(ClusterConfiguration configuration, NodeId node) {
    return Objects.requireNonNull(configuration.members().get(node));
  }
}
