package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.spi.ShortageException;

/** Recognizes a full disk in what the code of an application throws. */
public final class Shortages {

  private Shortages() {}

  /**
   * Returns whether this exception itself reports a shortage. Java has no type for ENOSPC and
   * EDQUOT, and the disk is not known here, so this reads a foreign text: that of the operating
   * system. If that is translated, the node stops as after any other failure, which is safe.
   */
  public static boolean isReportedBy(Throwable thrown) {
    String message = String.valueOf(thrown.getMessage());
    return thrown instanceof ShortageException
        || message.contains("No space left")
        || message.contains("quota exceeded");
  }
}
