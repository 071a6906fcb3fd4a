package io.github.multipaxos.node.peers;

/**
 * Why a member is not up to date, in its own words (rule K5). An {@link Echo} carries the ordinal,
 * so a new constant goes to the end, and a release that does not know it reads {@link #UNKNOWN}.
 */
public enum Lag {

  /** The member sends echoes, with a cause that this release lacks. */
  UNKNOWN("lags for a cause that this release does not know"),

  /** No echo has arrived lately: the member is down, hangs, or is reached only through a relay. */
  SILENT("says nothing; check that it runs, and is connected"),

  /** The member is up to date. */
  NONE("is up to date"),

  /** The member's state machine reads a snapshot, and applies nothing meanwhile. */
  RESTORING("restores a snapshot"),

  /** The member has more of the log than its state machine has applied. */
  REPLAYING("replays its log"),

  /** The member fetches the decrees that it lacks. */
  FETCHING_LOG("fetches the log"),

  /** The member fetches a snapshot, and applies nothing meanwhile. */
  FETCHING_SNAPSHOT("fetches a snapshot"),

  /** The member has failed to store the snapshot that it needs, and tries again. */
  CANNOT_STORE_SNAPSHOT("cannot store the snapshot that it needs; check its disk"),

  /** The member lacks the disk space or the file descriptors for more of the log. */
  CANNOT_STORE_LOG("cannot store its log; check its disk and its file descriptors"),

  /** The member cannot tell how much it lacks. */
  NO_LEADER("knows no leader");

  private static final Lag[] ALL = values();

  private final String words;

  Lag(String words) {
    this.words = words;
  }

  static Lag ofCode(int code) {
    return code < ALL.length ? ALL[code] : UNKNOWN;
  }

  @SuppressWarnings("EnumOrdinal") // EchoTest fixes the order
  byte code() {
    return (byte) ordinal();
  }

  /** Returns the rest of a sentence that begins with the member. */
  public String words() {
    return words;
  }
}
