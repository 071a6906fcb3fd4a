package io.github.multipaxos.coordination;

/** The {@linkplain io.github.multipaxos.Coded codes} that locks and the configuration add. */
public final class CoordinationCodes {

  /**
   * A lock that the operation needs is not held. The code comes in a {@link NotHeldException}.
   * Acquire the lock.
   */
  public static final String NOT_HELD = "NOT_HELD";

  /**
   * The configuration has no room for the entry until others are deleted. Waiting does not help, so
   * the request is rejected with the reason {@code MEMBERS_UNCHANGED}.
   */
  public static final String STORE_FULL = "STORE_FULL";

  /**
   * A lock, the session or the cluster has as many holders and waiters as its limit allows. The
   * request is rejected with the reason {@code OVERLOADED}. Release some locks, or retry later.
   */
  public static final String TOO_MANY_PERMITS = "TOO_MANY_PERMITS";

  private CoordinationCodes() {}
}
