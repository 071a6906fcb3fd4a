package io.github.multipaxos.model;

/**
 * The identity of a running node, as stored in its data directory (rule N1).
 *
 * @param cluster the cluster that the directory belongs to
 * @param node the member that the directory belongs to
 * @param incarnation the id of the directory, generated at random when it was created. A directory
 *     that replaces a lost one gets a new id, so peers can detect that the node's earlier promises
 *     are lost
 * @param boots the boot history of the directory. Peers use it to detect a restored backup or a
 *     copy, whose boot count or random boot ids conflict with those they have recorded
 * @param opened the highest ballot and slot in the log when it was opened for this boot
 */
public record Identity(
    ClusterId cluster, NodeId node, long incarnation, Boots boots, LogPosition opened) {

  /** Creates the identity of a node whose log is empty or has not been read yet. */
  public Identity(ClusterId cluster, NodeId node, long incarnation, Boots boots) {
    this(cluster, node, incarnation, boots, LogPosition.NONE);
  }

  /** Returns a copy that records where the log ended when the node started. */
  public Identity openedAt(LogPosition position) {
    return new Identity(cluster, node, incarnation, boots, position);
  }

  /** Returns how many times a node has started on this data directory, including this start. */
  public long boot() {
    return boots.boot();
  }
}
