package io.github.multipaxos.log.format;

import io.github.multipaxos.files.FileSnapshots;

/** Recognizes what the library keeps for the operator in a data directory, beside the log. */
public final class KeptFiles {

  /** The file which says from where a restore, recovery or migration took the log. */
  public static final String ORIGIN = "origin.txt";

  private KeptFiles() {}

  /** Returns whether this is such a file or directory. */
  public static boolean isKept(String name) {
    return name.equals(ORIGIN)
        || name.equals(LogFormat.RETIRED)
        || name.startsWith(FileSnapshots.EARLIER_STORE);
  }
}
