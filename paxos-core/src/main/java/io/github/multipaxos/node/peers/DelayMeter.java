package io.github.multipaxos.node.peers;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.spi.Transport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures this node's round trips and its delay to a quorum, and learns those of the other members
 * (rule K4). It uses means, because a mean includes distance, loss and pauses alike.
 */
public final class DelayMeter {

  /** The means cover this many {@linkplain #unitNanos units}. */
  private static final int WINDOW_UNITS = 5;

  /**
   * The result of a measurement. Immutable.
   *
   * @param roundTrips the round trip to each peer that exchanges echoes, in nanoseconds
   * @param members the members whose quorum delay is known, which may include this node
   * @param linked those of the members that this node hears directly, and this node
   * @param lags what this node, and each member that has sent an echo lately, says about its lag
   * @param progress the same for their progress
   */
  public record Reading(
      Map<NodeId, Long> roundTrips,
      Map<NodeId, MemberDelay> members,
      Set<NodeId> linked,
      Map<NodeId, Lag> lags,
      Map<NodeId, Progress.Report> progress) {

    /** Returns whether a member is heard, and says that it is not fit (rule E16). */
    public boolean isUnfit(NodeId member) {
      MemberDelay its = members.get(member);
      return its != null && !its.isFit() && linked.contains(member);
    }

    /** Returns why a member lags (rule K5). */
    public Lag lagOf(NodeId member) {
      return lags.getOrDefault(member, Lag.SILENT);
    }
  }

  private record Said(Lag lag, long nanos) {}

  private final NodeId self;
  private final long bootId;
  private final TimeSource time;
  private final long tickNanos;
  private final long unitNanos;
  private final Map<NodeId, LinkDelay> links = new TreeMap<>(); // guarded by this
  private final Map<NodeId, Said> said = new TreeMap<>(); // guarded by this
  private final RecentMean syncs; // guarded by this
  private long appendedNanos; // guarded by this
  private volatile @Nullable Object timedWrite;
  private volatile Reading reading = new Reading(Map.of(), Map.of(), Set.of(), Map.of(), Map.of());

  // Used by the protocol thread only.
  private final RecentMean waits;
  private OptionalLong tickedNanos = OptionalLong.empty();
  private boolean isWriteDue;
  private boolean isFit;
  private Optional<Progress> progress = Optional.empty();
  private Lag lag = Lag.NO_LEADER;

  DelayMeter(Identity self, PaxosConfig config, TimeSource time) {
    this.self = self.node();
    this.bootId = self.boots().bootId();
    this.time = time;
    this.tickNanos = config.tick().toNanos();
    this.unitNanos = Math.max(config.electionTimeout().toNanos() / 2, TimeUnit.SECONDS.toNanos(1));
    this.syncs = new RecentMean(WINDOW_UNITS * unitNanos);
    this.waits = new RecentMean(WINDOW_UNITS * unitNanos);
  }

  /**
   * Returns the unit of the window and of the waits: 1 s, or half an election timeout if longer.
   */
  public long unitNanos() {
    return unitNanos;
  }

  /** Returns the latest reading, which is replaced every two heartbeats. Called by any thread. */
  public Reading reading() {
    return reading;
  }

  /** Sets {@link MemberDelay#isFit} for this node. Called by the protocol thread. */
  public void setFit(boolean isFit) {
    this.isFit = isFit;
  }

  /** Sets {@link MemberDelay#lag} for this node. Called by the protocol thread. */
  public void setLag(Lag lag) {
    this.lag = lag;
  }

  /** Sets what this node's echoes say about its progress. Called by the protocol thread. */
  public void setProgress(Progress progress) {
    this.progress = Optional.of(progress);
  }

  /** Starts to time an append, at most one for each reading. Called by the protocol thread. */
  public void onAppend(Object write) {
    if (isWriteDue && timedWrite == null) {
      isWriteDue = false;
      synchronized (this) {
        appendedNanos = time.nanos();
        timedWrite = write;
      }
    }
  }

  /** Ends the timing of an append. Called by the thread that has synced it. */
  @SuppressWarnings("ReferenceEquality") // it must be the very write that is being timed
  public void onDurable(Object write) {
    if (write == timedWrite) {
      synchronized (this) {
        long now = time.nanos();
        syncs.add(now, now - appendedNanos, 1);
        timedWrite = null;
      }
    }
  }

  /**
   * Notes that the protocol thread runs, once in each tick in which it does. An event that falls
   * into a gap waits for half of it on average, and a longer gap is hit by more events.
   */
  void onTick() {
    long now = time.nanos();
    long gap = now - tickedNanos.orElse(now);
    waits.add(now, gap / 2, (double) gap);
    tickedNanos = OptionalLong.of(now);
  }

  /** Takes the echo of a member. Called by a thread of the transport. */
  synchronized void onEcho(Relayed message, Echo echo) {
    long now = time.nanos();
    LinkDelay link = links.get(message.from());
    if (link == null || link.bootId() != message.bootId()) { // another process has another clock
      link = new LinkDelay(message.bootId(), echo, WINDOW_UNITS * unitNanos, now);
      links.put(message.from(), link);
    }
    link.onEcho(echo, bootId, now);
  }

  /** Takes the cause of a peer's lag. Called by a thread of the transport. */
  synchronized void onLag(NodeId peer, Lag cause) {
    said.put(peer, new Said(cause, time.nanos()));
  }

  /**
   * Takes a reading, and returns the echo for each other member. Called by the protocol thread.
   *
   * @param connected get an echo too while this node lags, because it may not know the members yet
   */
  synchronized Map<NodeId, Echo> measure(
      Routes routes, Transport transport, Set<NodeId> connected) {
    long now = time.nanos();
    links.keySet().retainAll(routes.members());
    links.values().removeIf(it -> it.transit(now).isEmpty());
    Map<NodeId, Long> roundTrips = new TreeMap<>();
    Map<NodeId, MemberDelay> members = new TreeMap<>();
    Set<NodeId> linked = new HashSet<>(Set.of(self));
    List<Map.Entry<NodeId, Long>> votes = new ArrayList<>(List.of(Map.entry(self, 0L)));
    links.forEach(
        (peer, link) -> {
          OptionalLong roundTrip = link.roundTrip(now);
          if (roundTrip.isPresent()) {
            roundTrips.put(peer, roundTrip.getAsLong());
            long vote = link.vote(roundTrip.getAsLong(), transport.traffic(peer), now);
            votes.add(Map.entry(peer, vote));
          }
          members.put(peer, link.peer());
          if (routes.hears(peer)) {
            linked.add(peer);
          }
        });
    long lateness = Math.max(0, waits.get(now).orElse(0) - tickNanos / 2);
    // An append that hangs gives no sample, so its age counts.
    long sync = Math.max(syncs.get(now).orElse(0), timedWrite == null ? 0 : now - appendedNanos);
    MemberDelay own =
        new MemberDelay(lateness, sync, toQuorum(votes, routes.membership()), isFit, lag);
    members.put(self, own);
    Map<NodeId, Lag> lags = new TreeMap<>(Map.of(self, lag));
    said.values().removeIf(it -> now - it.nanos() >= WINDOW_UNITS * unitNanos);
    said.forEach((peer, its) -> lags.put(peer, its.lag()));
    lags.keySet().removeIf(it -> !it.equals(self) && !routes.members().contains(it));
    members.values().removeIf(it -> it.votes().isEmpty());
    Map<NodeId, Progress.Report> reports = new TreeMap<>();
    links.forEach((peer, link) -> link.progress().ifPresent(it -> reports.put(peer, it)));
    progress.ifPresent(it -> reports.put(self, new Progress.Report(bootId, now, it)));
    reading = new Reading(roundTrips, members, linked, lags, reports);
    isWriteDue = true;

    Map<NodeId, Echo> echoes = new TreeMap<>();
    Set<NodeId> receivers = new HashSet<>(lag == Lag.NONE ? Set.of() : connected);
    receivers.addAll(routes.members());
    for (NodeId peer : receivers) {
      LinkDelay link = links.get(peer);
      Echo echo =
          link == null
              ? new Echo(now, 0, OptionalLong.empty(), own, progress)
              : new Echo(now, link.bootId(), link.transit(now), own, progress);
      echoes.put(peer, echo);
    }
    return echoes;
  }

  /** Returns the time of the vote that completes the earliest accept quorum. */
  private static OptionalLong toQuorum(List<Map.Entry<NodeId, Long>> votes, Membership membership) {
    votes.sort(Map.Entry.comparingByValue());
    Set<NodeId> voted = new HashSet<>();
    for (Map.Entry<NodeId, Long> vote : votes) {
      voted.add(vote.getKey());
      if (membership.isAcceptQuorum(voted)) {
        return OptionalLong.of(vote.getValue());
      }
    }
    return OptionalLong.empty();
  }
}
