package io.github.multipaxos.testkit.network;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the endpoints, connections and cut links of nodes in one process. A {@link Delivery} or a
 * scenario decides when a packet arrives.
 *
 * <p>Threads that share a network must hold its monitor when they call it.
 */
public final class MessageNetwork {

  private final boolean hasHandshakes;
  private final SortedMap<NodeId, NodeEndpoint> started = new TreeMap<>();
  private final Map<Link, Integer> cuts = new HashMap<>();

  private MessageNetwork(boolean hasHandshakes) {
    this.hasHandshakes = hasHandshakes;
  }

  /** Returns a network whose nodes connect after they have checked and stored their identities. */
  public static MessageNetwork withHandshakes() {
    return new MessageNetwork(true);
  }

  /** Returns a network that reports all members as connected, and never reports a failed peer. */
  public static MessageNetwork connectionless() {
    return new MessageNetwork(false);
  }

  /** Adds a cut to a link. Cuts may overlap. */
  public void cut(Link link) {
    cuts.merge(link, 1, Integer::sum);
  }

  /** Removes one cut of a link, if it has any. */
  public void healOnce(Link link) {
    cuts.computeIfPresent(link, (same, count) -> count == 1 ? null : count - 1);
  }

  /** Removes all cuts of a link. */
  public void heal(Link link) {
    cuts.remove(link);
  }

  /** Removes all cuts of all links. */
  public void healAll() {
    cuts.clear();
  }

  /** Returns whether a link has a cut. */
  public boolean isCut(NodeId from, NodeId to) {
    return !cuts.isEmpty() && cuts.containsKey(new Link(from, to));
  }

  /** Returns the endpoint of a node, or null if the node is not running. */
  public @Nullable NodeEndpoint endpoint(NodeId node) {
    return started.get(node);
  }

  /** Returns the endpoint that a packet reaches now; null if there is none or the link is cut. */
  public @Nullable NodeEndpoint destination(Packet packet) {
    return isCut(packet.from(), packet.to()) ? null : started.get(packet.to());
  }

  /** Starts the handshakes that cut links or refusals have prevented. */
  public void retryHandshakes() {
    for (NodeEndpoint one : started.values()) {
      started.tailMap(one.id()).values().forEach(other -> meet(one, other));
    }
  }

  void join(NodeEndpoint endpoint, Members members) throws IOException {
    NodeId node = endpoint.self().node();
    if (started.putIfAbsent(node, endpoint) != null) {
      throw new IOException(
          "node " + node + " is on the memory network already; close its first transport");
    }
    if (hasHandshakes) {
      meetOthers(endpoint);
    } else {
      members.ids().forEach(member -> endpoint.connectConfirmed(member));
    }
  }

  void onMembers(NodeEndpoint endpoint, Members members) {
    if (!hasHandshakes) { // handshakes connect all nodes of a cluster, members or not
      members.ids().forEach(member -> endpoint.connect(member, () -> {}));
    } else {
      onConfiguration(endpoint);
    }
  }

  /** A new configuration may exclude a peer's release, or name a voter that was refused. */
  private synchronized void onConfiguration(NodeEndpoint endpoint) {
    if (isStarted(endpoint)) {
      endpoint.recheck();
      meetOthers(endpoint);
    }
  }

  synchronized void leave(NodeEndpoint endpoint) {
    NodeId node = endpoint.self().node();
    endpoint.detach();
    if (started.remove(node, endpoint) && hasHandshakes) {
      started.values().forEach(other -> other.disconnect(node, "its transport was closed"));
    }
  }

  /** Lets a node and all others that it can reach identify themselves, unless they have. */
  private void meetOthers(NodeEndpoint endpoint) {
    started.values().forEach(other -> meet(endpoint, other));
  }

  private void meet(NodeEndpoint one, NodeEndpoint other) {
    if (one != other && reaches(one, other) && !one.isConnected(other.id())) {
      new Encounter(this, one, other).begin();
    }
  }

  /** Returns whether two endpoints run and both links between them work, as a handshake needs. */
  boolean reaches(NodeEndpoint one, NodeEndpoint other) {
    return isStarted(one)
        && isStarted(other)
        && !isCut(one.id(), other.id())
        && !isCut(other.id(), one.id());
  }

  private boolean isStarted(NodeEndpoint endpoint) {
    return started.get(endpoint.id()) == endpoint;
  }

  boolean hasHandshakes() {
    return hasHandshakes;
  }
}
