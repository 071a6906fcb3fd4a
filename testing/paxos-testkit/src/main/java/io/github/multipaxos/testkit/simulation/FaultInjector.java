package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Injects the faults that occur from time to time, each kind as often as its degree says. (Jepsen
 * calls this a nemesis.)
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class FaultInjector<C, R> {

  private static final long MILLIS = 1_000_000;
  private static final long SECONDS = 1_000_000_000;
  private static final long YEAR_MILLIS = 365L * 24 * 3600 * 1000;

  private final World<C, R> world;
  private final RandomSource random;
  private final MembershipChanger<C, R> members;
  private final HintFaults hints;
  private NodeId starved = NodeId.NOBODY;
  private boolean isOver;

  FaultInjector(World<C, R> world, RandomSource random, MembershipChanger<C, R> members) {
    this.world = world;
    this.random = random;
    this.members = members;
    this.hints = new HintFaults(world, random.fork());
  }

  void start() {
    every(SECONDS, Fault.CRASH, this::crash);
    every(20 * SECONDS, Fault.POWER_CUT, this::cutPower);
    every(SECONDS, Fault.PARTITION, this::partition);
    every(SECONDS, Fault.CLOG, this::clog);
    every(2 * SECONDS, Fault.PAUSE, this::pause);
    every(5 * SECONDS, Fault.PAUSE, () -> holdUp(pick(), random.below(12)));
    every(3 * SECONDS, Fault.COMPETING_CANDIDATE, this::slanderLeader);
    every(5 * SECONDS, Fault.SLOW_NODE, this::slow);
    every(5 * SECONDS, Fault.DISK_STALL, this::stall);
    every(10 * SECONDS, Fault.DISK_FAILURE, () -> pick().failDisk());
    every(3 * SECONDS, Fault.SNAPSHOT_ROT, () -> random.pick(world.nodes()).rotSnapshot());
    every(2 * SECONDS, Fault.LOG_ROT, () -> random.pick(world.nodes()).rotLog());
    every(5 * SECONDS, Fault.WALL_JUMP, this::jump);
    every(SECONDS, Fault.LEADERSHIP_TRANSFER, this::transferLeadership);
    every(10 * SECONDS, Fault.LOST_DIRECTORY, this::loseDirectory);
    every(2 * SECONDS, Fault.OLD_BACKUP, () -> backUp(pick()));
    every(20 * SECONDS, Fault.ROLLING_RESTART, this::restartAll);
    every(3 * SECONDS, Fault.READ_SHORTAGE, this::failReads);
    every(20 * MILLIS, Fault.REPLAY, () -> world.network().replay());
    every(2 * SECONDS, Fault.MEMBERSHIP_CHANGE, members::change);
    every(3 * SECONDS, Fault.UPGRADE, this::replaceRelease);
    if (world.faults().has(Fault.LOSS)) {
      world.linkFaults().loseIf(this::isWithheld);
      every(2 * SECONDS, Fault.CRASH, this::starve);
    }
    if (world.faults().has(Fault.COMPETING_CANDIDATE)) {
      ElectionFaults elections = new ElectionFaults(world, random.fork(), () -> isOver);
      world.linkFaults().loseIf(elections::isLost);
      every(2 * SECONDS, Fault.COMPETING_CANDIDATE, () -> depose(elections));
    }
    if ((world.faults().has(Fault.MEMBERSHIP_CHANGE) || world.faults().has(Fault.UPGRADE))
        && world.faults().has(Fault.INTERRUPTED_CHANGE)) {
      world.linkFaults().loseIf(new StopSignFaults(world, random.fork(), () -> isOver)::isLost);
    }
  }

  /** Stops injecting faults. The caller ends the faults that are still active. */
  void stop() {
    isOver = true;
    replaceOutdatedReleases(0);
  }

  private void every(long meanNanos, Fault fault, Runnable injection) {
    if (world.faults().has(fault)) {
      long mean = (long) (meanNanos / world.faults().degree(fault));
      again(mean, fault, injection);
    }
  }

  private void again(long mean, Fault fault, Runnable injection) {
    after(
        random.tailed(mean / 10, mean),
        () -> {
          world.coverage().mark("fault " + fault);
          if (world.releases().isRaising(world.epochs().latest().versions())) {
            world.coverage().mark(fault + " while old data is raised");
          }
          injection.run();
          again(mean, fault, injection);
        });
  }

  private void after(long nanos, Runnable task) {
    world
        .timeline()
        .after(
            nanos,
            () -> {
              if (!isOver) {
                task.run();
              }
            });
  }

  /** Draws a node. Leaders are preferred, because their faults have more consequences. */
  private SimulatedNode<C, R> pick() {
    if (random.chance(0.5)) {
      for (SimulatedNode<C, R> node : world.nodes()) {
        if (node.isLeading()) {
          return node;
        }
      }
    }
    return random.pick(world.nodes());
  }

  private void crash() {
    SimulatedNode<C, R> node = pick();
    boolean isPowerLost = random.chance(0.5);
    node.crash(isPowerLost);
    if (!isPowerLost) {
      hints.onKilled(node.id());
    }
    node.startAfter(random.tailed(20 * MILLIS, random.chance(0.2) ? 10 * SECONDS : 500 * MILLIS));
  }

  /**
   * Withholds all decrees from a node, so that it needs a snapshot, and crashes it when it has
   * installed one. No vote in its log then repeats its promise (rules L7 and L8).
   */
  private void starve() {
    SimulatedNode<C, R> node = random.pick(world.nodes());
    if (starved.equals(NodeId.NOBODY) && !node.isLeading()) {
      starved = node.id();
      node.afterInstalling(
          () -> {
            if (starved.equals(node.id())) {
              after(random.tailed(0, 5 * MILLIS), () -> crashStarved(node));
            }
          });
      after(random.between(SECONDS, 12 * SECONDS), () -> starved = NodeId.NOBODY);
    }
  }

  private boolean isWithheld(NodeId to, Message message) {
    return !isOver
        && to.equals(starved)
        && (message instanceof Message.Accept
            || (message instanceof Decrees answer && !answer.decrees().isEmpty()));
  }

  private void crashStarved(SimulatedNode<C, R> node) {
    world.coverage().mark("crash after a snapshot was installed");
    node.crash(random.chance(0.5));
    node.startAfter(random.tailed(20 * MILLIS, 100 * MILLIS));
  }

  private void cutPower() {
    for (SimulatedNode<C, R> node : world.nodes()) {
      node.crash(true);
      node.startAfter(random.tailed(20 * MILLIS, 500 * MILLIS));
    }
  }

  /** Stops all nodes that the newest release cannot work with, and starts them with it. */
  private void replaceOutdatedReleases(long meanNanos) {
    for (SimulatedNode<C, R> node : world.nodes()) {
      if (world.releases().isOutdated(node.id())) {
        world.releases().upgrade(node.id());
        if (node.isUp()) {
          node.crash(random.chance(0.5));
          node.startAfter(meanNanos == 0 ? 0 : random.tailed(20 * MILLIS, meanNanos));
        }
      }
    }
  }

  private void replaceRelease() {
    SimulatedNode<C, R> node = pick();
    if (world.releases().isOutdated(node.id()) && random.chance(0.5)) {
      replaceOutdatedReleases(500 * MILLIS);
      return;
    }
    node.crash(false);
    world.releases().replace(node.id());
    node.startAfter(random.tailed(20 * MILLIS, 500 * MILLIS));
  }

  private void restartAll() {
    long awayNanos = random.chance(0.2) ? 30 * SECONDS : SECONDS;
    restart(0, awayNanos);
  }

  private void restart(int number, long awayNanos) {
    if (number < world.nodes().size()) {
      SimulatedNode<C, R> node = world.nodes().get(number);
      node.process().ifPresent(SimulatedProcess::beginClose);
      long stopNanos = random.between(MILLIS, SECONDS / 2);
      long startNanos = stopNanos + random.between(20 * MILLIS, awayNanos);
      after(stopNanos, node::endClose);
      node.startAfter(startNanos);
      after(startNanos + random.between(0, 2 * SECONDS), () -> restart(number + 1, awayNanos));
    }
  }

  private void failReads() {
    pick().failReads(world.timeline().nanos() + random.between(MILLIS, 3 * SECONDS));
  }

  private void pause() {
    long most = random.chance(0.05) ? 60 * SECONDS : 3 * SECONDS;
    pick().pause(world.timeline().nanos() + random.between(MILLIS, most));
  }

  /** Makes several steps in a row late, each by less than an election timeout (rule E11). */
  private void holdUp(SimulatedNode<C, R> node, int more) {
    long nanos = random.below(world.config().electionTimeout().toNanos());
    world.coverage().mark("loop held up");
    node.pause(world.timeline().nanos() + nanos);
    if (more > 0) {
      after(nanos + MILLIS, () -> holdUp(node, more - 1));
    }
  }

  private void slanderLeader() {
    world.nodes().stream()
        .filter(SimulatedNode::isLeading)
        .findFirst()
        .ifPresent(leader -> hints.slander(leader.id()));
  }

  private void slow() {
    long factor = random.between(10, random.chance(0.3) ? 1000 : 100);
    pick().slow(factor, world.timeline().nanos() + random.between(SECONDS / 10, 10 * SECONDS));
  }

  private void stall() {
    long most = random.chance(0.05) ? 60 * SECONDS : 3 * SECONDS;
    pick().storage().stall(world.timeline().nanos() + random.between(MILLIS, most));
  }

  /**
   * Sets a wall clock. In every other run, only the clocks of a minority are ever set, which must
   * not affect the replicated clock.
   */
  private void jump() {
    long most = random.chance(0.2) ? 3 * YEAR_MILLIS : 10_000;
    long millis = random.between(-most, most);
    SimulatedNode<C, R> node = pick();
    if (world.plan().line().seed() % 2 == 0 || node.id().value() <= (world.size() - 1) / 2) {
      node.clock().jump(millis);
      world.times().onSet(node.id());
    }
  }

  private void transferLeadership() {
    for (SimulatedNode<C, R> node : world.nodes()) {
      if (node.isLeading()) {
        NodeId target = random.chance(0.3) ? NodeId.NOBODY : random.pick(world.nodes()).id();
        if (!target.equals(node.id())) {
          node.process().ifPresent(process -> process.transferLeadership(target));
        }
      }
    }
  }

  /**
   * Copies the disk of a node, and tries to restore the copy in each of the next ten seconds. Peers
   * detect the copy in another way (N8) while the process that was copied still runs.
   */
  private void backUp(SimulatedNode<C, R> node) {
    node.diskReplacement().backUp();
    for (int seconds = 1; seconds <= 10; seconds++) {
      after(seconds * SECONDS, () -> replaceDisk(node, DiskReplacement::restoreBackup));
    }
  }

  /** In every other run in which the members change, a directory is only missing for a while. */
  private void loseDirectory() {
    SimulatedNode<C, R> node = pick();
    if (!world.faults().has(Fault.MEMBERSHIP_CHANGE) || world.plan().line().seed() % 2 != 0) {
      replaceDisk(node, DiskReplacement::loseDisk);
    } else if (node.diskReplacement().unmount()) {
      members.change(); // a member that joins now has never met the real directory
    }
  }

  /** Replaces the disk of a node, if the cluster can continue without that node. */
  private void replaceDisk(SimulatedNode<C, R> node, Consumer<DiskReplacement<C, R>> replacing) {
    boolean doMembersChange = world.faults().has(Fault.MEMBERSHIP_CHANGE);
    if (!doMembersChange || members.mayBreakDown(node)) {
      replacing.accept(node.diskReplacement());
      if (doMembersChange && world.votingRights().hasForgotten(node.id())) {
        members.onBroken(node);
      }
    }
  }

  private void depose(ElectionFaults elections) {
    boolean isForLease = !world.config().leaseDuration().isZero() && random.chance(0.75);
    world.nodes().stream()
        .filter(SimulatedNode::isLeading)
        .findFirst()
        .ifPresent(isForLease ? this::startCompetingCandidate : elections::depose);
  }

  /**
   * Makes a node campaign when the other nodes lose the leader. Only the guards and the clocks of
   * the other nodes then protect the lease.
   */
  private void startCompetingCandidate(SimulatedNode<C, R> leader) {
    List<SimulatedNode<C, R>> others = new ArrayList<>(world.nodes());
    others.remove(leader);
    if (others.isEmpty()) {
      return;
    }
    SimulatedNode<C, R> candidate = others.remove(random.below(others.size()));
    long election = world.config().electionTimeout().toNanos();
    long atNanos = election + random.below(2 * election);
    cutOff(bothWays(leader.id(), candidate.id()), atNanos + 2 * election);
    boolean isLate = random.chance(0.4);
    boolean isRestart = !isLate && random.chance(0.6);
    after(
        atNanos - election / 4,
        () -> others.forEach(it -> delayAnswers(isLate, it, leader, election)));
    after(
        atNanos,
        () -> {
          for (SimulatedNode<C, R> other : others) {
            Link outward = new Link(leader.id(), other.id());
            List<Link> links = isLate ? List.of(outward) : bothWays(leader.id(), other.id());
            cutOff(links, 2 * election);
            if (isRestart) {
              other.crash(random.chance(0.5));
              other.startAfter(random.tailed(20 * MILLIS, 20 * MILLIS));
            }
          }
        });
  }

  private void delayAnswers(
      boolean isLate, SimulatedNode<C, R> from, SimulatedNode<C, R> to, long electionNanos) {
    if (isLate) {
      world.linkFaults().clog(from.id(), to.id(), world.timeline().nanos() + electionNanos * 3 / 4);
    }
  }

  private static List<Link> bothWays(NodeId one, NodeId other) {
    return List.of(new Link(one, other), new Link(other, one));
  }

  private void cutOff(List<Link> links, long nanos) {
    links.forEach(link -> world.linkFaults().cut(link.from, link.to));
    world
        .timeline()
        .after(nanos, () -> links.forEach(link -> world.linkFaults().heal(link.from, link.to)));
  }

  private void clog() {
    NodeId from = pick().id();
    NodeId to = pick().id();
    world.linkFaults().clog(from, to, world.timeline().nanos() + random.below(5 * SECONDS));
  }

  private record Link(NodeId from, NodeId to) {}

  private void partition() {
    List<Link> links = drawCut();
    links.forEach(link -> world.linkFaults().cut(link.from, link.to));
    world
        .timeline()
        .after(
            random.tailed(100 * MILLIS, random.chance(0.3) ? 10 * SECONDS : 2 * SECONDS),
            () -> links.forEach(link -> world.linkFaults().heal(link.from, link.to)));
  }

  private List<Link> drawCut() {
    List<NodeId> ids = shuffled();
    int split = ids.size() < 2 ? 0 : (int) random.between(1, ids.size() - 1);
    return switch (random.below(7)) {
      case 0 -> between(List.of(pick().id()), ids, 0.0);
      case 1 -> between(ids.subList(0, split), ids.subList(split, ids.size()), 0.0);
      case 2 -> between(ids.subList(0, split), ids.subList(split, ids.size()), 1.0);
      case 3 -> bridge(ids);
      case 4 -> between(List.of(pick().id()), ids.subList(0, split), 0.7);
      case 5 -> between(List.of(ids.get(0)), List.of(ids.get(ids.size() - 1)), 0.5);
      default -> ring(ids);
    };
  }

  private List<NodeId> shuffled() {
    List<NodeId> left = new ArrayList<>(world.nodes().stream().map(SimulatedNode::id).toList());
    List<NodeId> ids = new ArrayList<>();
    while (!left.isEmpty()) {
      ids.add(left.remove(random.below(left.size())));
    }
    return ids;
  }

  /**
   * Returns the links between two groups, in one direction only with probability {@code oneWay}.
   */
  private List<Link> between(List<NodeId> some, List<NodeId> others, double oneWay) {
    List<Link> links = new ArrayList<>();
    boolean isOneWay = random.chance(oneWay);
    boolean isReverse = random.chance(0.5);
    for (NodeId one : some) {
      for (NodeId other : others) {
        if (!one.equals(other)) {
          if (!isOneWay || isReverse) {
            links.add(new Link(one, other));
          }
          if (!isOneWay || !isReverse) {
            links.add(new Link(other, one));
          }
        }
      }
    }
    return links;
  }

  /** Returns the links between two halves that only one node connects. */
  private List<Link> bridge(List<NodeId> ids) {
    int half = ids.size() / 2;
    return between(
        ids.subList(0, half), ids.subList(Math.min(half + 1, ids.size()), ids.size()), 0);
  }

  /** Returns all links except those between neighbours in a ring. */
  private List<Link> ring(List<NodeId> ids) {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      for (int j = 0; j < ids.size(); j++) {
        int distance = Math.abs(i - j);
        if (distance > 1 && distance < ids.size() - 1) {
          links.add(new Link(ids.get(i), ids.get(j)));
        }
      }
    }
    return links;
  }
}
