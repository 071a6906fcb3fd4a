package io.github.multipaxos.client.port;

/**
 * A failure as a caller over HTTP learns it.
 *
 * @param status the status of the answer
 * @param code what happened, for programs
 * @param detail what happened and what to do, for people
 * @param retrySeconds the header {@code Retry-After}; 0 for none
 * @param mayBeApplied false only if the command has certainly changed nothing
 */
public record Problem(
    int status, String code, String detail, long retrySeconds, boolean mayBeApplied) {

  /** Returns the problem of a request that has changed nothing, and that a pause does not cure. */
  public static Problem refused(int status, String code, String detail) {
    return new Problem(status, code, detail, 0, false);
  }

  /** Returns the problem of a request that has changed nothing, and may succeed after a pause. */
  public static Problem later(String code, String detail, long seconds) {
    return new Problem(503, code, detail, Math.max(1, seconds), false);
  }

  /** Returns the problem of a command that may have been applied. */
  public static Problem unknown(int status, String code, String detail) {
    return new Problem(status, code, detail, 0, true);
  }
}
