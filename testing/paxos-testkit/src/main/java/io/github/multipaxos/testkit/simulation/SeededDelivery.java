package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.network.Delivery;
import io.github.multipaxos.testkit.network.MessageNetwork;
import io.github.multipaxos.testkit.network.NodeEndpoint;
import io.github.multipaxos.testkit.network.Packet;
import io.github.multipaxos.testkit.simulation.engine.SimulatedNetwork;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Delivers packets in virtual time, as the seed determines. It loses, repeats, reorders and delays
 * messages. A message may arrive after its receiver or its sender has restarted.
 */
final class SeededDelivery implements SimulatedNetwork, Delivery {

  private static final int KEPT = 4096;

  /** How many old messages are drawn for a replay. The one with the highest slot is sent again. */
  private static final int DRAWS = 12;

  private static final int REPLAYED_AT_ONCE = 16;

  /** A bit of the slot flips in at most one of this many accepts. */
  private static final int LEAST_INTACT = 100;

  /** The bit that flips. A lower one could not be told from a slot that a leader proposes. */
  private static final long FLIPPED_BIT = 1L << 57;

  private static final long FLIPPED_NANOS = 1_000_000;

  /** How much may wait for a link, in terms of the time that the link needs for it. */
  private static final long MOST_TRANSMIT_NANOS = 2_000_000_000;

  private final Timeline timeline;
  private final RandomSource random;
  private final LinkFaults linkFaults;
  private final Faults faults;
  private final int capacity;
  private final MessageNetwork network;
  private final int[][] inFlight;
  private final @Nullable Packet[] kept = new Packet[KEPT];
  private long packets;
  private long accepts;

  /** Creates the delivery for the nodes 1 to {@code lastId}. */
  SeededDelivery(
      Timeline timeline, RandomSource random, LinkFaults linkFaults, Faults faults, int lastId) {
    this.timeline = timeline;
    this.random = random;
    this.linkFaults = linkFaults;
    this.faults = faults;
    this.capacity =
        faults.has(Fault.CAPACITY)
            ? 20 - (int) (18 * faults.degree(Fault.CAPACITY))
            : Integer.MAX_VALUE;
    this.network = linkFaults.network();
    this.inFlight = new int[lastId + 1][lastId + 1];
  }

  @Override
  public Transport transport(NodeId node) {
    kill(node);
    return new NodeEndpoint(network, this);
  }

  @Override
  public void kill(NodeId node) {
    NodeEndpoint endpoint = network.endpoint(node);
    if (endpoint != null) {
      endpoint.close();
    }
  }

  @Override
  public void replay() {
    Packet packet = null;
    for (int draw = random.chance(0.3) ? 1 : DRAWS; draw > 0 && packets > 0; draw--) {
      Packet other = kept[(int) random.below(Math.min(packets, KEPT))];
      if (packet == null || slotOf(other.message()) > slotOf(packet.message())) {
        packet = other;
      }
    }
    if (packet != null && !network.isCut(packet.from(), packet.to())) {
      carry(packet);
    }
  }

  @Override
  public void replayTo(NodeId node) {
    List<Packet> latest = new ArrayList<>();
    for (int i = 0; i < Math.min(packets, KEPT); i++) {
      if (kept[i].to().equals(node) && slotOf(kept[i].message()) > 0) {
        latest.add(kept[i]);
      }
    }
    latest.sort(Comparator.comparingLong((Packet packet) -> slotOf(packet.message())).reversed());
    for (Packet packet : latest.subList(0, Math.min(latest.size(), REPLAYED_AT_ONCE))) {
      if (!network.isCut(packet.from(), packet.to())) {
        carry(packet);
      }
    }
  }

  /**
   * Returns the slot of a message, or 0. The higher the slot, the more likely it is not chosen yet.
   */
  private static long slotOf(Message message) {
    if (message instanceof Message.Accept accept) {
      return accept.slot();
    }
    return message instanceof Message.Accepted accepted ? accepted.slot() : 0;
  }

  @Override
  public void send(Packet packet) {
    if (faults.has(Fault.REPLAY) && random.chance(worthOf(packet.message()))) {
      kept[(int) (packets++ % KEPT)] = packet;
    }
    if (network.isCut(packet.from(), packet.to())
        || linkFaults.isLost(packet.from(), packet.to())) {
      return;
    }
    carry(packet);
    if (linkFaults.isRepeated(packet.from(), packet.to())) {
      carry(packet);
    }
    if (packet.message() instanceof Accept accept && faults.has(Fault.CORRUPTION)) {
      flip(packet, accept);
    }
  }

  /** Delivers some accepts a second time, for a slot that no leader can have reached (rule A6). */
  private void flip(Packet packet, Accept accept) {
    long interval = (long) (LEAST_INTACT / faults.degree(Fault.CORRUPTION));
    boolean isDue =
        ++accepts % interval == 0 && !linkFaults.isFaultFree(packet.from(), packet.to());
    if (isDue) {
      long slot = accept.slot() | FLIPPED_BIT;
      Accept flipped = new Accept(accept.ballot(), slot, accept.decree(), accept.chosenThrough());
      timeline.after(FLIPPED_NANOS, () -> deliver(new Packet(packet.from(), packet.to(), flipped)));
    }
  }

  /**
   * Returns the probability with which a message is kept for a replay. Few are kept, so that they
   * grow old, and mostly those about a slot.
   */
  private static double worthOf(Message message) {
    boolean isRoutine = message instanceof Heartbeat || message instanceof HeartbeatAck;
    return isRoutine ? 0.01 : 0.2;
  }

  private void carry(Packet packet) {
    int[] from = inFlight[packet.from().value()];
    int to = packet.to().value();
    if (from[to] < capacity || linkFaults.isFaultFree(packet.from(), packet.to())) {
      if (linkFaults.backlogNanos(packet.from(), packet.to()) > MOST_TRANSMIT_NANOS) {
        return; // the sender has no more space
      }
      long transmitNanos =
          linkFaults.transmitNanos(packet.from(), packet.to(), packet.message().bytes());
      from[to]++;
      timeline.after(
          transmitNanos + linkFaults.delayNanos(packet.from(), packet.to()),
          () -> {
            from[to]--;
            deliver(packet);
          });
    }
  }

  private void deliver(Packet packet) {
    NodeEndpoint target = network.destination(packet);
    if (target == null || (faults.has(Fault.UPGRADE) && !isUnderstood(target, packet))) {
      return;
    }
    if (!target.isPaused()) { // otherwise it is lost, as with a full buffer
      if (faults.has(Fault.MEMBERSHIP_CHANGE)) {
        meet(target.peers(), packet.from());
      }
      target.receive(packet);
    }
  }

  /**
   * Returns whether the target's release gets a message. A node that is too old for the cluster is
   * rejected by its peers, as in a handshake.
   */
  private boolean isUnderstood(NodeEndpoint target, Packet packet) {
    NodeEndpoint sender = network.endpoint(packet.from());
    if (sender == null) {
      return false;
    }
    Versions supported = target.node().supported();
    Optional<String> tooOld = supported.whyTooOld(packet.to(), sender.node().used());
    tooOld.ifPresent(sentence -> target.reject(packet.from(), sentence));
    return tooOld.isEmpty();
  }

  /**
   * Notes the identity of a peer before its first message, as a handshake does. A new voter is
   * admitted by its identity.
   */
  private void meet(PeerMemory peers, NodeId peer) {
    NodeEndpoint other = network.endpoint(peer);
    if (other != null) {
      KnownPeer knownPeer = KnownPeer.of(other.self());
      if (peers.of(peer).filter(knownPeer::isSameProcess).isEmpty()) {
        peers.put(knownPeer, () -> {});
      }
    }
  }
}
