package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.testkit.simulation.wire.StreamNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A second cluster, whose name and node ids are those of the cluster under test. Only the data
 * directories differ. From time to time the addresses of the two are mixed up: that of a node which
 * is down leads to its namesake, or a node is started with the addresses of the other cluster. This
 * must harm neither of them (rule N7).
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class OtherCluster<C, R> {

  private static final long MILLIS = 1_000_000;
  private static final long SECONDS = 1_000_000_000;
  private static final Duration THINK_TIME = Duration.ofMillis(500);

  private final World<C, R> own;
  private final World<C, R> other;
  private final RandomSource random;
  private final Clients<C, R> clients;
  private boolean isOver;

  private OtherCluster(World<C, R> own, RandomSource random) {
    this.own = own;
    this.random = random;
    SeedLine line =
        own.plan()
            .line()
            .withSeed(random.nextLong())
            .withNodes(own.size())
            .withClients(1, THINK_TIME);
    Faults faults = Faults.none().with(Fault.WRONG_ADDRESS, 1);
    this.other =
        new World<>(
            new Plan<>(own.plan().application(), line, faults, new RunObserver<>() {}, null),
            own.timeline());
    this.clients = new Clients<>(other, random.fork());
  }

  /**
   * Creates the other cluster of a run, if the run has one. It costs as much as the first, so only
   * some runs do. If members change there is none: new nodes have not met anybody yet, and could
   * not recognise strangers.
   */
  static <C, R> Optional<OtherCluster<C, R>> of(World<C, R> own, RandomSource random) {
    boolean isDrawn =
        own.network() instanceof StreamNetwork
            && own.size() > 1
            && !own.faults().has(Fault.MEMBERSHIP_CHANGE)
            && random.chance(own.faults().degree(Fault.WRONG_ADDRESS));
    return isDrawn ? Optional.of(new OtherCluster<>(own, random)) : Optional.empty();
  }

  void start() {
    other.nodes().forEach(SimulatedNode::start);
    clients.start();
    planMixUp();
  }

  private void planMixUp() {
    after(
        random.tailed(SECONDS, 4 * SECONDS),
        () -> {
          boolean isOwn = random.chance(0.5);
          mixUp(isOwn ? own : other, isOwn ? other : own);
          planMixUp();
        });
  }

  private void after(long nanos, Runnable task) {
    own.timeline()
        .after(
            nanos,
            () -> {
              if (!isOver) {
                task.run();
              }
            });
  }

  /**
   * Gives the address of a node to its namesake in the other cluster, or starts the node with the
   * addresses of the other cluster. Nodes that have not met yet cannot recognise each other, so
   * nothing happens before the first start of both clusters is complete.
   */
  private void mixUp(World<C, R> cluster, World<C, R> strangers) {
    if (!cluster.votingRights().areAllAdmitted() || !strangers.votingRights().areAllAdmitted()) {
      return;
    }
    own.coverage().mark("fault " + Fault.WRONG_ADDRESS);
    SimulatedNode<C, R> node = random.pick(cluster.nodes());
    node.crash(random.chance(0.5));
    boolean isReused = random.chance(0.5);
    for (SimulatedNode<C, R> peer : cluster.nodes()) {
      if (peer != node) {
        NodeId from = isReused ? peer.id() : node.id();
        NodeId to = isReused ? node.id() : peer.id();
        network(cluster).misdirect(from, to, network(strangers));
      }
    }
    if (!isReused) {
      node.startAfter(random.tailed(20 * MILLIS, 100 * MILLIS));
    }
    after(
        random.tailed(SECONDS, 4 * SECONDS),
        () -> {
          network(cluster).correctAddresses();
          node.crash(random.chance(0.5));
          node.startAfter(random.tailed(20 * MILLIS, 100 * MILLIS));
        });
  }

  private static StreamNetwork network(World<?, ?> cluster) {
    return (StreamNetwork) cluster.network();
  }

  /** Corrects all addresses permanently, and stops the clients of the other cluster. */
  void stop() {
    isOver = true;
    clients.stop();
    for (World<C, R> cluster : List.of(own, other)) {
      network(cluster).correctAddresses();
      long strangers = network(cluster).refused().getOrDefault(RefusalReason.STRANGER, 0L);
      if (strangers > 0) {
        own.coverage().mark("stranger refused", strangers);
      }
    }
  }

  /** Throws the failure that was recorded in the other cluster, if there is one. */
  void requireNoFailure() {
    other.requireNoFailure();
  }

  /** Checks that the other cluster works, and that its disks hold everything that was chosen. */
  void requireUnharmed(LivenessPhase.Runner runner) {
    MembershipChanger<C, R> members =
        new MembershipChanger<>(other, other.machines().membersRandom().fork());
    new LivenessPhase<>(other, clients, members, random.fork()).run(runner);
    new Audit(other).run();
  }
}
