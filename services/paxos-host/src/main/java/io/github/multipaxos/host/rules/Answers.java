package io.github.multipaxos.host.rules;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.Report.State;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What one round of inquiries has shown about one group, and what follows for the host that asked.
 *
 * @param own what the host itself said in its question, and so knew before all answers
 * @param others the answers, each fetched from the address of its host
 * @param callers what hosts said in their own questions before the round. A host that joins may
 *     know no address, and so hears of its id only in this way
 * @param silent why hosts have not answered
 */
public record Answers(
    int self,
    Entry own,
    SortedMap<Integer, Entry> others,
    SortedMap<Integer, Entry> callers,
    SortedMap<Integer, String> silent) {

  /** Returns these answers with what the host's own directory says now. */
  public Answers withOwn(StoredReplica replica) {
    Entry entry =
        new Entry(
            State.DATA,
            true,
            own.founders(),
            0,
            Optional.of(replica),
            own.led(),
            own.grants(),
            false,
            own.rival());
    return new Answers(self, entry, others, callers, silent);
  }

  /** Returns why the host must not become a first member now; empty if it may (rule F3). */
  public Optional<String> obstacleToFounding() {
    if (own.founders().isEmpty()) {
      return Optional.of(
          "this host does not know the present members. Complete their change if one is running,"
              + " or start one of its earlier groups, or name the members in the group's settings");
    } else if (!own.founders().contains(self)) {
      return Optional.of("this host is not among its first hosts " + own.founders());
    }
    return hostsWith(it -> it.state().isHistory(), "have run it before")
        .or(this::missing)
        .or(() -> hostsWith(it -> !it.isStarted(), "have not started it"))
        .or(() -> hostsWith(this::isUnfinished, "have yet to give up an earlier founding"));
  }

  /** Returns which founders have not answered, or want other founders. */
  private Optional<String> missing() {
    List<Integer> absent =
        own.founders().stream().filter(it -> it != self && !others.containsKey(it)).toList();
    if (!absent.isEmpty()) {
      return Optional.of("the hosts " + absent + " do not answer" + whySilent(absent.get(0)));
    }
    return hostsWith(
        it -> !foundersOf(it).equals(own.founders()),
        "do not agree that the first hosts are " + own.founders());
  }

  /**
   * A host whose settings or release have made it found the group unasked shows that by its log.
   */
  private static List<Integer> foundersOf(Entry entry) {
    return entry.founders().isEmpty()
        ? entry.replica().map(Answers::hostsOf).orElse(List.of())
        : entry.founders();
  }

  private String whySilent(int host) {
    return silent.containsKey(host) ? " (" + silent.get(host) + ")" : "";
  }

  private Optional<String> hostsWith(Predicate<Entry> test, String what) {
    return Optional.of(hostsWith(test))
        .filter(it -> !it.isEmpty())
        .map(it -> "the hosts " + it + " " + what);
  }

  private List<Integer> hostsWith(Predicate<Entry> test) {
    return others.entrySet().stream()
        .filter(it -> test.test(it.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns whether an empty log was created for other founders, or has met a lost directory. */
  private boolean isUnfinished(Entry entry) {
    return entry.state() == State.EMPTY
        && entry
            .replica()
            .map(
                it ->
                    !hostsOf(it).equals(own.founders())
                        || it.peers().values().stream().anyMatch(this::isGone))
            .orElse(true);
  }

  private static List<Integer> hostsOf(StoredReplica replica) {
    return replica.firstMembers().stream().map(ReplicaIds::hostOf).toList();
  }

  private boolean isGone(KnownPeer met) {
    int host = ReplicaIds.hostOf(met.node());
    Entry there = entryOf(host);
    return own.founders().contains(host)
        && there != null
        && there.replica().filter(it -> it.identity().incarnation() == met.incarnation()).isEmpty();
  }

  private @Nullable Entry entryOf(int host) {
    return host == self ? own : others.get(host);
  }

  /**
   * Returns why a replica with an empty log must not vote yet; empty if it may (rule F3). A first
   * member that is not admitted needs all other directories (N4), so the loss of one would cost the
   * group two voters.
   */
  public Optional<String> obstacleToVoting() {
    StoredReplica replica = own.replica().orElseThrow();
    if (replica.firstMembers().size() <= 1 || !hostsWith(this::hasUsedThisFounding).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> stale =
        hostsWith(
            it -> it.state() == State.DATA,
            "have data of an earlier cluster; mount its other volumes, or empty theirs");
    if (stale.isPresent()) {
      return stale;
    }
    List<Integer> awaited = new ArrayList<>(hostsOf(replica));
    awaited.removeIf(this::isAdmitted);
    // A host may have given up its directory for another size, with which the others must follow.
    if (hasAdmittedMajority() && hostsOf(replica).equals(own.founders()) && missing().isEmpty()) {
      replica.peers().values().stream()
          .filter(this::isGone)
          .forEach(it -> awaited.removeIf(host -> host == ReplicaIds.hostOf(it.node())));
    }
    return awaited.isEmpty()
        ? Optional.empty()
        : hostsWith(it -> it.state().isHistory(), "have run it before")
            .or(this::missing)
            .or(() -> Optional.of(unmet(awaited)));
  }

  /** Says which first hosts are not admitted. The reader needs to know if this host is one. */
  private String unmet(List<Integer> awaited) {
    List<Integer> rest = awaited.stream().filter(it -> it != self).toList();
    if (rest.isEmpty()) {
      return "this host has yet to meet all others";
    }
    return (awaited.contains(self) ? "this host and " : "")
        + "the hosts "
        + rest
        + " have yet to meet all others";
  }

  /** Returns whether a host has a log with content, and has met this host's directory. */
  private boolean hasUsedThisFounding(Entry entry) {
    Identity directory = own.replica().orElseThrow().identity();
    return entry.state() == State.DATA
        && entry
            .replica()
            .map(it -> it.peers().get(directory.node()))
            .filter(it -> it.incarnation() == directory.incarnation())
            .isPresent();
  }

  private boolean hasHistory() {
    return !hostsWith(it -> it.state().isHistory()).isEmpty();
  }

  /** A replica that is about to be discarded must not be counted on, or it would cost a voter. */
  private boolean isAdmitted(int host) {
    var first = own.replica().orElseThrow().firstMembers();
    return Optional.ofNullable(entryOf(host))
        .filter(it -> !it.isStuck())
        .flatMap(Entry::replica)
        .filter(it -> it.isAdmitted() && it.firstMembers().equals(first))
        .isPresent();
  }

  private boolean hasAdmittedMajority() {
    List<Integer> first = hostsOf(own.replica().orElseThrow());
    return 2 * first.stream().filter(this::isAdmitted).count() > first.size();
  }

  /**
   * Returns whether the host must discard its empty log, because that founding cannot end (rule
   * F3). One that has a quorum of admitted replicas can: they are about to elect a leader.
   *
   * @param cannotVote whether the replica has an {@link #obstacleToVoting}, or awaits a permit,
   *     which may be on a host that waits for this one to start over (rule N16)
   */
  public boolean mustStartOver(boolean cannotVote) {
    return !own.founders().isEmpty()
        && (own.founders().contains(self) || !own.replica().orElseThrow().firstMembers().isEmpty())
        && isUnfinished(own)
        && missing().isEmpty()
        && !hasHistory()
        && (cannotVote || !hasAdmittedMajority());
  }

  /**
   * Returns whether another first member would refuse the host's empty log for good (rule N3). That
   * log is then left over from a founding that was given up, and no history needs it.
   */
  public boolean isSuperseded() {
    StoredReplica replica = own.replica().orElseThrow();
    return own.state() == State.EMPTY
        && others.values().stream()
            .flatMap(it -> it.replica().stream())
            .filter(it -> !it.firstMembers().isEmpty())
            .filter(it -> it.firstMembers().equals(replica.firstMembers()))
            .anyMatch(it -> knowsAnother(it, replica) && !knowsAnother(replica, it));
  }

  private static boolean knowsAnother(StoredReplica notes, StoredReplica peer) {
    KnownPeer met = notes.peers().get(peer.identity().node());
    return met != null && met.incarnation() != peer.identity().incarnation();
  }

  /** A group that was restored alone has a cluster name of its own, which hosts do not compare. */
  boolean hasSameName(Entry other) {
    return other
        .replica()
        .map(it -> it.identity().cluster())
        .equals(own.replica().map(it -> it.identity().cluster()));
  }

  /** Returns the latest entry of each host, whether that has answered or asked. */
  Collection<Entry> all() {
    SortedMap<Integer, Entry> all = new TreeMap<>(callers);
    all.putAll(others);
    return all.values();
  }

  /** Returns the members of the latest leader that has answered or asked. */
  public Optional<ClusterConfiguration> led() {
    return ledBy(all());
  }

  /** Returns the id that a leader has had chosen for a ticket of this host (rule F4). */
  Optional<NodeId> idGrantedTo(long ticket) {
    return all().stream()
        .flatMap(it -> Optional.ofNullable(it.grants().get(ticket)).stream())
        .filter(it -> ReplicaIds.hostOf(it) == self)
        .findFirst();
  }

  /** Returns the id under which the leader has added this host, if that has no vote (rule G3). */
  Optional<NodeId> addedId() {
    return led()
        .flatMap(
            now ->
                now.members().keySet().stream()
                    .filter(it -> ReplicaIds.hostOf(it) == self && !now.isVoter(it))
                    .findFirst());
  }

  private static Optional<ClusterConfiguration> ledBy(Collection<Entry> entries) {
    return entries.stream()
        .flatMap(it -> it.led().stream())
        .reduce((one, other) -> one.epoch() >= other.epoch() ? one : other);
  }

  /** Returns whether a leader has shown that the host's replica will never vote (rule F6). */
  public boolean isRemoved() {
    return own.replica().isPresent()
        && others.values().stream().anyMatch(it -> removes(it, own.replica().get()));
  }

  private boolean removes(Entry leader, StoredReplica replica) {
    ClusterConfiguration now = leader.led().filter(Grants::isPlain).orElse(null);
    if (now == null) {
      return false;
    }
    Identity self = replica.identity();
    ConfiguredMember member = now.members().get(self.node());
    boolean isFirstMember = !replica.firstMembers().isEmpty();
    if (member == null) {
      return isFirstMember || self.node().value() <= now.lastId();
    }
    long known =
        member.incarnation() != 0
            ? member.incarnation()
            : leader
                .replica()
                .map(it -> it.peers().get(self.node()))
                .map(KnownPeer::incarnation)
                .orElse(self.incarnation());
    return isFirstMember && replica.isEmpty() && known != self.incarnation();
  }

  /**
   * Returns why a removed replica must stay where it is; empty if it may be retired (rule F6).
   *
   * @param replica with the peers that it has met
   * @param clusterId that of its state; empty if it has none
   */
  public static Optional<String> obstacleToRetiring(
      StoredReplica replica, OptionalLong clusterId, Collection<Entry> entries) {
    if (replica.isEmpty()) {
      return Optional.empty();
    } else if (replica.isRejected()) {
      return Optional.of("a peer has refused it as a copy");
    } else if (clusterId.isPresent()
        && !isSameCluster(
            replica, clusterId.getAsLong(), ledBy(entries).orElse(ClusterConfiguration.UNKNOWN))) {
      return Optional.of("it belongs to another cluster of this name");
    }
    return entries.stream()
        .filter(Entry::isStarted)
        .flatMap(it -> it.replica().stream())
        .filter(it -> isCopy(it, replica))
        .findFirst()
        .map(
            it ->
                "member "
                    + it.identity().node()
                    + " runs on an older copy of its directory, and may lack commands");
  }

  /** A cluster has no id while a member that was lost holds up its upgrade (rules M11, N9). */
  private static boolean isSameCluster(
      StoredReplica replica, long clusterId, ClusterConfiguration now) {
    // A joining replica notes its cluster's id before it gets state, which may be a predecessor's.
    KnownPeer noted = replica.peers().get(NodeId.NOBODY);
    if (replica.firstMembers().isEmpty()
        && noted != null
        && noted.incarnation() == now.clusterId()) {
      return true;
    }
    return clusterId != 0
        ? clusterId == now.clusterId()
        : replica.peers().values().stream()
            .anyMatch(
                met ->
                    now.isVoter(met.node())
                        && Objects.requireNonNull(now.members().get(met.node())).incarnation()
                            == met.incarnation());
  }

  private static boolean isCopy(StoredReplica peer, StoredReplica notes) {
    NodeId id = peer.identity().node();
    KnownPeer met = notes.peers().get(id);
    return met != null && met.amnesiaOf(peer.identity()).isPresent();
  }

  /**
   * Returns why a host that must join has no id yet, and what a person can do.
   *
   * @param asksForId whether the leader adds the host when it sees a ticket
   * @param isPaused whether the leader leaves its members alone
   */
  String obstacleToJoining(boolean asksForId, boolean isPaused, String note) {
    if (isPaused) {
      return "it must be added by hand, because " + Grants.NOT_PLAIN;
    } else if (led().isPresent()) {
      return asksForId
          ? "it waits for the leader to add it"
          : "it waits for a change of the members that adds it. If this host was a member, mount its"
              + " volume, or replace it by a new host";
    }
    List<Integer> withData = hostsWith(it -> it.state() == State.DATA);
    List<Integer> voters =
        hostsWith(
            it ->
                it.state() == State.DATA
                    && it.replica().filter(StoredReplica::isAdmitted).isPresent());
    if (2 * voters.size() > own.founders().size()) {
      return "the hosts " + withData + " have no leader yet; if this lasts, see their status";
    }
    List<Integer> absent = List.copyOf(silent.keySet());
    return "the group has had data, and no leader answers. The hosts with data are "
        + withData
        + (absent.isEmpty() ? "" : ", and " + absent + " do not answer" + whySilent(absent.get(0)))
        + ". If this lasts, start the missing hosts with their volumes. If a majority of the volumes"
        + " is lost, see 'paxos recover --all'"
        + (withData.isEmpty() && absent.isEmpty()
            ? " or 'paxos restore'. Only if the group is to begin anew, stop all hosts and delete "
                + note
                + " on every host"
            : "");
  }
}
