package io.github.multipaxos.protocol;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How many chosen slots a node knows, and how many of them its peers lack.
 *
 * @param knownThrough the last slot that the node knows to be chosen, even if it lacks the decree
 * @param behind if the node leads: how many chosen slots each peer lacked at its last answer. Does
 *     not contain peers that have not answered within the last election timeout
 * @param supported if the node leads: the versions that each member supports, including the node
 *     itself
 */
public record ReplicationProgress(
    long knownThrough, SortedMap<NodeId, Long> behind, SortedMap<NodeId, Versions> supported) {

  /** Returns the progress of a node that does not lead. */
  public static ReplicationProgress of(long knownThrough) {
    return new ReplicationProgress(knownThrough, new TreeMap<>(), new TreeMap<>());
  }
}
