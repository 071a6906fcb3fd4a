package io.github.multipaxos.node.identity;

/** The reasons to refuse a connection. Their names are part of greetings and of the wire format. */
public enum RefusalReason {
  /** A reason code that this release does not recognize. */
  UNSPECIFIED,
  /** The two nodes have no protocol version in common, or no level at which both serve. */
  UNSUPPORTED_VERSION,
  /** The two nodes belong to different clusters. */
  WRONG_CLUSTER,
  /**
   * The refused node's id is invalid, or the node claims to be an initial member but is not in the
   * refusing node's list of initial members. A refused voter also uses this reason for a peer that
   * has not learnt its data directory yet (rule N10).
   */
  UNKNOWN_NODE,
  /** The connection reached a different node than the one that was dialled. */
  WRONG_TARGET,
  /** Both nodes have the same id. */
  OWN_ID,
  /**
   * The refused node's data directory is not the one that the refusing node has recorded: it was
   * lost and created again, or belongs to another node.
   */
  OTHER_INCARNATION,
  /**
   * The refused node's data directory is older than the state that the refusing node has recorded:
   * an old copy was restored.
   */
  LOWER_BOOT,
  /** Another process is already connected with the refused node's id. */
  DUPLICATE_ID,
  /** The two nodes were first started with different member lists. */
  OTHER_MEMBERS,
  /** The refused node's data directory is a copy of one that another process has opened. */
  COPIED_DIRECTORY,
  /**
   * The refused node's data directory diverged from the state that the refusing node has recorded:
   * it is an old copy that was opened again.
   */
  DIVERGED_DIRECTORY,
  /**
   * The refusing node's data directory is not the one that the connecting node has recorded for
   * that node id. The dialled address may belong to a node of another cluster.
   */
  STRANGER,
  /**
   * When the refused node started, its log ended before a position that it had earlier reported as
   * durable: the data directory is a copy that was made while the node was running.
   */
  SHORTER_LOG,
  /** The refused node's certificate has expired, or does not match its node id. */
  WRONG_CERTIFICATE,
  /** One of the nodes uses TLS, and the other does not. */
  ENCRYPTION_DIFFERS,
  /** The refused node does not support the cluster's active feature level or command version. */
  TOO_OLD,
  /** The two nodes run different kinds of state machine (rule N15). */
  OTHER_KIND;

  /** Returns the reason with that name, or {@link #UNSPECIFIED} if there is none. */
  public static RefusalReason named(String name) {
    for (RefusalReason reason : values()) {
      if (reason.name().equals(name)) {
        return reason;
      }
    }
    return UNSPECIFIED;
  }

  /**
   * Returns whether the refusal is permanent, so that the refused node stops. A retry cannot help:
   * either the refused node's data directory may lack promises that the node has made (rule N3), or
   * the node's release is too old (rule M11).
   */
  public boolean isPermanent() {
    return switch (this) {
      case OTHER_INCARNATION,
          LOWER_BOOT,
          COPIED_DIRECTORY,
          DIVERGED_DIRECTORY,
          SHORTER_LOG,
          TOO_OLD ->
          true;
      default -> false;
    };
  }

  /**
   * Returns whether the node was refused because it runs on a copy or an older version of its data
   * directory. The refused node must persist this refusal: otherwise repeated restarts could raise
   * its boot count until the peer accepts it. Returns false for a directory that was recreated from
   * scratch: the peer refuses its new random id (incarnation) regardless of the boot count, so that
   * refusal need not be persisted.
   */
  public boolean isCopy() {
    return isPermanent() && this != OTHER_INCARNATION && this != TOO_OLD;
  }
}
