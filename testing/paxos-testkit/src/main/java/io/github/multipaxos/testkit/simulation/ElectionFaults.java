package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Injects the part of {@link Fault#COMPETING_CANDIDATE} that needs no leases: one election at a
 * time, in circumstances that faults at random times almost never bring together.
 */
final class ElectionFaults {

  private final World<?, ?> world;
  private final RandomSource random;
  private final BooleanSupplier isOver;
  private final long electionNanos;
  private BiPredicate<NodeId, Message> loss = (to, message) -> false;
  private long untilNanos;

  /**
   * Creates the faults of one run.
   *
   * @param isOver whether the phase with faults has ended
   */
  ElectionFaults(World<?, ?> world, RandomSource random, BooleanSupplier isOver) {
    this.world = world;
    this.random = random;
    this.isOver = isOver;
    this.electionNanos = world.config().electionTimeout().toNanos();
  }

  /** Observes a message that a node sends, and returns whether it is lost. */
  boolean isLost(NodeId to, Message message) {
    return isUnderWay() && !isOver.getAsBoolean() && loss.test(to, message);
  }

  private boolean isUnderWay() {
    return world.timeline().nanos() < untilNanos;
  }

  /** Causes an election, unless the previous one is under way. */
  void depose(SimulatedNode<?, ?> leader) {
    List<SimulatedNode<?, ?>> others = new ArrayList<>();
    for (SimulatedNode<?, ?> node : world.nodes()) {
      if (!node.equals(leader) && world.epochs().latest().isVoter(node.id())) {
        others.add(random.below(others.size() + 1), node);
      }
    }
    if (isUnderWay() || others.size() < 2) {
      return;
    }
    int partners = (others.size() + 1) / 2; // with the leader, a bare majority
    int kind = random.below(3);
    if (kind == 0 && partners > 1) {
      reelect(leader, ids(others), partners - 1);
    } else if (kind == 1 && world.faults().has(Fault.LOG_ROT)) {
      loseVotes(leader, others, partners);
    } else {
      transferUnnoticed(leader, others.get(0).id());
    }
  }

  /**
   * Makes the leader lose and regain its place, while the votes of its first term are held back. In
   * each term, its accepts reach another minority. Only the votes of both terms together are a
   * quorum (rule P7).
   */
  private void reelect(SimulatedNode<?, ?> leader, List<NodeId> others, int reached) {
    Ballot first = leader.process().orElseThrow().node().status().ballot();
    List<NodeId> early = others.subList(0, reached);
    List<NodeId> late = others.subList(reached, 2 * reached);
    begin(
        "leader deposed while votes are held back",
        4.2,
        (to, message) -> {
          if (message instanceof Accept accept) {
            return !(accept.ballot().equals(first) ? early : late).contains(to);
          }
          return (message instanceof HeartbeatAck ack && ack.ballot().equals(first))
              || (message instanceof PreVoteRequest asks
                  && !asks.ballot().node().equals(leader.id()));
        });
    long releaseNanos = world.timeline().nanos() + timeouts(4);
    early.forEach(voter -> world.linkFaults().clog(voter, leader.id(), releaseNanos));
  }

  /**
   * Lets a bare majority choose decrees. One of its members then loses records, and must elect a
   * leader with the nodes that have never seen these decrees (rule A8).
   */
  private void loseVotes(SimulatedNode<?, ?> leader, List<SimulatedNode<?, ?>> others, int size) {
    List<SimulatedNode<?, ?>> all = new ArrayList<>(others);
    all.add(random.below(all.size() + 1), leader);
    SimulatedNode<?, ?> damaged =
        all.stream().filter(SimulatedNode::mayRot).findFirst().orElse(null);
    if (damaged == null) {
      return;
    }
    if (others.remove(damaged)) {
      others.add(0, damaged);
    }
    List<NodeId> unaware = ids(others.subList(size, others.size()));
    List<NodeId> intact = new ArrayList<>(ids(all));
    intact.removeAll(unaware);
    intact.remove(damaged.id());
    begin("votes of a bare majority damaged", 5, (to, message) -> false);
    unaware.forEach(node -> isolate(node, timeouts(0.5)));
    world
        .timeline()
        .after(
            timeouts(0.5),
            () -> {
              if (!isOver.getAsBoolean()) {
                intact.forEach(node -> isolate(node, timeouts(4)));
                damaged.rotLog();
              }
            });
  }

  /**
   * Transfers leadership from a node that hears nothing once it has told its successor. For up to
   * an election timeout, two nodes then believe that they lead (rules R2 and R7).
   */
  private void transferUnnoticed(SimulatedNode<?, ?> leader, NodeId successor) {
    boolean[] hasTold = {false};
    begin(
        "transfer that the leader does not see end",
        1.5,
        (to, message) -> {
          hasTold[0] |= message instanceof TimeoutNow;
          return hasTold[0] && to.equals(leader.id());
        });
    leader.process().orElseThrow().transferLeadership(successor);
  }

  private void begin(String what, double timeouts, BiPredicate<NodeId, Message> isLost) {
    world.coverage().mark(what);
    untilNanos = world.timeline().nanos() + timeouts(timeouts);
    loss = isLost;
  }

  private void isolate(NodeId node, long nanos) {
    world.timeline().after(nanos, world.linkFaults().isolate(node));
  }

  private long timeouts(double count) {
    return (long) (count * electionNanos);
  }

  private static List<NodeId> ids(List<SimulatedNode<?, ?>> nodes) {
    return nodes.stream().map(SimulatedNode::id).toList();
  }
}
