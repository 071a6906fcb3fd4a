package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's replication progress and, on a leader, the lag of its peers.
 *
 * @param knownThrough the last slot that the node knows to be chosen, even if it lacks the decree
 * @param hasOpenVote whether the node has voted for the present leader in the first slot that it
 *     does not know to be chosen
 * @param behind if the node leads: each peer's lag, in slots, as of its last response. Does not
 *     contain peers that have not responded within the last election timeout
 * @param supported if the node leads: the feature level and command version that each member
 *     supports, including the node itself
 */
public record ReplicationProgress(
    long knownThrough,
    boolean hasOpenVote,
    SortedMap<NodeId, Long> behind,
    SortedMap<NodeId, Versions> supported) {

  /** Returns the progress of a node that does not lead. */
  public static ReplicationProgress of(long knownThrough, boolean hasOpenVote) {
    return new ReplicationProgress(knownThrough, hasOpenVote, new TreeMap<>(), new TreeMap<>());
  }
}
