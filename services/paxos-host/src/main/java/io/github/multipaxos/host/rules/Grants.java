package io.github.multipaxos.host.rules;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.peers.Lag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The decisions of one group's leader: whom it gives an id, withdraws and removes (rules F4, F5 and
 * F7). It does no I/O, and has no clock of its own. Used by one thread at a time.
 */
public final class Grants {

  public static final String NOT_PLAIN = "the group has learners, witnesses or quorums of its own";

  private static final long ARRIVAL_NANOS = Duration.ofMinutes(2).toNanos();

  private static final long SHRINK_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(10).toNanos();
  private static final int LEAST_VOTERS = 3;
  private static final long MAX_BEHIND = 256;

  /** A change of the members, with a sentence for the log. */
  public record Change(String what, Consumer<MembershipEdit> edit) {}

  /** An id for a ticket, requested in an epoch. */
  private record Grant(long ticket, NodeId replica, long epoch) {}

  private record Pause(long beganNanos, long nanos) {}

  private final long electionNanos;
  private long observedEpoch;
  private final Map<NodeId, Long> silentSince = new HashMap<>();
  private final Map<NodeId, Long> delaysSince = new HashMap<>();
  private final Map<Integer, Pause> pauses = new HashMap<>();
  private final List<Grant> requested = new ArrayList<>();
  private final SortedMap<Long, NodeId> chosen = new TreeMap<>();

  public Grants(Duration electionTimeout) {
    this.electionNanos = electionTimeout.toNanos();
  }

  /** Returns whether a fleet looks after these members. */
  public static boolean isPlain(ClusterConfiguration now) {
    return now.quorums().isMajority()
        && now.members().values().stream()
            .noneMatch(it -> it.isWitness() || it.kind() == Kind.LEARNER);
  }

  /** Follows the replica, whether it leads or not. Returns the ids that have just been granted. */
  public List<NodeId> observe(NodeStatus status, Function<NodeId, Lag> lags, long now) {
    ClusterConfiguration members = status.members();
    silentSince.keySet().retainAll(status.peers().keySet());
    status.peers().forEach((id, peer) -> track(silentSince, id, !peer.isConnected(), now));
    var joining = members.all(Kind.JOINING);
    boolean isAnyWaiting = joining.stream().anyMatch(it -> hasCaughtUp(status, it));
    for (NodeId delaying : delaysSince.keySet()) {
      if (!members
          .members()
          .containsKey(delaying)) { // its next id must not hold up the others again
        pauses.merge(
            ReplicaIds.hostOf(delaying),
            new Pause(now, FIRST_PAUSE_NANOS),
            (last, first) -> new Pause(now, last.nanos()));
      }
    }
    delaysSince.keySet().retainAll(joining);
    for (NodeId id : joining) {
      boolean holdsUp = isAnyWaiting && !hasCaughtUp(status, id);
      track(delaysSince, id, holdsUp && !mayBeApplying(lags.apply(id)), now);
    }
    chosen.values().retainAll(joining);

    // Another leader may have given the same id to another ticket.
    boolean isOwn = members.lastRequest().origin().equals(status.identity().node());
    List<NodeId> granted = new ArrayList<>();
    for (Grant grant : requested) {
      if (isOwn && members.epoch() == grant.epoch() + 1 && joining.contains(grant.replica())) {
        chosen.put(grant.ticket(), grant.replica());
        granted.add(grant.replica());
        pauses.merge(
            ReplicaIds.hostOf(grant.replica()), new Pause(now, FIRST_PAUSE_NANOS), Grants::longer);
      }
    }
    requested.removeIf(it -> it.epoch() < members.epoch());
    observedEpoch = members.epoch();
    return granted;
  }

  public boolean hasObserved(ClusterConfiguration members) {
    return members.epoch() == observedEpoch;
  }

  private static void track(Map<NodeId, Long> since, NodeId id, boolean holds, long now) {
    if (holds) {
      since.putIfAbsent(id, now);
    } else {
      since.remove(id);
    }
  }

  /**
   * A withdrawal would only make such a member restore or replay again. It can keep no replacement
   * from voting (rule M8).
   */
  private static boolean mayBeApplying(Lag said) {
    return said == Lag.RESTORING || said == Lag.REPLAYING;
  }

  private static boolean hasCaughtUp(NodeStatus status, NodeId id) {
    PeerStatus peer = status.peers().get(id);
    return peer != null && peer.behind().orElse(Long.MAX_VALUE) <= MAX_BEHIND;
  }

  private static Pause longer(Pause last, Pause first) {
    return first.beganNanos() - last.beganNanos() > 2 * LONGEST_PAUSE_NANOS
        ? first
        : new Pause(first.beganNanos(), Math.min(LONGEST_PAUSE_NANOS, 2 * last.nanos()));
  }

  /** Returns the ids that wait to be fetched, by ticket. */
  public SortedMap<Long, NodeId> chosen() {
    return new TreeMap<>(chosen);
  }

  /**
   * Returns the change that gives ids to hosts without a directory (rule F4).
   *
   * @param tickets by host, as found at its address
   * @param size hosts up to this one are added if they have no member to replace
   */
  public Optional<Change> grant(
      ClusterConfiguration members,
      SortedMap<Integer, Long> tickets,
      int size,
      IntFunction<String> addresses,
      long now) {
    List<Grant> grants = new ArrayList<>();
    Consumer<MembershipEdit> edit = to -> {};
    int lastId = members.lastId();
    for (var asker : tickets.entrySet()) {
      int host = asker.getKey();
      List<NodeId> earlier = replicasOf(members, host);
      Pause pause = pauses.get(host);
      if ((host <= size || (size == 0 && !earlier.isEmpty()))
          && !chosen.containsKey(asker.getValue())
          && earlier.stream().allMatch(it -> lasts(silentSince, it, electionNanos, now))
          && (pause == null || now - pause.beganNanos() >= pause.nanos())) {
        NodeId next = ReplicaIds.after(lastId, host);
        lastId = next.value();
        grants.add(new Grant(asker.getValue(), next, members.epoch()));
        Optional<NodeId> old =
            earlier.stream().filter(it -> !members.all(Kind.LEAVING).contains(it)).findFirst();
        String address = addresses.apply(host);
        edit =
            edit.andThen(
                to ->
                    old.ifPresentOrElse(
                        it -> to.replace(it.value(), next.value(), address),
                        () -> to.add(next.value(), address)));
      }
    }
    if (grants.isEmpty()) {
      return Optional.empty();
    }
    requested.clear();
    requested.addAll(grants);
    return Optional.of(
        change(members, "adds " + grants.stream().map(Grant::replica).toList(), edit));
  }

  /** Returns the change that withdraws joining replicas (F5), or else shrinks the group (F7). */
  public Optional<Change> remove(ClusterConfiguration members, int size, long now) {
    return members.isChanging() ? withdraw(members, size, now) : shrink(members, size, now);
  }

  private Optional<Change> withdraw(ClusterConfiguration members, int size, long now) {
    List<NodeId> gone =
        members.all(Kind.JOINING).stream().filter(it -> isAbsent(members, it, size, now)).toList();
    if (gone.isEmpty()) {
      return Optional.empty();
    }
    Consumer<MembershipEdit> edit =
        to -> {
          gone.forEach(it -> to.remove(it.value()));
          for (NodeId leaving : members.all(Kind.LEAVING)) {
            replicasOf(members, ReplicaIds.hostOf(leaving)).stream()
                .filter(it -> !it.equals(leaving) && !gone.contains(it))
                .findFirst()
                .ifPresentOrElse(
                    next -> to.replace(leaving.value(), next.value(), addressOf(members, next)),
                    () -> to.add(leaving.value(), addressOf(members, leaving)));
          }
        };
    return Optional.of(change(members, "withdraws " + gone + ", which did not arrive", edit));
  }

  private boolean isAbsent(ClusterConfiguration members, NodeId joining, int size, long now) {
    int host = ReplicaIds.hostOf(joining);
    boolean isPredecessorBack =
        replicasOf(members, host).stream()
            .anyMatch(it -> !it.equals(joining) && !silentSince.containsKey(it));
    long patience = isPredecessorBack ? 0 : host > size ? SHRINK_NANOS : ARRIVAL_NANOS;
    return lasts(silentSince, joining, patience, now)
        || lasts(delaysSince, joining, ARRIVAL_NANOS, now);
  }

  private Optional<Change> shrink(ClusterConfiguration members, int size, long now) {
    List<NodeId> gone =
        members.members().keySet().stream()
            .filter(it -> ReplicaIds.hostOf(it) > size && lasts(silentSince, it, SHRINK_NANOS, now))
            .sorted(Comparator.comparingInt(ReplicaIds::hostOf).reversed())
            .limit(Math.max(0, members.members().size() - LEAST_VOTERS))
            .toList();
    // The size may be outdated, and those that answer from above it may be about to stop.
    long staying =
        members.members().keySet().stream()
            .filter(it -> ReplicaIds.hostOf(it) <= size && !silentSince.containsKey(it))
            .count();
    return gone.isEmpty() || 2 * staying <= members.members().size() - gone.size()
        ? Optional.empty()
        : Optional.of(
            change(
                members,
                "removes " + gone + ", which are silent and above the size " + size,
                to -> gone.forEach(it -> to.remove(it.value()))));
  }

  /** An edit is good only for the members for which it was decided. */
  private static Change change(
      ClusterConfiguration members, String what, Consumer<MembershipEdit> edit) {
    return new Change(
        what,
        to -> {
          if (!to.wanted().equals(new MembershipEdit(members).wanted())) {
            throw new IllegalArgumentException("the members have changed");
          }
          edit.accept(to);
        });
  }

  private static boolean lasts(Map<NodeId, Long> since, NodeId id, long nanos, long now) {
    Long began = since.get(id);
    return began != null && now - began >= nanos;
  }

  private static List<NodeId> replicasOf(ClusterConfiguration members, int host) {
    return members.members().keySet().stream().filter(it -> ReplicaIds.hostOf(it) == host).toList();
  }

  private static String addressOf(ClusterConfiguration members, NodeId id) {
    return members.members().getOrDefault(id, new ConfiguredMember(Kind.VOTER, "", 0)).address();
  }
}
