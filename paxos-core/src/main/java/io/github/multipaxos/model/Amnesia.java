package io.github.multipaxos.model;

/**
 * The reason why a data directory lacks promises or votes that its node has made. A node with such
 * a directory must not rejoin under its old id (rule N3).
 */
public enum Amnesia {
  /**
   * The directory is a different one, for instance because the old one was lost and created again.
   */
  OTHER_DIRECTORY,
  /**
   * The directory is older than the state that a peer has recorded: an old copy of the directory
   * was restored.
   */
  OLDER_DIRECTORY,
  /** The directory is a copy of one that another process has opened. */
  COPIED_DIRECTORY,
  /**
   * The directory diverged from the state that a peer has recorded: it is an old copy that has
   * since been opened separately.
   */
  DIVERGED_DIRECTORY,
  /**
   * The log ends before the position that the node had reported to a peer: the directory is a copy
   * that was made while the node was running (rule N8).
   */
  SHORTER_LOG;

  private static final String REMEDY =
      ". With this directory the node must not vote again. Check which directory the node was started with, and start it with"
          + " its own latest directory, or leave it stopped and replace it by a new member: the"
          + " cluster works without it while a majority of all members is up";

  /**
   * Returns a message for the operator that says what happened and what to do.
   *
   * @param judge the node that detected the problem
   * @param met the entry that {@code judge} has for the peer
   * @param shown the identity that the peer has now
   */
  public String explain(NodeId judge, KnownPeer met, Identity shown) {
    String node = "node " + shown.node();
    return switch (this) {
          case OTHER_DIRECTORY ->
              node
                  + " has a different data directory (incarnation "
                  + Long.toHexString(shown.incarnation())
                  + ") than the one known to node "
                  + judge
                  + " (incarnation "
                  + Long.toHexString(met.incarnation())
                  + "), so its earlier promises and votes are lost, unless the two nodes belong to"
                  + " different clusters with the same name: then correct the addresses and restart"
                  + " it. If this cluster has never served a client, stop all nodes, empty all data"
                  + " directories and start again";
          case OLDER_DIRECTORY ->
              node
                  + " has an older copy of its data directory (boot "
                  + shown.boot()
                  + ") than the one known to node "
                  + judge
                  + " (boot "
                  + met.boot()
                  + "), so its later promises and votes are lost";
          case COPIED_DIRECTORY ->
              node
                  + " has a copy of its data directory: node "
                  + judge
                  + " knows another process with boot "
                  + met.boot()
                  + ", whose promises and votes are missing in this copy";
          case DIVERGED_DIRECTORY ->
              node
                  + " has a data directory that diverged after boot "
                  + (met.boot() - 1)
                  + " or earlier: its boot "
                  + met.boot()
                  + " belongs to another process than the one known to node "
                  + judge
                  + ", so it is an old backup that was opened again, or a copy, and the promises and"
                  + " votes of that process are missing in it";
          case SHORTER_LOG -> node + shorterLog(judge, met, shown);
        }
        + REMEDY;
  }

  private static String shorterLog(NodeId judge, KnownPeer met, Identity shown) {
    return " has a data directory whose log ended at ballot "
        + shown.opened().ballot()
        + " and slot "
        + shown.opened().slot()
        + " when it was opened, but node "
        + judge
        + " knows that the log had durably reached ballot "
        + met.reached().ballot()
        + " and slot "
        + met.reached().slot()
        + ", so it is an older copy, made while the node was running, and later promises"
        + " and votes are lost";
  }
}
