package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.testkit.network.MessageNetwork;
import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replicas, and a network between them that delivers messages only when it is told to. */
final class ScriptedCluster {

  /** More packets than any finite exchange between a few nodes takes. */
  private static final int MAX_STABILIZE_PACKETS = 10_000;

  private final ClusterSettings settings;
  private final Transcript transcript;
  private final AgreementChecker agreement;
  private final CommandNames names = new CommandNames();
  private final MessageFormatter formatter = new MessageFormatter(names);
  private final MessageNetwork network = MessageNetwork.connectionless();
  private final List<Packet> inFlight = new ArrayList<>();
  private final List<Packet> held = new ArrayList<>();
  private final SortedMap<NodeId, ScriptedNode> nodes = new TreeMap<>();
  private long reads;

  ScriptedCluster(ClusterSettings settings, Transcript transcript) {
    this.settings = settings;
    this.transcript = transcript;
    this.agreement =
        settings.broken() == BrokenRule.NONE
            ? new AgreementChecker(settings.membership())
            : new DisagreementFinder(settings.membership());
    for (NodeId id : settings.membership().voters()) {
      start(id, settings.supported());
    }
  }

  /** Starts a node with an empty disk. It knows the first members, and need not be one of them. */
  void start(NodeId id, Versions supported) {
    if (nodes.containsKey(id)) {
      throw new UsageException("node " + id + " exists already; a new node needs a new id");
    }
    nodes.put(id, new ScriptedNode(id, this, supported));
  }

  ClusterSettings settings() {
    return settings;
  }

  Transcript transcript() {
    return transcript;
  }

  AgreementChecker agreement() {
    return agreement;
  }

  CommandNames names() {
    return names;
  }

  MessageFormatter formatter() {
    return formatter;
  }

  MessageNetwork network() {
    return network;
  }

  Collection<ScriptedNode> nodes() {
    return nodes.values();
  }

  ScriptedNode node(NodeId id) {
    ScriptedNode node = nodes.get(id);
    if (node == null) {
      throw new UsageException("node " + id + " is not in the cluster, which is " + nodes.keySet());
    }
    return node;
  }

  /** Returns a node that has not crashed. */
  ScriptedNode nodeUp(NodeId id) {
    ScriptedNode node = node(id);
    if (!node.isUp()) {
      throw new UsageException("node " + id + " is down");
    }
    return node;
  }

  long nextRead() {
    return ++reads;
  }

  void send(NodeId from, NodeId to, Message message) {
    Packet packet = new Packet(from, to, message);
    boolean isLost = network.isCut(from, to) || !node(to).isUp();
    show(packet, isLost ? "lost" : "");
    if (!isLost) {
      inFlight.add(packet);
    }
  }

  /** Returns the packets in flight, oldest first. */
  List<Packet> inFlight() {
    return List.copyOf(inFlight);
  }

  /** Returns the held packets, oldest first. */
  List<Packet> held() {
    return List.copyOf(held);
  }

  /** Removes this packet, but not its copies. */
  void remove(Packet packet) {
    inFlight.removeIf(other -> other == packet);
  }

  /** Adds a copy directly behind this packet. */
  void duplicate(Packet packet) {
    Packet copy = new Packet(packet.from(), packet.to(), packet.message());
    inFlight.add(inFlight.indexOf(packet) + 1, copy);
  }

  /** Holds the packet back until it is released, however long that takes. */
  void hold(Packet packet) {
    remove(packet);
    held.add(packet);
  }

  /** Puts a held packet in flight again, behind all others. */
  void release(Packet packet) {
    held.removeIf(other -> other == packet);
    inFlight.add(packet);
  }

  /** Prints the packet and its outcome. */
  void show(Packet packet, String outcome) {
    String line = formatter.line(packet);
    transcript.message(outcome.isEmpty() ? line : line + "  (" + outcome + ")");
  }

  void deliver(List<Packet> packets, ScriptedNode node) {
    packets.forEach(this::remove);
    node.step(
        packets.stream()
            .<Event>map(packet -> new Event.Received(packet.from(), packet.message()))
            .toList());
  }

  /** Delivers all messages, oldest first, until none is in flight. */
  void stabilize() {
    for (int delivered = 0; !inFlight.isEmpty(); delivered++) {
      if (delivered == MAX_STABILIZE_PACKETS) {
        throw new UsageException("the cluster does not stabilize");
      }
      Packet packet = inFlight.get(0);
      deliver(List.of(packet), node(packet.to()));
    }
  }

  /** Drops all messages in flight to a node that has crashed. */
  void loseAllTo(NodeId node) {
    for (Packet packet : inFlight()) {
      if (packet.to().equals(node)) {
        remove(packet);
        show(packet, "lost");
      }
    }
  }

  void check() {
    nodes.values().forEach(agreement::check);
  }
}
