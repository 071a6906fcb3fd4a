package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.simulation.engine.Dice;
import io.github.multipaxos.testkit.simulation.engine.Links;
import io.github.multipaxos.testkit.simulation.engine.SimulatedNetwork;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Carries byte streams between the running processes. Not thread-safe. */
public final class StreamNetwork implements SimulatedNetwork {

  private final Timeline timeline;
  private final Dice random;
  private final Links links;
  private final SortedMap<NodeId, StreamTransport> listening = new TreeMap<>();
  private final SortedMap<RefusalReason, Long> refused = new TreeMap<>();
  private final Set<Address> wrong = new HashSet<>();
  private @Nullable StreamNetwork strangers;
  private long malformed;

  /** The address of a node, as one other node knows it. */
  private record Address(NodeId knownBy, NodeId of) {}

  /** Creates a network without nodes. */
  public StreamNetwork(Timeline timeline, Dice random, Links links) {
    this.timeline = timeline;
    this.random = random;
    this.links = links;
  }

  @Override
  public Transport transport(NodeId node) {
    return new StreamTransport(this, node);
  }

  @Override
  public void kill(NodeId node) {
    StreamTransport killed = listening.remove(node);
    if (killed != null) {
      killed.die();
    }
  }

  @Override
  public void replayTo(NodeId node) {
    // A stream carries everything once.
  }

  @Override
  public void replay() {
    // A stream carries nothing twice, and nothing of another stream.
  }

  /** Counts a frame with a wrong checksum. */
  void onMalformed() {
    malformed++;
  }

  /** Counts a refused handshake. */
  void onRefused(RefusalReason reason) {
    refused.merge(reason, 1L, Long::sum);
  }

  /** Returns how many malformed frames arrived. */
  public long malformed() {
    return malformed;
  }

  /** Returns how many handshakes were refused, by reason. */
  public SortedMap<RefusalReason, Long> refused() {
    return new TreeMap<>(refused);
  }

  void listen(NodeId node, StreamTransport transport) {
    listening.put(node, transport);
  }

  void close(NodeId node, StreamTransport transport) {
    listening.remove(node, transport);
  }

  /**
   * Makes connections from one node to another lead to another network, to the node with the same
   * id there. Streams that exist are not affected.
   *
   * @param strangers a network with the same timeline; the same one in all calls
   */
  public void misdirect(NodeId from, NodeId to, StreamNetwork strangers) {
    this.strangers = strangers;
    wrong.add(new Address(from, to));
  }

  /** Corrects all addresses. */
  public void correctAddresses() {
    wrong.clear();
  }

  /** Returns the transport that listens at the address that {@code from} knows, or null. */
  @Nullable StreamTransport listener(NodeId from, NodeId to) {
    StreamNetwork other = strangers;
    return other != null && wrong.contains(new Address(from, to))
        ? other.listening.get(to)
        : listening.get(to);
  }

  Timeline timeline() {
    return timeline;
  }

  Dice random() {
    return random;
  }

  Links links() {
    return links;
  }
}
