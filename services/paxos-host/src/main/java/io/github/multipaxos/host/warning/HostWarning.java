package io.github.multipaxos.host.warning;

/**
 * Something that a host waits for, or that an operator should correct.
 *
 * @param kind what is the matter, on which the code decides
 * @param text what is the matter, as a sentence that no code reads
 */
public record HostWarning(Kind kind, String text) {

  /** The warnings that the code tells apart. */
  public enum Kind {
    /** The host waits to found a group, for which it needs the other first members. */
    FOUNDING,
    /** The host waits to join a group that exists. */
    JOINING,
    /** The host leads, and a joining member waits for another member that may yet catch up. */
    HELD_UP,
    /** The application has not started a group that has settings, or data on other hosts. */
    UNSTARTED,
    OTHER
  }

  /** Returns a warning of the kind {@link Kind#OTHER}. */
  public static HostWarning other(String text) {
    return new HostWarning(Kind.OTHER, text);
  }

  /** Returns whether the host waits for a group, as the first pod of a healthy fleet does. */
  public boolean isWait() {
    return kind == Kind.FOUNDING || kind == Kind.JOINING || kind == Kind.HELD_UP;
  }
}
