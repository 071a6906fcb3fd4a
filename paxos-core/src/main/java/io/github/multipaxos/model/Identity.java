package io.github.multipaxos.model;

/**
 * The identity of a running node, as stored in its data directory (rule N1).
 *
 * @param cluster the cluster that the directory belongs to
 * @param node the member that the directory belongs to
 * @param incarnation the id of the directory, generated at random when it was created. If a lost
 *     directory is created again, it has a different incarnation and lacks the promises of the
 *     first
 * @param boots the boot history of the directory. In a backup or a copy, the boot count is lower
 *     than peers have seen, or the process ids differ
 * @param opened the last position of the log when it was opened for this boot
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

  /** Returns the boot count of the data directory, starting at 1. */
  public long boot() {
    return boots.boot();
  }
}
