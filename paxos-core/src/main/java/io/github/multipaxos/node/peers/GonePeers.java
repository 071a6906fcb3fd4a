package io.github.multipaxos.node.peers;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Judges the transport's hints that a peer's process has ended. A hint is credible only if the
 * links to the rest of a quorum have stayed open. If they broke at about the same time, the cause
 * is more likely the network or a proxy, and the peer may only be the last to come back.
 * Thread-safe.
 *
 * <p>A hint is held for a whole tick, and the other links must have been open from a heartbeat
 * before the loss.
 */
final class GonePeers {

  private static final long NEXT_TICK = Long.MAX_VALUE;

  /** The latest loss of the link with a peer. */
  private static final class Loss {
    private final NodeId peer;
    private final Set<NodeId> stayed; // this node, and the peers whose links have outlasted it
    private long tick = NEXT_TICK; // the first one after it
    private boolean isHinted;

    private Loss(NodeId peer, Set<NodeId> stayed) {
      this.peer = peer;
      this.stayed = stayed;
    }
  }

  private final NodeId self;
  private final int heartbeatTicks;
  private final int electionTicks;
  private final Set<NodeId> connected = new TreeSet<>();
  private final Map<NodeId, Loss> losses = new TreeMap<>(); // within an election timeout
  private long tick;

  GonePeers(NodeId self, int heartbeatTicks, int electionTicks) {
    this.self = self;
    this.heartbeatTicks = heartbeatTicks;
    this.electionTicks = electionTicks;
  }

  synchronized void onConnected(NodeId peer) {
    connected.add(peer);
  }

  synchronized void onDisconnected(NodeId peer) {
    connected.remove(peer);
    Set<NodeId> stayed = new TreeSet<>(connected);
    stayed.add(self);
    for (Loss earlier : losses.values()) {
      earlier.stayed.remove(peer);
      if (earlier.tick > tick - heartbeatTicks) { // the same reset, even if it is back already
        stayed.remove(earlier.peer);
      }
    }
    losses.put(peer, new Loss(peer, stayed));
  }

  /** Notes a hint, unless the link broke so long ago that relays or an election have taken over. */
  synchronized void onHint(NodeId peer) {
    Loss loss = losses.get(peer);
    if (loss != null) {
      loss.isHinted = true;
    }
  }

  /**
   * Returns the peers of the credible hints, each once. A hint waits for a whole tick after the
   * loss, because links that are reset together do not close at one instant.
   */
  synchronized List<NodeId> takeCredible(long now, Membership membership) {
    tick = now;
    if (losses.isEmpty()) {
      return List.of();
    }
    List<NodeId> credible = new ArrayList<>();
    for (Loss loss : List.copyOf(losses.values())) { // linking a lambda would delay a failover
      loss.tick = Math.min(loss.tick, now);
      if (loss.isHinted && loss.tick < now) {
        loss.isHinted = false;
        if (!connected.contains(loss.peer) && membership.canServe(loss.stayed)) {
          credible.add(loss.peer);
        }
      }
      if (now - loss.tick > electionTicks) {
        losses.remove(loss.peer);
      }
    }
    return List.copyOf(credible);
  }
}
