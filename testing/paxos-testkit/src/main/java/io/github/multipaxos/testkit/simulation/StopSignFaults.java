package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import java.util.function.BooleanSupplier;

/**
 * Injects {@link Fault#INTERRUPTED_CHANGE}. Rules M4 and M5 matter only if several leaders in
 * succession fail around one stop sign, and faults at random times almost never do that.
 *
 * <p>When a leader proposes a stop sign, its slot is <i>blocked</i>: accepts for that slot reach at
 * most one other node, while those for other slots arrive. The leader is then isolated, and so are
 * up to three of its successors, each of which reconnects the one before.
 */
final class StopSignFaults {

  private static final int MOST_LEADERS = 4;

  /** How long a slot stays blocked and a leader isolated at most, in election timeouts. */
  private static final int MOST_TIMEOUTS = 6;

  private final World<?, ?> world;
  private final RandomSource random;
  private final BooleanSupplier isOver;
  private Ballot leader = Ballot.NONE;
  private long blockedSlot;
  private NodeId reached = NodeId.NOBODY;
  private int leadersLeft;
  private long untilNanos;
  private Runnable reconnect = () -> {};

  /**
   * Creates the faults of one run.
   *
   * @param isOver whether the phase with faults has ended
   */
  StopSignFaults(World<?, ?> world, RandomSource random, BooleanSupplier isOver) {
    this.isOver = isOver;
    this.world = world;
    this.random = random;
  }

  /** Observes a message that a node sends, and returns whether it is lost. */
  boolean isLost(NodeId to, Message message) {
    if (isOver.getAsBoolean() || !(message instanceof Accept accept)) {
      return false;
    }
    boolean isBlocking = world.timeline().nanos() < untilNanos;
    boolean isNewLeader = accept.ballot().isAbove(leader);
    if (isBlocking && isNewLeader && leadersLeft > 0) {
      world.coverage().mark("successor isolated during a membership change");
      if (world.releases().isRaising(world.epochs().latest().versions())) {
        world.coverage().mark("leader changed while old data is raised");
      }
      interrupt(accept.ballot());
    } else if (isNewLeader && accept.decree() instanceof StopSign) {
      leader = accept.ballot();
      untilNanos = 0;
      if (random.chance(world.faults().degree(Fault.INTERRUPTED_CHANGE))) {
        world.coverage().mark("fault " + Fault.INTERRUPTED_CHANGE);
        blockedSlot = accept.slot();
        leadersLeft = (int) random.between(1, MOST_LEADERS);
        interrupt(accept.ballot());
      }
    }
    return world.timeline().nanos() < untilNanos
        && accept.ballot().equals(leader)
        && accept.slot() == blockedSlot
        && !to.equals(reached);
  }

  private void interrupt(Ballot ballot) {
    long electionNanos = world.config().electionTimeout().toNanos();
    leader = ballot;
    leadersLeft--;
    reached = random.chance(0.5) ? random.pick(world.nodes()).id() : NodeId.NOBODY;
    untilNanos = world.timeline().nanos() + longestNanos();
    world.timeline().after(random.below(electionNanos), () -> isolate(ballot.node()));
  }

  private void isolate(NodeId node) {
    if (!isOver.getAsBoolean()) {
      reconnect.run();
      world.trace().add(node, "isolated during a membership change");
      reconnect = world.linkFaults().isolate(node);
      world.timeline().after(longestNanos(), reconnect);
    }
  }

  private long longestNanos() {
    return MOST_TIMEOUTS * world.config().electionTimeout().toNanos();
  }
}
