package io.github.multipaxos.host.rules;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.report.Report;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.rules.GroupState.Blank;
import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.host.rules.GroupState.Founding;
import io.github.multipaxos.host.rules.GroupState.Joining;
import io.github.multipaxos.host.rules.GroupState.Kept;
import io.github.multipaxos.host.rules.GroupState.Member;
import io.github.multipaxos.host.rules.GroupState.Outside;
import io.github.multipaxos.host.rules.GroupState.Retiring;
import io.github.multipaxos.host.rules.GroupState.Vacating;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The table of states of docs/internals/hosts.md, as a function. In each round a host asks the
 * {@link #hostsToAsk}, and then does what {@link #decide} returns. Neither has an effect, so a test
 * can explore all orders of rounds and faults.
 */
public final class GroupRules {

  /** How long a founding must look stuck. Replicas that can connect have done so by then. */
  static final long STUCK_NANOS = Duration.ofMillis(1500).toNanos();

  /** How long another history counts as served, so that a restart of its host does not end that. */
  static final long DIVIDED_NANOS = Duration.ofSeconds(25).toNanos();

  /** The same if the host of its leader has lost its data. The others may elect a new one. */
  static final long EMPTIED_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * The result of a round.
   *
   * @param next the state, unless the action opens or closes a replica, or fails
   */
  public record Decision(GroupState next, Action action) {
    Decision(GroupState next) {
      this(next, Action.NONE);
    }
  }

  private GroupRules() {}

  /**
   * Returns the hosts whose answers the next decision needs. It may include the asking host.
   *
   * @param founders the hosts with which this one would found the group now
   * @param callers what other hosts have said in their questions since the last round
   */
  public static SortedSet<Integer> hostsToAsk(
      GroupState state, Situation facts, List<Integer> founders, Map<Integer, Entry> callers) {
    SortedSet<Integer> hosts = new TreeSet<>();
    if (state.isWaiting()
        || (state instanceof Founding && facts.limits().isAsked())
        || state instanceof Divided
        || (facts.isFleet() && !facts.hasLeader())) {
      hosts.addAll(founders);
      facts.replica().members().members().keySet().forEach(it -> hosts.add(ReplicaIds.hostOf(it)));
    }
    hosts.addAll(unjoined(facts));
    // A question may come from anywhere, such as from a copy of the cluster in another network. It
    // stops the service only if the host at the caller's address says the same.
    callers.forEach(
        (host, entry) -> {
          if (!state.isWaiting()
              && rivalShownBy(host, entry, facts, /* hasSameName= */ true) != 0) {
            hosts.add(host);
          }
        });
    return hosts;
  }

  /** Returns the listed hosts that have yet to join a restored replica (rule F10). */
  public static Set<Integer> unjoined(Situation facts) {
    Set<Integer> hosts = new TreeSet<>(facts.limits().listed());
    facts.replica().members().members().entrySet().stream()
        .filter(it -> it.getValue().kind() != Kind.JOINING)
        .forEach(it -> hosts.remove(ReplicaIds.hostOf(it.getKey())));
    return hosts;
  }

  /** Returns the next state of a group, and what the host must do first. */
  public static Decision decide(GroupState state, Situation facts, Answers answers, long now) {
    if (state instanceof Vacating) {
      return new Decision(state);
    } else if (state.isWaiting()) {
      return facts.notes().hasLostReplica() || facts.notes().isElsewhere()
          ? join(state.ticket(), facts, answers)
          : found(facts, answers);
    }
    return division(state, facts, answers, now)
        .map(Decision::new)
        .or(() -> removal(state, facts, answers))
        .orElseGet(() -> progress(state, facts, answers, now));
  }

  private static Decision found(Situation facts, Answers answers) {
    Optional<String> obstacle =
        aboveTheSize(facts, answers).or(answers::obstacleToFounding).or(facts.limits()::veto);
    return new Decision(
        new Blank(obstacle.orElse("it opens its replica")),
        obstacle.isPresent() ? Action.NONE : new Action.Found(answers.own().founders()));
  }

  private static Decision join(long ticket, Situation facts, Answers answers) {
    // Without a fleet, only an operator adds a host, or says that a replica is lost (rule G2).
    boolean asksForId = facts.isFleet() || facts.notes().hasLostReplica();
    Optional<NodeId> id = asksForId ? answers.idGrantedTo(ticket) : answers.addedId();
    if (id.isPresent()) {
      return new Decision(new Outside(0, false, "it opens its replica"), new Action.Join(id.get()));
    }
    Optional<ClusterConfiguration> led = answers.led();
    boolean isPaused = facts.isFleet() && led.filter(it -> !Grants.isPlain(it)).isPresent();
    Optional<String> refusal = facts.notes().refusal();
    String why =
        aboveTheSize(facts, answers)
            .or(() -> refusal)
            .orElseGet(() -> answers.obstacleToJoining(asksForId, isPaused, facts.notes().files()));
    boolean draws =
        asksForId
            && ticket == 0
            && refusal.isEmpty()
            && led.isPresent()
            && facts.limits().mayJoin();
    return new Decision(
        new Outside(ticket, isPaused, why), draws ? new Action.DrawTicket() : Action.NONE);
  }

  private static Optional<String> aboveTheSize(Situation facts, Answers answers) {
    int size = facts.limits().size();
    return facts.isFleet() && answers.self() > size
        ? Optional.of(
            ("it is host %d, but its size gives the fleet %d hosts; raise fleet.size or the number"
                    + " in fleet.size-file, or stop this host. Ordinals count from 0, and hosts"
                    + " from 1")
                .formatted(answers.self(), size))
        : Optional.empty();
  }

  /** Rule F10. What a host has seen itself comes first, because it passes only that on. */
  private static Optional<GroupState> division(
      GroupState state, Situation facts, Answers answers, long now) {
    Optional<GroupState> found =
        Optional.of(state)
            .filter(
                it ->
                    it instanceof Divided last && now - last.seenNanos() < patience(last, answers));
    int lastId = facts.replica().members().lastId();
    if (lastId > 0 && idIn(answers.own()) > lastId) {
      // Until the log has added this replica, it may show the predecessor of a recovered cluster.
      return found;
    }
    // Only a leader that is the sole member can have missed no change of the members.
    boolean isAlone =
        answers.own().led().isPresent() && facts.replica().members().members().size() == 1;
    int highestId = isAlone ? lastId : Integer.MAX_VALUE;
    for (var answer : answers.others().entrySet()) {
      int host = answer.getKey();
      Entry entry = answer.getValue();
      int rival = rivalShownBy(host, entry, facts, answers.hasSameName(entry));
      if (rival == host
          || (!facts.isFleet()
              && facts.limits().listed().contains(host)
              && isStranger(entry, answers, highestId))) {
        return Optional.of(new Divided(host, true, now));
      } else if (rival != 0 && found.filter(GroupRules::isFirstHand).isEmpty()) {
        found = Optional.of(new Divided(rival, false, now));
      }
    }
    return found;
  }

  /**
   * Returns whether an entry shows data of a replica that was never a member beside the own,
   * restored one. That one has the lowest id of its history.
   */
  private static boolean isStranger(Entry entry, Answers answers, int highestId) {
    return entry.state() == Report.State.DATA
        && answers.hasSameName(entry)
        && (idIn(entry) < idIn(answers.own()) || idIn(entry) > highestId);
  }

  private static int idIn(Entry entry) {
    return entry.replica().map(it -> it.identity().node().value()).orElse(0);
  }

  private static long patience(Divided last, Answers answers) {
    Entry there = answers.others().get(last.rival());
    return there != null && there.state() != Report.State.DATA ? EMPTIED_NANOS : DIVIDED_NANOS;
  }

  /**
   * Returns the state with which a log must open if a leader within the size is divided. There are
   * two leaders then, so the replica must not serve before its first round, whichever side it is
   * on.
   */
  public static Optional<GroupState> dividedAtStart(Answers answers, int size, long now) {
    NodeId own = answers.own().replica().orElseThrow().identity().node();
    for (var answer : answers.others().headMap(size + 1).entrySet()) {
      Entry entry = answer.getValue();
      if (answers.own().state() == Report.State.DATA
          && entry.led().isPresent()
          && entry.rival().isPresent()) {
        int rival = entry.rival().get().host();
        boolean isOwnLeader =
            rival != answers.self() && entry.led().get().members().containsKey(own);
        return Optional.of(new Divided(isOwnLeader ? rival : answer.getKey(), false, now));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the state with which a restored replica must open if a listed host has another history.
   * A host answers before it asks, so of two that start together, at least one sees the other.
   */
  public static Optional<GroupState> dividedAfterRestore(
      Answers answers, Set<Integer> listed, boolean isFleet, long now) {
    // A history that has never run has no leader anywhere, and no further member.
    boolean isUnused = answers.own().replica().filter(it -> it.identity().boot() <= 1).isPresent();
    int highestId = isUnused ? idIn(answers.own()) : Integer.MAX_VALUE;
    return answers.others().entrySet().stream()
        .filter(it -> answers.hasSameName(it.getValue()))
        .filter(it -> answers.own().isRestored() && listed.contains(it.getKey()))
        .filter(
            it ->
                it.getValue().isRestored()
                    || (isUnused && it.getValue().led().isPresent())
                    || (!isFleet && isStranger(it.getValue(), answers, highestId)))
        .findFirst()
        .map(it -> new Divided(it.getKey(), false, now));
  }

  private static boolean isFirstHand(GroupState state) {
    return state instanceof Divided divided && divided.isFirstHand();
  }

  /** Returns the host with another history that counts, as an entry shows it; or 0. */
  private static int rivalShownBy(int host, Entry entry, Situation facts, boolean hasSameName) {
    boolean isListed = hasSameName && facts.limits().listed().contains(host);
    if (isListed && entry.isRestored()) {
      return host; // Each restored replica is the beginning of a history of its own.
    } else if (facts.replica().cluster().isEmpty()) {
      return 0; // a replica without state belongs to no history yet
    }
    long own = facts.replica().cluster().getAsLong();
    long led = entry.led().map(ClusterConfiguration::clusterId).orElse(own);
    // A replica without an id may only be behind that leader, unless it has another one.
    boolean hasOtherLeader =
        facts.replica().leader().filter(it -> ReplicaIds.hostOf(it) != host).isPresent();
    int rival =
        led != own && ((own != 0 && led != 0) || hasOtherLeader)
            ? host
            : entry.rival().filter(it -> it.cluster() == own).map(it -> it.host()).orElse(0);
    boolean counts = facts.isFleet() ? rival <= facts.limits().size() : isListed || rival != host;
    return counts ? rival : 0;
  }

  /** Decides about a replica that will never vote; empty if nothing shows that (F6 and G3). */
  private static Optional<Decision> removal(GroupState state, Situation facts, Answers answers) {
    StoredReplica own = answers.own().replica().orElseThrow();
    boolean isEmpty = facts.replica().isEmpty();
    if (facts.isFleet() && !facts.hasLeader() && answers.isRemoved()) {
      return Optional.of(
          isEmpty && !own.firstMembers().isEmpty()
              ? startOver(Optional.empty(), "the group has formed without this directory")
              : retire(facts, own, answers.others().values(), Optional.empty()));
    }
    NodeId id = own.identity().node();
    Optional<NodeId> added = facts.isFleet() ? Optional.empty() : answers.addedId();
    if (added.isPresent() && !answers.led().orElseThrow().members().containsKey(id)) {
      if (isEmpty) {
        return Optional.of(startOver(added, "the leader has added this host as " + added.get()));
      } else if (id.value() <= answers.led().orElseThrow().lastId()) {
        return Optional.of(retire(facts, own, answers.all(), added));
      }
    }
    boolean isGoing =
        state instanceof Kept || (state instanceof Retiring it && (it.isRemoved() || isEmpty));
    // A replica that has found a leader of its own was judged by the leader of another history.
    boolean stays = isGoing && !(facts.isFleet() && facts.hasLeader());
    return Optional.of(new Decision(state)).filter(it -> stays);
  }

  private static Decision startOver(Optional<NodeId> next, String why) {
    return new Decision(new Vacating(why), new Action.StartOver(next, why));
  }

  /** The state machine has the state of the old replica, so only a restart can retire that. */
  private static Decision retire(
      Situation facts, StoredReplica own, Collection<Entry> entries, Optional<NodeId> next) {
    OptionalLong cluster = facts.replica().cluster();
    Optional<String> obstacle =
        facts.notes().damage().or(() -> Answers.obstacleToRetiring(own, cluster, entries));
    return obstacle.isPresent()
        ? new Decision(new Kept(obstacle.get()), new Action.Keep())
        : new Decision(
            new Retiring(true, "it is no member"), new Action.Retire(cluster.isPresent(), next));
  }

  /** Follows a replica on its way to being a member. */
  private static Decision progress(GroupState state, Situation facts, Answers answers, long now) {
    Situation.Replica replica = facts.replica();
    if (facts.notes().isElsewhere()) {
      NodeId id = answers.own().replica().orElseThrow().identity().node();
      ConfiguredMember self = replica.members().members().get(id);
      return self != null && self.kind() != Kind.JOINING && facts.hasLeader()
          ? new Decision(new Joining(), new Action.EndJoining(!self.isWitness()))
          : new Decision(new Joining());
    } else if (replica.isEmpty() && !facts.hasLeader()) {
      return founding(state, facts, answers, now);
    }
    boolean isUnconfirmed = facts.isFleet() && facts.hasLeader() && !replica.isAdmitted();
    return new Decision(isUnconfirmed ? new Joining() : new Member());
  }

  private static Decision founding(GroupState state, Situation facts, Answers answers, long now) {
    Founding last =
        state instanceof Founding it
            ? it
            : new Founding(false, OptionalLong.empty(), Optional.empty());
    Optional<String> obstacle = last.isHeld() ? answers.obstacleToVoting() : Optional.empty();
    boolean isHeld = obstacle.isPresent();
    boolean awaitsPermit = facts.replica().awaitsPermit();
    boolean isStuck = facts.limits().isAsked() && answers.mustStartOver(isHeld || awaitsPermit);
    OptionalLong since =
        isStuck ? OptionalLong.of(last.stuckSince().orElse(now)) : OptionalLong.empty();
    if (isStuck && now - since.getAsLong() >= STUCK_NANOS) {
      return startOver(
          Optional.empty(), "its first hosts have changed, or one has lost its directory");
    }
    Optional<String> objection =
        facts
            .replica()
            .objector()
            .map(
                it ->
                    ("host %d calls, and knows an earlier directory of this host. Mount the earlier"
                            + " volumes, or stop that host if its data is not needed")
                        .formatted(ReplicaIds.hostOf(it)));
    // Otherwise a late permit could begin an election just as the other voters discard their logs.
    boolean holdsAgain = isStuck && awaitsPermit;
    return new Decision(
        new Founding(isHeld || holdsAgain, since, objection.or(() -> obstacle)),
        holdsAgain && !last.isHeld() ? new Action.HoldVote() : Action.NONE);
  }
}
