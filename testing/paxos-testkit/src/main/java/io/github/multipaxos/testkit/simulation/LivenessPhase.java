package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks liveness. A <i>core</i> of members, which contains a quorum, has no more faults; the other
 * nodes stay in a bad state permanently. The core must elect a leader, answer and agree, each
 * within a time limit (I17).
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class LivenessPhase<C, R> {

  private static final int LEADER_TIMEOUTS = 10;
  private static final int ANSWER_TIMEOUTS = 20;
  private static final int QUIET_TIMEOUTS = 10;

  /** How many snapshots a node may have to fetch, because the first one turns out to be damaged. */
  private static final int MOST_TRANSFERS = 3;

  /** How many ballots leaders may use while nothing changes. */
  private static final int MOST_ROUNDS = 10;

  /** The number of the client that makes the proposals of this phase. */
  private static final int CHECKER = Integer.MAX_VALUE;

  private static final long RETRY_NANOS = 10_000_000;

  /** Longer than any message that was sent during the faults can be delayed. */
  private static final long DELAYED_NANOS = 10_000_000_000L;

  /**
   * Includes the time in which new members fetch a snapshot, as {@link #AGREEMENT_TIMEOUT} does.
   */
  private static final long CHANGE_NANOS = 120_000_000_000L;

  private static final Duration AGREEMENT_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(5);

  private final World<C, R> world;
  private final Clients<C, R> clients;
  private final MembershipChanger<C, R> members;
  private final RandomSource random;
  private final List<SimulatedNode<C, R>> core = new ArrayList<>();
  private final List<SimulatedNode<C, R>> others = new ArrayList<>();
  private final List<SimulatedNode<C, R>> forgetful = new ArrayList<>();
  private boolean hasBrokenLinks;
  private boolean isWriting;

  LivenessPhase(
      World<C, R> world,
      Clients<C, R> clients,
      MembershipChanger<C, R> members,
      RandomSource random) {
    this.world = world;
    this.clients = clients;
    this.members = members;
    this.random = random;
  }

  void run(Runner runner) {
    run(runner, healthy -> {});
  }

  /** Runs the phase, and lets other clients finish their work on the replicas of the core. */
  void run(Runner runner, Consumer<List<SimulatedNode<C, R>>> finishWork) {
    if (world.faults().has(Fault.MEMBERSHIP_CHANGE)) {
      finishChanges(runner);
      if (random.chance(0.5)) { // so that the core has to elect a leader
        world.nodes().forEach(node -> node.crash(true));
      } else if (random.chance(0.5) && !members.changeWithoutOneVoter(runner)) {
        finishChanges(runner);
      }
    }
    chooseCore();
    isWriting = true;
    keepWriting();
    long electionNanos = world.config().electionTimeout().toNanos();
    long catchUpNanos = MOST_TRANSFERS * world.transferNanos();
    runner.until(
        world.config().operationTimeout().toNanos()
            + LEADER_TIMEOUTS * electionNanos
            + catchUpNanos,
        this::hasLeader,
        () -> "no leader in " + describe());
    answer(runner, ANSWER_TIMEOUTS * electionNanos + catchUpNanos);
    isWriting = false;
    finishWork.accept(replicas());
    world.wakeUps().finish(runner, ANSWER_TIMEOUTS * electionNanos + catchUpNanos);
    runner.until(
        AGREEMENT_TIMEOUT.toNanos() + catchUpNanos,
        this::agrees,
        () -> "no agreement in " + describe());
    // A short run has too few commands for the periodic comparison.
    replicas().forEach(node -> node.process().orElseThrow().stateMachine().compareLastState());
    world.feeds().finish(runner, replicas().stream().map(SimulatedNode::id).toList());
    Ballot ballot = leadingBallot();
    long sinceMillis = world.times().latestMillis();
    long sinceNanos = world.timeline().nanos();
    runner.run(DELAYED_NANOS);
    requireStableLeader(runner, QUIET_TIMEOUTS * electionNanos);
    // The clock advances with batches. A node that needs a snapshot answers long after the last.
    long elapsedNanos = world.timeline().nanos() - sinceNanos;
    answer(runner, ANSWER_TIMEOUTS * electionNanos);
    requireStableBallot(ballot);
    if (!ballot.equals(Ballot.NONE) && ballot.equals(leadingBallot())) {
      world.times().requireMoved(sinceMillis, elapsedNanos);
    }
    forgetful.forEach(this::requireRejected);
  }

  /**
   * Ends all faults until the members do not change any more, because a change may need all members
   * of two epochs. Every change must be completed or rejected.
   */
  private void finishChanges(Runner runner) {
    world.linkFaults().disableFaults(world.nodes().stream().map(SimulatedNode::id).toList());
    world.nodes().forEach(SimulatedNode::disableFaults);
    long epoch;
    do { // a request that was delayed may begin another change
      epoch = world.epochs().latest().epoch();
      runner.run(DELAYED_NANOS);
      runner.until(CHANGE_NANOS, members::areFinal, this::describeChange);
    } while (epoch != world.epochs().latest().epoch());
  }

  /**
   * Checks that leadership does not go back and forth. It may move if links are broken or the disk
   * of a leader is slow. An upgrade of the cluster (rule M11) begins another epoch at any time.
   */
  private void requireStableBallot(Ballot before) {
    Ballot now = leadingBallot();
    long rounds = now.counter() - before.counter();
    require(
        before.equals(Ballot.NONE) || now.epoch() > before.epoch() || rounds <= MOST_ROUNDS,
        "I17",
        "leadership has moved for %s rounds although nothing changed; %s",
        rounds,
        describe());
  }

  /**
   * Checks invariant I14: a node that has forgotten its promises has stopped, because its peers are
   * up and remember them.
   */
  private void requireRejected(SimulatedNode<C, R> node) {
    require(
        node.isRejected(),
        "I14",
        "node %s has forgotten its promises and still runs; %s",
        node.id(),
        describe());
  }

  /**
   * Checks that a healthy leader of a healthy core keeps leadership. If links are broken, another
   * member may have better links a moment later, and leads then (rule E7). A member with a higher
   * priority may lead later too (rule E8), and so may a much quicker one (rule E13).
   */
  private void requireStableLeader(Runner runner, long nanos) {
    Optional<SimulatedNode<C, R>> leader = leader();
    boolean wasSlow = false;
    for (int i = 0; i < 2 * QUIET_TIMEOUTS; i++) {
      wasSlow |= leader.filter(LivenessPhase::isOutdone).isPresent();
      runner.run(nanos / (2 * QUIET_TIMEOUTS));
    }
    require(
        hasBrokenLinks
            || wasSlow
            || leader.filter(core::contains).isEmpty()
            || leader.equals(leader())
            || priority(leader()) > priority(leader),
        "I17",
        "node %s led a healthy core and has lost leadership; %s",
        leader.map(SimulatedNode::id),
        describe());
  }

  /** Repeats the comparison of rule E13 on the node's measurements, and does not ask the rule. */
  private static boolean isOutdone(SimulatedNode<?, ?> node) {
    Map<NodeId, Duration> delays =
        node.process()
            .<Map<NodeId, Duration>>map(it -> it.node().details().quorumDelays())
            .orElse(Map.of());
    Duration own = delays.getOrDefault(node.id(), Duration.ZERO);
    return delays.values().stream()
        .anyMatch(
            it -> it.multipliedBy(3).compareTo(own) < 0 && it.plusMillis(20).compareTo(own) <= 0);
  }

  private int priority(Optional<SimulatedNode<C, R>> node) {
    Membership membership = world.epochs().latest().membership();
    return node.map(it -> membership.settings(it.id()).priority()).orElse(-1);
  }

  /** Runs the simulation for a time. */
  interface Runner {
    /** Lets {@code nanos} of virtual time pass. */
    void run(long nanos);

    /**
     * Lets time pass until a condition holds. The run fails if that takes longer than {@code
     * nanos}.
     */
    void until(long nanos, BooleanSupplier holds, Supplier<String> otherwise);
  }

  private void chooseCore() {
    List<SimulatedNode<C, R>> left = new ArrayList<>();
    List<SimulatedNode<C, R>> learners = new ArrayList<>();
    Membership membership = world.epochs().latest().membership();
    for (SimulatedNode<C, R> node : world.nodes()) {
      if (membership.learners().contains(node.id())) {
        // A change that was requested earlier may have made a voter a learner after it broke.
        boolean isBroken = node.isRetired() || world.votingRights().hasForgotten(node.id());
        (isBroken ? others : learners).add(node);
      } else if (!membership.voters().contains(node.id())) {
        node.startAfter(0); // a former member, or a future one, which must not disturb the others
      } else if (node.isRetired() && world.faults().has(Fault.MEMBERSHIP_CHANGE)) {
        others.add(node); // its machine is broken
      } else if (world.votingRights().hasForgotten(node.id())) {
        forgetful.add(node);
      } else if (world.faults().has(Fault.LOG_ROT) && !node.mayRot()) {
        core.add(node); // a lost vote counts like a lost node
      } else {
        left.add(node);
      }
    }
    int most = core.size() + left.size();
    long size = random.between(1, most);
    if (!world.votingRights().areAllAdmitted()) {
      size = most; // a new node needs the confirmation of every other node
    }
    while (core.size() < size || !membership.canServe(ids(core))) {
      core.add(left.remove(random.below(left.size())));
    }
    while (!left.isEmpty() && hasLostSlots()) {
      world.coverage().mark("core enlarged for a lost snapshot");
      core.add(left.remove(random.below(left.size())));
    }
    others.addAll(left);
    learners.forEach(learner -> (random.chance(0.5) ? core : others).add(learner));
    List<SimulatedNode<C, R>> healthy = new ArrayList<>(core);
    healthy.addAll(forgetful);
    world.linkFaults().disableFaults(healthy.stream().map(SimulatedNode::id).toList());
    if (world.faults().has(Fault.PARTITION) && world.votingRights().areAllAdmitted()) {
      breakLinks();
    }
    others.forEach(this::breakNode);
    healthy.forEach(SimulatedNode::disableFaults);
  }

  /**
   * Returns whether corrupted snapshots had the only copy of some slots in the core. No node may
   * lead until one that has these slots returns (rule A8). Slots that are still in a log are not
   * lost.
   */
  private boolean hasLostSlots() {
    long slot =
        core.stream()
            .filter(node -> world.faults().has(Fault.SNAPSHOT_ROT) && node.mayRot())
            .mapToLong(node -> node.memory().replacedThrough())
            .max()
            .orElse(0);
    if (slot == 0 || reaches(slot)) {
      return false;
    }
    core.forEach(SimulatedNode::disableFaults); // A node finds the damage when it starts.
    return !reaches(slot);
  }

  private boolean reaches(long slot) {
    return core.stream()
        .flatMap(node -> node.process().stream())
        .anyMatch(process -> process.node().status().chosenSlot() >= slot);
  }

  private static Set<NodeId> ids(List<? extends SimulatedNode<?, ?>> nodes) {
    return nodes.stream().map(SimulatedNode::id).collect(Collectors.toSet());
  }

  /** Returns the nodes of the core that have a state machine. */
  private List<SimulatedNode<C, R>> replicas() {
    return core.stream().filter(node -> !node.isWitness()).toList();
  }

  /**
   * Breaks links of the core permanently, in one direction or both. Each node keeps a link with an
   * earlier one, so all nodes remain connected, at least through relays.
   */
  private void breakLinks() {
    double share = random.chance(0.5) ? 0 : 0.7;
    for (int i = 1; i < core.size(); i++) {
      int kept = random.below(i);
      for (int j = 0; j < i; j++) {
        if (j != kept && random.chance(share)) {
          NodeId one = core.get(i).id();
          NodeId other = core.get(j).id();
          int direction = random.below(3);
          if (direction != 1) {
            world.linkFaults().cut(one, other);
          }
          if (direction != 2) {
            world.linkFaults().cut(other, one);
          }
          hasBrokenLinks = true;
          world.coverage().mark("link broken permanently");
        }
      }
    }
  }

  private void breakNode(SimulatedNode<C, R> node) {
    int how = random.below(4);
    if (how == 0) {
      node.retire();
      return;
    }
    node.startAfter(0);
    if (how == 1) { // slow, without any other fault
      List<NodeId> reachable = new ArrayList<>(core.stream().map(SimulatedNode::id).toList());
      reachable.add(node.id());
      world.linkFaults().disableFaults(reachable);
      node.slow(100, Long.MAX_VALUE);
      return;
    }
    for (SimulatedNode<C, R> other : core) {
      if (how == 2) {
        world.linkFaults().cut(other.id(), node.id());
      } else {
        world.linkFaults().cut(node.id(), other.id());
      }
    }
  }

  private boolean hasLeader() {
    return leader().isPresent();
  }

  /**
   * Returns the node that the whole core follows. It may be a node outside the core that still
   * works.
   */
  private Optional<SimulatedNode<C, R>> leader() {
    return world.nodes().stream()
        .filter(SimulatedNode::isLeading)
        .filter(node -> core.stream().allMatch(other -> isFollowedBy(node, other)))
        .findFirst();
  }

  private Ballot leadingBallot() {
    return leader()
        .flatMap(SimulatedNode::process)
        .map(process -> process.node().status().ballot())
        .orElse(Ballot.NONE);
  }

  private boolean isFollowedBy(SimulatedNode<C, R> node, SimulatedNode<C, R> other) {
    return other
        .process()
        .flatMap(process -> process.node().status().leader())
        .filter(node.id()::equals)
        .isPresent();
  }

  /** Keeps the commit index growing: a node must catch up under load too, beside dead peers. */
  private void keepWriting() {
    if (isWriting) {
      replicas().stream()
          .filter(SimulatedNode::isLeading)
          .flatMap(node -> node.process().stream())
          .forEach(
              process -> {
                C command = world.plan().application().command().apply(random);
                clients.propose(CHECKER, process, command, PROPOSAL_TIMEOUT, isOk -> {});
              });
      world.timeline().after(world.config().heartbeat().toNanos(), this::keepWriting);
    }
  }

  private void answer(Runner runner, long nanos) {
    int[] answered = new int[1];
    List<SimulatedNode<C, R>> replicas = replicas();
    replicas.forEach(node -> propose(node, () -> answered[0]++));
    runner.until(
        nanos,
        () -> answered[0] == replicas.size(),
        () -> answered[0] + " of " + replicas.size() + " nodes answer; " + describe());
  }

  /** Proposes on a node until it answers. A proposal can fail because leadership is changing. */
  private void propose(SimulatedNode<C, R> node, Runnable whenAnswered) {
    Runnable again = () -> world.timeline().after(RETRY_NANOS, () -> propose(node, whenAnswered));
    if (node.process().isEmpty()) {
      again.run(); // it is being restarted
      return;
    }
    C command = world.plan().application().command().apply(random);
    clients.propose(
        CHECKER,
        node.process().get(),
        command,
        PROPOSAL_TIMEOUT,
        isOk -> {
          if (isOk) {
            whenAnswered.run();
          } else {
            again.run();
          }
        });
  }

  private boolean agrees() {
    int places = world.reference().places();
    return core.stream()
        .allMatch(
            node ->
                node.process()
                    .filter(it -> node.isWitness() || it.stateMachine().places() == places)
                    .filter(process -> process.node().isUpToDate())
                    .isPresent());
  }

  private String describeChange() {
    return "the members still change, to "
        + world.epochs().latest()
        + "; requests are pending on "
        + members.pending()
        + "; "
        + String.join("; ", world.nodes().stream().map(LivenessPhase::describe).toList());
  }

  private String describe() {
    List<String> words = new ArrayList<>();
    core.forEach(node -> words.add("core " + describe(node)));
    others.forEach(node -> words.add("other " + describe(node)));
    return String.join("; ", words);
  }

  private static String describe(SimulatedNode<?, ?> node) {
    return node.id()
        + " "
        + node.process()
            .map(process -> process.role() + " " + process.node().status())
            .orElse("is down");
  }
}
