package io.github.multipaxos.session;

/**
 * The limits for all sessions of a cluster. They affect which commands are rejected and which
 * results are cached, so they must be the same on every node and must never change during the life
 * of the cluster. A node refuses to restore a snapshot that was taken with different limits.
 *
 * @param maxBytes the approximate limit on the total size of all sessions and their results, both
 *     in memory and in a snapshot. Half of this budget is for sessions: when that half is full, no
 *     new session can be opened. The other half is for results: when it is full, the oldest results
 *     are dropped
 * @param maxResultBytes the size of the largest result that is stored for retries. For a larger
 *     result, the session remembers only that the command was applied
 * @param maxInFlightCommands the maximum number of commands in flight per session: a sequence
 *     number may exceed the last acknowledged one by at most this much. A higher value takes more
 *     memory for each session
 * @param maxTtlMillis the longest time to live of an idle session. A higher value lets a client
 *     stay idle or disconnected for longer, but abandoned sessions also occupy memory for longer
 */
public record SessionLimits(
    long maxBytes, int maxResultBytes, int maxInFlightCommands, long maxTtlMillis) {

  /** The approximate size of a session in bytes, excluding its cached results. */
  static final int SESSION_BYTES = 256;

  /** The approximate overhead of a cached result in bytes, excluding its payload. */
  static final int SEQUENCE_BYTES = 224;

  /** A session needs a bit for each wide command, so eight bytes of {@link #SEQUENCE_BYTES}. */
  private static final int WIDE_FACTOR = 64;

  private static final int MAX_IN_FLIGHT = 1 << 16;
  private static final long MAX_TTL_MILLIS = 3650L * 24 * 60 * 60 * 1000;

  /**
   * Checks that each limit is in its range, and that {@code maxBytes} is enough for at least one
   * session.
   */
  public SessionLimits {
    require(
        maxInFlightCommands >= 1 && maxInFlightCommands <= MAX_IN_FLIGHT,
        "maxInFlightCommands must be 1 to " + MAX_IN_FLIGHT + ", was " + maxInFlightCommands);
    require(
        maxBytes / 2 >= sessionBytes(maxInFlightCommands),
        "maxBytes must be at least "
            + 2 * sessionBytes(maxInFlightCommands)
            + " for a single session with maxInFlightCommands="
            + maxInFlightCommands
            + ", was "
            + maxBytes);
    require(
        maxResultBytes >= 0 && maxResultBytes <= maxBytes / 2,
        "maxResultBytes must be 0 to half of maxBytes, was " + maxResultBytes);
    require(
        maxTtlMillis >= 1 && maxTtlMillis <= MAX_TTL_MILLIS,
        "maxTtlMillis must be 1 to " + MAX_TTL_MILLIS + ", was " + maxTtlMillis);
  }

  private static void require(boolean holds, String detail) {
    if (!holds) {
      throw new IllegalArgumentException(detail);
    }
  }

  private static long sessionBytes(int maxInFlightCommands) {
    return SESSION_BYTES + (long) maxInFlightCommands * SEQUENCE_BYTES;
  }

  /**
   * Returns the default limits: 64 MiB in total (about 4,500 sessions), 64 KiB per result, 32
   * commands in flight per session, and a time to live of at most one hour.
   */
  public static SessionLimits defaults() {
    return new SessionLimits(64L << 20, 64 << 10, 32, 60L * 60 * 1000);
  }

  /** Returns a copy with a different {@link #maxBytes}. */
  public SessionLimits withMaxBytes(long bytes) {
    return new SessionLimits(bytes, maxResultBytes, maxInFlightCommands, maxTtlMillis);
  }

  /** Returns a copy with a different {@link #maxResultBytes}. */
  public SessionLimits withMaxResultBytes(int bytes) {
    return new SessionLimits(maxBytes, bytes, maxInFlightCommands, maxTtlMillis);
  }

  /** Returns a copy with a different {@link #maxInFlightCommands}. */
  public SessionLimits withMaxInFlightCommands(int sequences) {
    return new SessionLimits(maxBytes, maxResultBytes, sequences, maxTtlMillis);
  }

  /** Returns a copy with a different {@link #maxTtlMillis}. */
  public SessionLimits withMaxTtlMillis(long millis) {
    return new SessionLimits(maxBytes, maxResultBytes, maxInFlightCommands, millis);
  }

  /**
   * Returns the maximum number of open sessions. Each session counts against {@link #maxBytes} as
   * if it had {@link #maxInFlightCommands} commands in flight.
   */
  public long maxSessions() {
    return maxBytes / 2 / sessionBytes(maxInFlightCommands);
  }

  /**
   * Returns by how much the sequence number of a {@linkplain SessionRequest#wide wide} request may
   * exceed the acknowledged one: 64 times {@link #maxInFlightCommands}. Each result of a session
   * beyond {@code maxInFlightCommands} counts 224 bytes more against {@link #maxCachedBytes}.
   */
  public int maxWideCommands() {
    return WIDE_FACTOR * maxInFlightCommands;
  }

  /** Returns the maximum total size of the stored results of all sessions, in bytes. */
  public long maxCachedBytes() {
    return maxBytes / 2;
  }
}
