package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.model.WantedMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of the cluster, as its operators do: asks any node, whatever it knows at the
 * moment, and takes away the machines of former members.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class MembershipChanger<C, R> {

  /** The share of the former members whose machines disappear before the next change. */
  private static final double DISCARDED = 0.3;

  /** The probability that a machine breaks down permanently before a change, if one may. */
  private static final double BREAKDOWN = 0.1;

  /** Enough time for a membership change without faults. */
  private static final long CHANGE_NANOS = 10_000_000_000L;

  private final World<C, R> world;
  private final RandomSource random;
  private final boolean mayRot;
  private final int leastVoters;
  private final List<ChangeRequest<C, R>> requests = new ArrayList<>();
  private @Nullable SimulatedNode<C, R> broken;

  /** A request that was made on a process of a node. */
  private record ChangeRequest<C, R>(
      NodeId node, SimulatedProcess<C, R> process, CompletableFuture<ClusterConfiguration> future) {
    boolean isPending() {
      return !future.isDone() && !process.isOver();
    }
  }

  MembershipChanger(World<C, R> world, RandomSource random) {
    this.world = world;
    this.random = random;
    this.mayRot =
        world.size() >= 3
            && (world.faults().has(Fault.LOG_ROT) || world.faults().has(Fault.SNAPSHOT_ROT));
    this.leastVoters = mayRot || (world.size() >= 3 && random.chance(0.5)) ? 3 : 1;
  }

  /** Asks a random node for other members than those that it knows. */
  void change() {
    discardFormerMembers(DISCARDED);
    if (random.chance(BREAKDOWN)) {
      breakDown(random.pick(world.nodes()));
    }
    SimulatedNode<C, R> node = random.pick(world.nodes());
    node.process().ifPresent(process -> change(node.id(), process));
  }

  /**
   * Stops a voter, changes the members without it, and removes the machines of all former members.
   * The voter must later find the new members. Returns false if the change has not ended.
   */
  boolean changeWithoutOneVoter(LivenessPhase.Runner runner) {
    ClusterConfiguration before = world.epochs().latest();
    List<SimulatedNode<C, R>> voters =
        world.nodes().stream().filter(it -> before.isVoter(it.id())).toList();
    random.pick(voters).crash(true);
    SimulatedNode<C, R> caller = random.pick(voters);
    caller.process().ifPresent(process -> change(caller.id(), process));
    runner.run(CHANGE_NANOS);
    if (!areFinal() || world.epochs().latest().equals(before)) {
      return false;
    }
    world.coverage().mark("voter missed a membership change");
    discardFormerMembers(1);
    return true;
  }

  /** Returns whether no change is pending, and a quorum of the members holds the log. */
  boolean areFinal() {
    return pending().isEmpty()
        && !world.epochs().latest().isChanging()
        && world.global().chosenThrough() >= world.epochs().firstSlot();
  }

  /** Returns the nodes that still have to answer a request. */
  List<NodeId> pending() {
    requests.removeIf(request -> !request.isPending());
    return requests.stream().map(ChangeRequest::node).toList();
  }

  /**
   * Removes machines of former members. That is allowed as soon as a quorum of the present members
   * holds everything that was chosen before.
   */
  private void discardFormerMembers(double share) {
    ClusterConfiguration members = world.epochs().latest();
    if (world.global().chosenThrough() < world.epochs().firstSlot()) {
      return;
    }
    for (SimulatedNode<C, R> node : List.copyOf(world.nodes())) {
      boolean isFormer =
          node.id().value() <= members.lastId() && !members.members().containsKey(node.id());
      if (isFormer && random.chance(share)) {
        world.trace().add(node.id(), "machine removed");
        world.coverage().mark("machine removed");
        world.machines().remove(node);
        broken = node.equals(broken) ? null : broken;
      }
    }
  }

  /** Destroys the machine of a voter, which can only be replaced. */
  private void breakDown(SimulatedNode<C, R> node) {
    if (mayBreakDown(node)) {
      world.trace().add(node.id(), "machine broken");
      world.coverage().mark("machine broken");
      node.retire();
      onBroken(node);
    }
  }

  /**
   * Returns whether the cluster can continue without this voter until it is replaced: at least
   * three nodes vote, and no other one loses anything.
   */
  boolean mayBreakDown(SimulatedNode<C, R> node) {
    Set<NodeId> voters = world.epochs().latest().membership().voters();
    // A first member that is lost before it has confirmed the others keeps them waiting (rule N4).
    boolean hasConfirmed =
        world.plan().line().tier() != Tier.FULL || world.votingRights().areAllAdmitted();
    return broken == null
        && hasConfirmed
        && voters.size() >= 3 // two remain if a broken one was removed without a replacement
        && leastVoters >= 3
        && !mayRot
        && world.epochs().latest().all(Kind.VOTER).contains(node.id());
  }

  /** Records that a voter is lost, with its machine or only with its disk. */
  void onBroken(SimulatedNode<C, R> node) {
    broken = node;
  }

  private void change(NodeId node, SimulatedProcess<C, R> process) {
    int lastId = process.node().status().members().lastId();
    long boot = process.node().status().identity().boot();
    CommandId id = new CommandId(node, boot, process.membershipRequests() + 1);
    try {
      CompletableFuture<ClusterConfiguration> future =
          process.changeMembers(
              current -> withQuorums(requireReplicas(edit(current.members(), lastId)), current));
      requests.add(new ChangeRequest<>(node, process, future));
      if (process.membershipRequests() == id.sequence()) { // otherwise the node is no member
        future.whenComplete((members, error) -> world.guard(() -> onAnswer(id, members, error)));
      }
    } catch (IllegalArgumentException e) {
      world.trace().add(node, "cannot change members: " + e.getMessage());
      world.coverage().mark("membership change impossible");
    }
  }

  /** Checks invariant I8 when a change is reported as complete, and I12 when it is rejected. */
  private void onAnswer(
      CommandId id, @Nullable ClusterConfiguration members, @Nullable Throwable error) {
    NodeId node = id.origin();
    if (members != null) {
      EpochHistory epochs = world.epochs();
      boolean isHeld =
          epochs.latest().epoch() > members.epoch()
              || (epochs.latest().equals(members)
                  && world.global().chosenThrough() >= epochs.firstSlot());
      SimulationFailure.require(
          isHeld && members.lastRequest().equals(id),
          "I8",
          "node %s reports that the members have changed to %s, but these do not hold the log",
          node,
          members);
      world.coverage().mark("membership change complete");
    } else if (error instanceof RejectedException) {
      world.epochs().onRejected(id);
      world.trace().add(node, "members unchanged: " + error.getMessage());
      world.coverage().mark("membership change rejected");
    } else if (error instanceof OutcomeUnknownException) {
      world.trace().add(node, "outcome of the membership change unknown: " + error.getMessage());
      world.coverage().mark("membership change unknown");
    } else {
      throw new SimulationFailure("I8", "a membership change on " + node + " fails", error);
    }
  }

  /**
   * Draws the wanted members.
   *
   * @param current the members that the node knows
   * @param lastId the highest id that a member has ever had, as far as the node knows
   */
  private SortedMap<NodeId, ConfiguredMember> edit(
      SortedMap<NodeId, ConfiguredMember> current, int lastId) {
    SortedMap<NodeId, ConfiguredMember> wanted = new TreeMap<>();
    boolean isUndone = random.chance(0.3);
    current.forEach(
        (node, member) -> {
          Kind kind = isUndone ? before(member.kind()) : after(member.kind());
          if (kind != null) {
            wanted.put(node, member.as(kind));
          }
        });
    if (isUndone && wanted.size() < current.size()) {
      return wanted;
    }
    int voters = count(wanted, Kind.VOTER);
    int next = lastId + 1;
    switch (random.below(8)) {
      case 0 -> add(wanted, next, Kind.LEARNER);
      case 1 -> remove(wanted, Kind.LEARNER);
      case 2 -> changeKind(wanted, Kind.LEARNER, Kind.VOTER);
      case 3 -> {
        if (voters > leastVoters) {
          changeKind(wanted, Kind.VOTER, Kind.LEARNER);
        }
      }
      case 4 -> replaceAll(wanted, next);
      case 5 -> {
        if (voters > Math.max(leastVoters, world.size() - random.below(3))) {
          remove(wanted, Kind.VOTER);
        } else {
          add(wanted, next, Kind.VOTER);
        }
      }
      default -> {
        if (voters > leastVoters || next <= world.lastId()) {
          remove(wanted, Kind.VOTER);
        }
        add(wanted, next, Kind.VOTER);
      }
    }
    return wanted;
  }

  /**
   * Draws the votes of the members, and the quorums. If a machine may break down or lose data, all
   * have one vote and majorities are quorums, so that the others can continue.
   */
  private WantedMembers withQuorums(
      SortedMap<NodeId, ConfiguredMember> wanted, ClusterConfiguration current) {
    if (random.chance(0.3)) {
      wanted.replaceAll((node, member) -> withPriority(member, random.below(3)));
    }
    boolean isPlain = leastVoters > 1 || random.chance(0.5);
    boolean isAnyJoining =
        wanted.keySet().stream()
            .anyMatch(it -> wanted.get(it).kind() == Kind.VOTER && !current.isVoter(it));
    wanted.replaceAll(
        (node, member) -> {
          int weight = isPlain || member.kind() != Kind.VOTER ? 1 : (int) random.between(1, 3);
          boolean isFixed = isAnyJoining && current.isVoter(node);
          return isFixed ? member : member.with(withVotes(member.settings(), weight));
        });
    if (isPlain) {
      return new WantedMembers(wanted);
    }
    int votes = ClusterConfiguration.majority(wanted).votes();
    int accept = (int) random.between(1, votes);
    int prepare = (int) random.between(votes - accept + 1, votes);
    world.coverage().mark("quorums of weighted votes wanted");
    return new WantedMembers(wanted, new Quorums(votes, prepare, accept));
  }

  private static ConfiguredMember withPriority(ConfiguredMember member, int priority) {
    boolean mayLead = member.kind() == Kind.VOTER && !member.isWitness();
    return mayLead
        ? member.with(new VoterSettings(false, member.settings().weight(), priority))
        : member;
  }

  private static VoterSettings withVotes(VoterSettings settings, int votes) {
    return new VoterSettings(settings.isWitness(), votes, settings.priority());
  }

  /**
   * Returns the members, if enough of them have a state machine to continue after any one machine
   * has failed.
   */
  private SortedMap<NodeId, ConfiguredMember> requireReplicas(
      SortedMap<NodeId, ConfiguredMember> wanted) {
    long replicas =
        wanted.values().stream()
            .filter(member -> member.kind() == Kind.VOTER && !member.isWitness())
            .count();
    if (replicas < Math.min(2, leastVoters)) {
      throw new IllegalArgumentException("too few replicas would remain");
    }
    return wanted;
  }

  /** Returns the kind of a member before the change that is under way; null if it was none. */
  private static @Nullable Kind before(Kind kind) {
    return switch (kind) {
      case VOTER, LEAVING -> Kind.VOTER;
      case LEARNER -> Kind.LEARNER;
      case JOINING -> null;
    };
  }

  /** Returns the kind of a member after the change that is under way; null if it leaves. */
  private static @Nullable Kind after(Kind kind) {
    return switch (kind) {
      case VOTER, JOINING -> Kind.VOTER;
      case LEARNER -> Kind.LEARNER;
      case LEAVING -> null;
    };
  }

  private static int count(SortedMap<NodeId, ConfiguredMember> members, Kind kind) {
    return (int) members.values().stream().filter(member -> member.kind() == kind).count();
  }

  private @Nullable NodeId pick(SortedMap<NodeId, ConfiguredMember> members, Kind kind) {
    List<NodeId> all =
        members.keySet().stream().filter(node -> members.get(node).kind() == kind).toList();
    return all.isEmpty() ? null : random.pick(all);
  }

  /** Removes a member, often one whose machine is broken. */
  private void remove(SortedMap<NodeId, ConfiguredMember> members, Kind kind) {
    boolean isBroken = broken != null && random.chance(0.5);
    NodeId node = isBroken && members.containsKey(broken.id()) ? broken.id() : pick(members, kind);
    if (node != null) {
      members.remove(node);
    }
  }

  private void changeKind(SortedMap<NodeId, ConfiguredMember> members, Kind from, Kind to) {
    NodeId node = pick(members, from);
    boolean isBroken = broken != null && broken.id().equals(node);
    if (node != null && !isBroken) { // it could not catch up if it became a voter again
      put(members, node, to);
    }
  }

  /** Adds the node with that id, on a new machine if there is none yet. */
  private void add(SortedMap<NodeId, ConfiguredMember> members, int id, Kind kind) {
    if (id <= world.lastId()) {
      world.machines().addThrough(id);
      put(members, NodeId.of(id), kind);
    }
  }

  /**
   * Puts a member. A node without a state machine can only be a witness, and another one may be
   * one.
   */
  private void put(SortedMap<NodeId, ConfiguredMember> members, NodeId node, Kind kind) {
    boolean mustBeWitness =
        world.nodes().stream().anyMatch(it -> it.id().equals(node) && it.isWitness());
    boolean isWitness = mustBeWitness || (kind == Kind.VOTER && random.chance(0.1));
    String address = Machines.member(node).address();
    members.put(
        node,
        isWitness
            ? new ConfiguredMember(Kind.VOTER, address, 0, VoterSettings.WITNESS)
            : new ConfiguredMember(kind, address, 0));
    world.coverage().mark(isWitness ? "witness wanted" : "replica wanted");
  }

  private void replaceAll(SortedMap<NodeId, ConfiguredMember> members, int firstId) {
    int voters = count(members, Kind.VOTER);
    if (firstId + voters - 1 <= world.lastId()) {
      members.values().removeIf(member -> member.kind() == Kind.VOTER);
      for (int id = firstId; id < firstId + voters; id++) {
        add(members, id, Kind.VOTER);
      }
    }
  }
}
