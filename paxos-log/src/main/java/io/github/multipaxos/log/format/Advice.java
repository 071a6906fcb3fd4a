package io.github.multipaxos.log.format;

/** The advice in error messages about damaged or missing files of the log. */
public final class Advice {

  /** The advice for a file that may be lost permanently. */
  public static final String IF_NOT_RESTORABLE =
      "If it cannot be restored, leave this node stopped and replace it by a new member: the other"
          + " nodes serve without it while a majority of all members is running";

  /** The advice for a damaged file without which the node does not start. */
  public static final String RESTORE =
      "check the disk and restore the file exactly as it was; do not truncate or delete it. "
          + IF_NOT_RESTORABLE;

  private Advice() {}
}
