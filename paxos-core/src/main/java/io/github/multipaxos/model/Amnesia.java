package io.github.multipaxos.model;

/**
 * The reason why a data directory lacks promises or votes that its node has made. A node with such
 * a directory must not rejoin under its old id (rule N3).
 */
public enum Amnesia {
  /**
   * The node has a different data directory than before, for instance because its disk was
   * replaced.
   */
  OTHER_DIRECTORY,
  /**
   * The directory is a restored old copy: its boot count (number of node starts) is lower than a
   * peer has recorded.
   */
  OLDER_DIRECTORY,
  /**
   * The directory was copied and both copies were opened: a peer has recorded a different random id
   * for the same {@linkplain Boots boot}.
   */
  COPIED_DIRECTORY,
  /**
   * The directory is an old copy that has been restarted since: its {@linkplain Boots boot history}
   * conflicts with the boot that a peer has recorded.
   */
  DIVERGED_DIRECTORY,
  /**
   * The log ends before the position that the node had reported to a peer: the directory is a copy
   * that was made while the node was running (rule N8).
   */
  SHORTER_LOG;

  private static final String REMEDY =
      ". With this directory the node must not vote again. Check which directory the node was"
          + " started with, and start it with"
          + " its own latest directory, or leave it stopped and replace it by a new member: start"
          + " one with a new id, an empty directory and the setting join-as, and run 'paxos members"
          + " replace'. The replacement needs a quorum of the other members; if that is permanently lost, see"
          + " 'paxos recover'";

  /**
   * Returns a message for the operator that says what happened and what to do.
   *
   * @param detectedBy the node that detected the problem
   * @param recorded the data that {@code detectedBy} has recorded about the affected node
   * @param presented the identity that the affected node presents now
   */
  public String explain(NodeId detectedBy, KnownPeer recorded, Identity presented) {
    String node = "node " + presented.node();
    return switch (this) {
          case OTHER_DIRECTORY ->
              node
                  + " has a different data directory (incarnation "
                  + Long.toHexString(presented.incarnation())
                  + ") than the one known to node "
                  + detectedBy
                  + " (incarnation "
                  + Long.toHexString(recorded.incarnation())
                  + "), so its earlier promises and votes are lost, unless the two nodes belong to"
                  + " different clusters with the same name: then correct the addresses and restart"
                  + " it";
          case OLDER_DIRECTORY ->
              node
                  + " has an older copy of its data directory (boot "
                  + presented.boot()
                  + ") than the one known to node "
                  + detectedBy
                  + " (boot "
                  + recorded.boot()
                  + "), so its later promises and votes are lost";
          case COPIED_DIRECTORY ->
              node
                  + " has a copy of its data directory: node "
                  + detectedBy
                  + " knows another process with boot "
                  + recorded.boot()
                  + ", whose promises and votes are missing in this copy";
          case DIVERGED_DIRECTORY ->
              node
                  + " has a data directory that diverged after boot "
                  + (recorded.boot() - 1)
                  + " or earlier: its boot "
                  + recorded.boot()
                  + " belongs to another process than the one known to node "
                  + detectedBy
                  + ", so it is an old backup that was opened again, or a copy, and the promises and"
                  + " votes of that process are missing in it";
          case SHORTER_LOG -> node + shorterLog(detectedBy, recorded, presented);
        }
        + REMEDY
        + (this == OTHER_DIRECTORY
            ? ". Only if this cluster has never served a client, stop all nodes, empty all data"
                + " directories and start again"
            : "");
  }

  private static String shorterLog(NodeId detectedBy, KnownPeer recorded, Identity presented) {
    return " has a data directory whose log ended at ballot "
        + presented.opened().ballot()
        + " and slot "
        + presented.opened().slot()
        + " when it was opened, but node "
        + detectedBy
        + " knows that the log had durably reached ballot "
        + recorded.reached().ballot()
        + " and slot "
        + recorded.reached().slot()
        + ", so it is an older copy, made while the node was running, and later promises"
        + " and votes are lost";
  }
}
