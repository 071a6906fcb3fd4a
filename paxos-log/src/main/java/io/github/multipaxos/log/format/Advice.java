package io.github.multipaxos.log.format;

/**
 * Instructions for the operator, used in error messages about damaged or missing files of the log.
 */
public final class Advice {

  /** Tells the operator to replace the node if a file cannot be restored. */
  public static final String IF_NOT_RESTORABLE =
      "If it cannot be restored, leave this node stopped and replace it by a new member: the other"
          + " nodes serve without it while a majority of all members is running";

  /**
   * Tells the operator to restore a damaged or missing file that the node needs in order to start.
   */
  public static final String RESTORE =
      "check the disk and restore the file exactly as it was; do not truncate or delete it. "
          + IF_NOT_RESTORABLE;

  /** Tells the operator what to do with a data directory that commit 21edcbc wrote. */
  public static final String MIGRATE =
      "stop all members, and convert their data directories with 'paxos migrate DIR... --to NEW"
          + " --cluster NAME' (docs/operate/old-formats.md)";

  private Advice() {}
}
