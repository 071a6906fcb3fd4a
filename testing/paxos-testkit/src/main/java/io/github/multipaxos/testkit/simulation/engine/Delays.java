package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.network.Link;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * How long the links and the syncs of a {@link Driver} take. At first nothing takes time. A change
 * applies to what is sent, and to the syncs that begin, after it.
 *
 * <p>Links keep the order, as TCP does: what is late also holds up all that follows it. Their
 * bandwidth has no limit.
 */
public final class Delays {

  private static final long RETRANSMISSION_NANOS = 200_000_000;
  private static final long MAX_RETRANSMISSION_NANOS = 120_000_000_000L;

  private final Map<Link, Long> delays = new HashMap<>();
  private final Map<Link, Long> jitters = new HashMap<>();
  private final Map<Link, Double> losses = new HashMap<>();
  private final Map<Integer, LongSupplier> syncs = new HashMap<>();
  private Dice random = new Dice(1);

  Delays() {}

  /** Sets the seed of jitter and loss, which is 1 at first. */
  public Delays seed(long seed) {
    random = new Dice(seed);
    return this;
  }

  /** Sets the delay of one direction of a link. */
  public Delays oneWay(int from, int to, Duration delay) {
    delays.put(link(from, to), delay.toNanos());
    return this;
  }

  /** Gives each direction of a link half of a round trip. */
  public Delays roundTrip(int one, int other, Duration time) {
    return oneWay(one, other, time.dividedBy(2)).oneWay(other, one, time.dividedBy(2));
  }

  /** Sets the round trip of all links between the nodes 1 to {@code size}. */
  public Delays roundTrips(int size, Duration time) {
    for (int one = 1; one <= size; one++) {
      for (int other = one + 1; other <= size; other++) {
        roundTrip(one, other, time);
      }
    }
    return this;
  }

  /** Adds an evenly distributed time of at most {@code most} to each packet in one direction. */
  public Delays jitter(int from, int to, Duration most) {
    jitters.put(link(from, to), most.toNanos());
    return this;
  }

  /**
   * Loses a share of the packets in one direction. A lost packet is sent again after 200 ms plus a
   * round trip, and each further loss of it doubles that time. Each message is one packet.
   */
  public Delays loss(int from, int to, double share) {
    if (!(share >= 0 && share < 1)) {
      throw new IllegalArgumentException(
          "a loss must be at least 0 and below 1, not " + share + "; cut the link to lose all");
    }
    losses.put(link(from, to), share);
    return this;
  }

  /** Sets how long each sync of a node takes. It covers all that was written before it began. */
  public Delays sync(int id, Duration time) {
    return sync(id, time::toNanos);
  }

  /** Sets who is asked for the nanoseconds of each sync of a node. */
  public Delays sync(int id, LongSupplier nanos) {
    syncs.put(id, nanos);
    return this;
  }

  /** Sets how long the syncs of the nodes 1 to {@code size} take. */
  public Delays syncs(int size, Duration time) {
    for (int id = 1; id <= size; id++) {
      sync(id, time);
    }
    return this;
  }

  /** Draws how long a packet that is sent now takes, if nothing holds it up. */
  public long drawLinkNanos(NodeId from, NodeId to) {
    Link link = new Link(from, to);
    long jitter = jitters.getOrDefault(link, 0L);
    double loss = losses.getOrDefault(link, 0.0);
    long nanos = delays.getOrDefault(link, 0L) + (jitter > 0 ? random.between(0, jitter) : 0);
    long timeout = RETRANSMISSION_NANOS + roundTripNanos(from, to);
    while (loss > 0 && random.chance(loss)) {
      nanos += timeout;
      timeout = Math.min(2 * timeout, MAX_RETRANSMISSION_NANOS);
    }
    return nanos;
  }

  /** Draws how long a sync that begins now takes. */
  public long drawSyncNanos(int id) {
    return syncs.getOrDefault(id, () -> 0).getAsLong();
  }

  boolean hasSyncTime(int id) {
    return syncs.containsKey(id);
  }

  long roundTripNanos(NodeId one, NodeId other) {
    return delays.getOrDefault(new Link(one, other), 0L)
        + delays.getOrDefault(new Link(other, one), 0L);
  }

  private static Link link(int from, int to) {
    return new Link(NodeId.of(from), NodeId.of(to));
  }
}
