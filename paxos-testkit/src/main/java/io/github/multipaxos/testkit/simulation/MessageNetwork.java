package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A network that carries messages without encoding them, and has no connections. It loses, repeats,
 * reorders and delays messages. A message may arrive after its receiver or its sender has
 * restarted.
 */
final class MessageNetwork implements SimulatedNetwork {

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
  private final @Nullable ProcessTransport[] endpoints;
  private final int[][] inFlight;
  private final @Nullable InFlightMessage[] kept = new InFlightMessage[KEPT];
  private long packets;
  private long accepts;

  private record InFlightMessage(NodeId from, NodeId to, Message message) {}

  /** Creates a network for the nodes 1 to {@code lastId}. */
  MessageNetwork(
      Timeline timeline, RandomSource random, LinkFaults linkFaults, Faults faults, int lastId) {
    this.timeline = timeline;
    this.random = random;
    this.linkFaults = linkFaults;
    this.faults = faults;
    this.capacity =
        faults.has(Fault.CAPACITY)
            ? 20 - (int) (18 * faults.degree(Fault.CAPACITY))
            : Integer.MAX_VALUE;
    this.endpoints = new ProcessTransport[lastId + 1];
    this.inFlight = new int[lastId + 1][lastId + 1];
  }

  @Override
  public Transport transport(NodeId node) {
    ProcessTransport endpoint = new ProcessTransport(node);
    endpoints[node.value()] = endpoint;
    return endpoint;
  }

  @Override
  public void kill(NodeId node) {
    endpoints[node.value()] = null;
  }

  @Override
  public void replay() {
    InFlightMessage packet = null;
    for (int draw = random.chance(0.3) ? 1 : DRAWS; draw > 0 && packets > 0; draw--) {
      InFlightMessage other = kept[(int) random.below(Math.min(packets, KEPT))];
      if (packet == null || slotOf(other.message) > slotOf(packet.message)) {
        packet = other;
      }
    }
    if (packet != null && !linkFaults.isCut(packet.from, packet.to)) {
      carry(packet);
    }
  }

  @Override
  public void replayTo(NodeId node) {
    List<InFlightMessage> latest = new ArrayList<>();
    for (int i = 0; i < Math.min(packets, KEPT); i++) {
      if (kept[i].to.equals(node) && slotOf(kept[i].message) > 0) {
        latest.add(kept[i]);
      }
    }
    latest.sort(
        Comparator.comparingLong((InFlightMessage packet) -> slotOf(packet.message)).reversed());
    for (InFlightMessage packet : latest.subList(0, Math.min(latest.size(), REPLAYED_AT_ONCE))) {
      if (!linkFaults.isCut(packet.from, packet.to)) {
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

  private void send(InFlightMessage packet) {
    if (faults.has(Fault.REPLAY) && random.chance(worthOf(packet.message))) {
      kept[(int) (packets++ % KEPT)] = packet;
    }
    if (linkFaults.isCut(packet.from, packet.to) || linkFaults.isLost(packet.from, packet.to)) {
      return;
    }
    carry(packet);
    if (linkFaults.isRepeated(packet.from, packet.to)) {
      carry(packet);
    }
    if (packet.message instanceof Accept accept && faults.has(Fault.CORRUPTION)) {
      flip(packet, accept);
    }
  }

  /** Delivers some accepts a second time, for a slot that no leader can have reached (rule A6). */
  private void flip(InFlightMessage packet, Accept accept) {
    long interval = (long) (LEAST_INTACT / faults.degree(Fault.CORRUPTION));
    boolean isDue = ++accepts % interval == 0 && !linkFaults.isFaultFree(packet.from, packet.to);
    if (isDue) {
      long slot = accept.slot() | FLIPPED_BIT;
      Accept flipped = new Accept(accept.ballot(), slot, accept.decree(), accept.chosenThrough());
      timeline.after(
          FLIPPED_NANOS, () -> deliver(new InFlightMessage(packet.from, packet.to, flipped)));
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

  private void carry(InFlightMessage packet) {
    int[] from = inFlight[packet.from.value()];
    int to = packet.to.value();
    if (from[to] < capacity || linkFaults.isFaultFree(packet.from, packet.to)) {
      if (linkFaults.backlogNanos(packet.from, packet.to) > MOST_TRANSMIT_NANOS) {
        return; // the sender has no more space
      }
      long transmitNanos = linkFaults.transmitNanos(packet.from, packet.to, packet.message.bytes());
      from[to]++;
      timeline.after(
          transmitNanos + linkFaults.delayNanos(packet.from, packet.to),
          () -> {
            from[to]--;
            deliver(packet);
          });
    }
  }

  private void deliver(InFlightMessage packet) {
    ProcessTransport endpoint = endpoints[packet.to.value()];
    if (endpoint != null && !linkFaults.isCut(packet.from, packet.to)) {
      endpoint.receive(packet);
    }
  }

  /** The transport of one process. */
  private final class ProcessTransport implements Transport {
    private final NodeId node;
    private final SortedSet<NodeId> connected = new TreeSet<>();
    private @Nullable Identity self;
    private @Nullable PeerMemory peers;
    private @Nullable Receiver receiver;
    private boolean isPaused;
    private long resumes;

    ProcessTransport(NodeId node) {
      this.node = node;
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {
      this.self = self;
      this.peers = peers;
      this.receiver = receiver;
      for (NodeId member : members.ids()) {
        if (!member.equals(node)) {
          receiver.confirmed(member); // directories are lost only on the tier with handshakes
          connect(member);
        }
      }
    }

    private void connect(NodeId member) {
      if (connected.add(member)) {
        receiver.connected(member);
      }
    }

    void receive(InFlightMessage packet) {
      boolean isKnown = !faults.has(Fault.UPGRADE) || isUnderstood(packet);
      if (receiver != null && !isPaused && isKnown) { // others are lost, as without space
        if (faults.has(Fault.MEMBERSHIP_CHANGE)) {
          meet(packet.from);
        }
        long before = resumes;
        boolean hasRoom = receiver.receive(packet.from, packet.message);
        isPaused = !hasRoom && resumes == before;
      }
    }

    /**
     * Returns whether this node's release can decode a message. A node that is too old for the
     * cluster is rejected by its peers, as in a handshake.
     */
    private boolean isUnderstood(InFlightMessage packet) {
      ProcessTransport sender = endpoints[packet.from.value()];
      if (receiver == null || sender == null || sender.receiver == null) {
        return false;
      }
      Optional<String> tooOld = receiver.supported().whyTooOld(node, sender.receiver.used());
      tooOld.ifPresent(sentence -> receiver.rejected(packet.from, sentence));
      return tooOld.isEmpty() && ProtocolVersion.of(packet.message) <= receiver.supported().level();
    }

    /**
     * Notes the identity of a peer before its first message, as a handshake does. A new voter is
     * admitted by its identity.
     */
    private void meet(NodeId peer) {
      ProcessTransport other = endpoints[peer.value()];
      if (other != null && other.self != null) {
        KnownPeer met = KnownPeer.of(other.self);
        if (peers.of(peer).filter(met::isSameProcess).isEmpty()) {
          peers.put(met, () -> {});
        }
      }
    }

    /** Connects to new members. Every node reaches every other, whatever its members are. */
    @Override
    public void setMembers(Members members) {
      for (NodeId member : members.ids()) {
        if (!member.equals(node)) {
          connect(member);
        }
      }
    }

    @Override
    public void send(NodeId to, Message message) {
      if (endpoints[node.value()] == this) {
        MessageNetwork.this.send(new InFlightMessage(node, to, message));
      }
    }

    @Override
    public void flush() {
      // Messages are sent at once.
    }

    @Override
    public void resume() {
      isPaused = false;
      resumes++;
    }

    @Override
    public void close() {
      if (endpoints[node.value()] == this) {
        kill(node);
      }
    }
  }
}
