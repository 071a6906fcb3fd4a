package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.network.Link;
import io.github.multipaxos.testkit.network.MessageNetwork;
import io.github.multipaxos.testkit.simulation.engine.Links;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The faults of all links, as the seed determines them: permanent loss and delay, temporary cuts,
 * and congestion that holds back messages until it ends.
 */
final class LinkFaults implements Links {

  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;

  /** The probability that a message is delayed for 20 times as long as usual. */
  private static final double SPIKE = 0.002;

  /** 20 MB/s. With the highest degree, a link carries a thousandth of that. */
  private static final double LEAST_NANOS_PER_BYTE = 50;

  private final Faults faults;
  private final RandomSource random;
  private final Timeline timeline;
  private final int size;
  private final MessageNetwork network = MessageNetwork.connectionless();
  private final long[] clogs;
  private final boolean[] faultFree;
  private final long[] busyUntilNanos;
  private final double nanosPerByte;
  private final long leastDelayNanos;
  private final long meanDelayNanos;
  private BiPredicate<NodeId, Message> selectedLoss = (to, message) -> false;
  private BiPredicate<NodeId, NodeId> apart = (one, other) -> false;

  /** Creates the links between nodes 1 to {@code size}. */
  LinkFaults(Faults faults, RandomSource random, Timeline timeline, int size) {
    this.faults = faults;
    this.random = random;
    this.timeline = timeline;
    this.size = size;
    int links = size * size;
    this.clogs = new long[links];
    this.faultFree = new boolean[links];
    this.busyUntilNanos = new long[links];
    this.nanosPerByte =
        faults.has(Fault.BANDWIDTH)
            ? LEAST_NANOS_PER_BYTE * Math.pow(1000, faults.degree(Fault.BANDWIDTH))
            : 0;
    double degree = faults.degree(Fault.DELAY);
    this.leastDelayNanos = 20 * MICROS + (long) (degree * 30 * MILLIS);
    this.meanDelayNanos = 100 * MICROS + (long) (degree * 100 * MILLIS);
  }

  /** Returns the network whose links are cut. */
  MessageNetwork network() {
    return network;
  }

  private int link(NodeId from, NodeId to) {
    return (from.value() - 1) * size + to.value() - 1;
  }

  @Override
  public boolean isCut(NodeId from, NodeId to) {
    return network.isCut(from, to) || apart.test(from, to) || apart.test(to, from);
  }

  /** Cuts both links between the nodes for which the predicate holds, for as long as it does. */
  void keepApart(BiPredicate<NodeId, NodeId> areApart) {
    apart = areApart;
  }

  @Override
  public long delayNanos(NodeId from, NodeId to) {
    int link = link(from, to);
    if (faultFree[link]) {
      return random.tailed(20 * MICROS, 100 * MICROS);
    }
    boolean isSpike = faults.has(Fault.DELAY) && random.chance(SPIKE);
    long delay = random.tailed(leastDelayNanos, isSpike ? 20 * meanDelayNanos : meanDelayNanos);
    return Math.max(0, clogs[link] - timeline.nanos()) + delay;
  }

  @Override
  public long transmitNanos(NodeId from, NodeId to, long bytes) {
    int link = link(from, to);
    if (nanosPerByte == 0 || faultFree[link]) {
      return 0;
    }
    long now = timeline.nanos();
    busyUntilNanos[link] = Math.max(now, busyUntilNanos[link]) + (long) (bytes * nanosPerByte);
    return busyUntilNanos[link] - now;
  }

  /** Returns how long the link needs for the data that waits for it, in nanoseconds. */
  long backlogNanos(NodeId from, NodeId to) {
    return transmitNanos(from, to, 0);
  }

  @Override
  public boolean isLost(NodeId from, NodeId to) {
    return !faultFree[link(from, to)] && random.chance(0.3 * faults.degree(Fault.LOSS));
  }

  @Override
  public boolean isRepeated(NodeId from, NodeId to) {
    return !faultFree[link(from, to)] && random.chance(0.5 * faults.degree(Fault.REPEAT));
  }

  @Override
  public boolean isCorrupted(NodeId from, NodeId to) {
    return !faultFree[link(from, to)] && random.chance(0.02 * faults.degree(Fault.CORRUPTION));
  }

  /** Returns whether the link is permanently free of faults. */
  boolean isFaultFree(NodeId from, NodeId to) {
    return faultFree[link(from, to)];
  }

  /** Adds a cut to a link. The link works again when all its cuts have been healed. */
  void cut(NodeId from, NodeId to) {
    network.cut(new Link(from, to));
  }

  /** Removes one cut of a link, if it has any. */
  void heal(NodeId from, NodeId to) {
    network.healOnce(new Link(from, to));
  }

  /** Cuts all links of a node. Returns a task that heals these cuts when it first runs. */
  Runnable isolate(NodeId node) {
    List<Link> links = new ArrayList<>();
    for (int id = 1; id <= size; id++) {
      if (id != node.value()) {
        links.add(new Link(node, NodeId.of(id)));
        links.add(new Link(NodeId.of(id), node));
      }
    }
    links.forEach(network::cut);
    return () -> {
      links.forEach(network::healOnce);
      links.clear();
    };
  }

  /** Also loses the messages that this test selects by their receiver and their content. */
  void loseIf(BiPredicate<NodeId, Message> test) {
    selectedLoss = selectedLoss.or(test);
  }

  /**
   * Returns whether a message is lost because of its content, on a direct link or a relayed one.
   */
  boolean isSelectedForLoss(NodeId to, Message message) {
    return message instanceof Relayed relayed
        ? selectedLoss.test(relayed.to(), relayed.message())
        : selectedLoss.test(to, message);
  }

  /** Delays everything that is sent on a link until {@code untilNanos}. */
  void clog(NodeId from, NodeId to, long untilNanos) {
    int link = link(from, to);
    clogs[link] = Math.max(clogs[link], untilNanos);
  }

  /** Ends all faults of the links among these nodes permanently. */
  void disableFaults(Collection<NodeId> among) {
    for (NodeId from : among) {
      for (NodeId to : among) {
        int link = link(from, to);
        faultFree[link] = true;
        network.heal(new Link(from, to));
        clogs[link] = 0;
      }
    }
  }
}
