package io.github.multipaxos.testkit.network;

import io.github.multipaxos.model.Amnesia;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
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
  private final Set<NodeId> lagging = new HashSet<>(); // have refused a named voter (rule N10)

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

  /** Starts the handshakes that cut links have prevented. */
  public void retryHandshakes() {
    started.values().forEach(this::meetOthers);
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
      members.ids().forEach(member -> endpoint.connect(member, true));
    }
  }

  void onMembers(NodeEndpoint endpoint, Members members) {
    if (!hasHandshakes) { // handshakes connect all nodes of a cluster, members or not
      members.ids().forEach(member -> endpoint.connect(member, false));
    } else {
      retryIfLagging(endpoint);
    }
  }

  /** Repeats the handshakes of a node whose new configuration may name a voter that it refused. */
  private synchronized void retryIfLagging(NodeEndpoint endpoint) {
    if (isStarted(endpoint) && lagging.remove(endpoint.self().node())) {
      meetOthers(endpoint);
    }
  }

  synchronized void leave(NodeEndpoint endpoint) {
    NodeId node = endpoint.self().node();
    endpoint.detach();
    if (started.remove(node, endpoint) && hasHandshakes) {
      started.values().forEach(other -> other.disconnect(node));
    }
  }

  /** Lets a node and all others that it can reach identify themselves, unless they have. */
  private void meetOthers(NodeEndpoint endpoint) {
    for (NodeEndpoint other : started.values()) {
      if (mayMeet(endpoint, other)
          && isReached(endpoint, other)
          && !endpoint.isConnected(other.self().node())) {
        reportIfMistaken(endpoint, other);
        reportIfMistaken(other, endpoint);
        if (!refuses(other, endpoint) && !refuses(endpoint, other)) {
          introduce(endpoint, other);
        }
      }
    }
  }

  /**
   * Tells {@code called} if {@code caller} knows another directory of it (rule N13). The report is
   * not queued, so a node that starts has it before its first tick and need not listen.
   */
  private static void reportIfMistaken(NodeEndpoint caller, NodeEndpoint called) {
    if (knowsAnotherDirectory(caller, called)) {
      called
          .receiver()
          .mistaken(
              caller.self().node(),
              caller.peers().of(called.self().node()).orElseThrow().incarnation(),
              caller.receiver().firstMembers(),
              caller.receiver().directories());
    }
  }

  /** Returns whether both links between two nodes work, as a handshake requires. */
  private boolean isReached(NodeEndpoint one, NodeEndpoint other) {
    NodeId from = one.self().node();
    NodeId to = other.self().node();
    return !isCut(from, to) && !isCut(to, from);
  }

  /**
   * Returns whether {@code verifier} rejects the data directory of {@code other} (rule N3). If so,
   * {@code other} is notified, unless it has met another directory under the id of {@code verifier}
   * (rule N7), or its configuration shows that {@code verifier} lags behind (rule N10).
   */
  private boolean refuses(NodeEndpoint verifier, NodeEndpoint other) {
    Identity presented = other.self();
    Optional<KnownPeer> knownPeer = verifier.peers().of(presented.node());
    Optional<Amnesia> amnesia = knownPeer.flatMap(it -> it.amnesiaOf(presented));
    if (amnesia.isPresent() && !knowsAnotherDirectory(other, verifier)) {
      NodeId id = verifier.self().node();
      if (amnesia.get() != Amnesia.OTHER_DIRECTORY) {
        other.peers().reject();
      } else if (other.receiver().isNamedVoter()) {
        lagging.add(id);
        return true;
      }
      other.reject(id, amnesia.get().explain(id, knownPeer.get(), presented));
    }
    return amnesia.isPresent();
  }

  private static boolean knowsAnotherDirectory(NodeEndpoint one, NodeEndpoint other) {
    return one.peers()
        .of(other.self().node())
        .filter(knownPeer -> knownPeer.incarnation() != other.self().incarnation())
        .isPresent();
  }

  /** Connects two nodes once each has durably stored the identity of the other (rule N2). */
  private void introduce(NodeEndpoint one, NodeEndpoint other) {
    AtomicInteger left = new AtomicInteger(2);
    Runnable noted =
        () -> {
          if (left.decrementAndGet() == 0) {
            connect(one, other);
          }
        };
    one.peers().put(KnownPeer.of(other.self()), noted);
    other.peers().put(KnownPeer.of(one.self()), noted);
  }

  private synchronized void connect(NodeEndpoint one, NodeEndpoint other) {
    if (isStarted(one) && isStarted(other) && isReached(one, other)) {
      other.connect(one.self().node(), true);
      one.connect(other.self().node(), true);
    }
  }

  private boolean isStarted(NodeEndpoint endpoint) {
    return started.get(endpoint.self().node()) == endpoint;
  }

  /**
   * Returns whether two nodes belong to one cluster and were started with the same members (rule
   * N5).
   */
  private static boolean mayMeet(NodeEndpoint one, NodeEndpoint other) {
    ClusterId cluster = one.self().cluster();
    return one != other
        && cluster.equals(other.self().cluster())
        && agrees(one, other)
        && agrees(other, one);
  }

  private static boolean agrees(NodeEndpoint one, NodeEndpoint other) {
    return Epoch.first(one.receiver().firstMembers())
        .agreesWith(one.self().node(), other.receiver().firstMembers());
  }
}
