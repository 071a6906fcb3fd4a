package io.github.multipaxos.protocol.catchup;

import io.github.multipaxos.model.NodeId;
import java.util.Collection;
import java.util.TreeSet;

/**
 * Decides which peers a node that catches up passes over, because it has no route to them (rule
 * L5). The routes are only a hint: a peer that does not count this node as a member reports no link
 * with it, and yet answers. So no peer is passed over for ever.
 */
final class UnreachablePeers {

  /** How often each of them is passed over while the commit index does not grow. */
  private static final int MAX_ROUNDS = 3;

  private final TreeSet<NodeId> unreachable = new TreeSet<>();
  private NodeId gone = NodeId.NOBODY; // by a hint, which precedes the change of the routes
  private long chosenThrough;
  private int passes;

  /** Replaces the peers to which this node has no route. */
  void set(Collection<NodeId> peers) {
    unreachable.clear();
    unreachable.addAll(peers);
    gone = NodeId.NOBODY;
  }

  /** Records a hint that the process of a peer has ended. */
  void onGone(NodeId peer) {
    if (unreachable.add(peer)) {
      gone = peer;
    }
  }

  /** Revokes the hint about a peer from which a message has arrived. */
  void onHeard(NodeId peer) {
    if (gone.equals(peer)) {
      unreachable.remove(peer);
      gone = NodeId.NOBODY;
    }
  }

  /** Records that a peer has sent what it was asked for, whatever the routes say. */
  void onAnswer(NodeId peer) {
    unreachable.remove(peer);
  }

  /** Records this node's commit index. */
  void onPrefix(long through) {
    if (through != chosenThrough) {
      chosenThrough = through;
      passes = 0;
    }
  }

  /** Returns whether another of these peers is to be asked instead of this one, and counts that. */
  boolean passOver(NodeId peer, Collection<NodeId> peers) {
    boolean isPassed =
        unreachable.contains(peer)
            && !unreachable.containsAll(peers)
            && passes < MAX_ROUNDS * unreachable.size();
    if (isPassed) {
      passes++;
    }
    return isPassed;
  }
}
