package io.github.multipaxos.spi;

/**
 * Why a transport has no connection with a peer.
 *
 * @param kind the kind of problem
 * @param reason what happened, for operators; for a refused connection, also how to fix it
 */
public record ConnectionProblem(Kind kind, String reason) {

  /** The kinds of problems. */
  public enum Kind {
    /** No connection could be opened, or it was lost. */
    UNREACHABLE,
    /**
     * The peer is running, but refuses this node, for instance because their cluster ids differ.
     */
    REFUSED_BY_PEER,
    /**
     * This node refuses the peer. The peer is running, or has stopped because the refusal is
     * permanent.
     */
    REFUSED;
  }

  /**
   * Returns whether either this node or the peer refuses the connection. Starting the peer does not
   * help then: an operator must fix the cause.
   */
  public boolean isRefusal() {
    return kind != Kind.UNREACHABLE;
  }

  /**
   * Returns the problem as a sentence.
   *
   * @param peer names the peer, such as {@code node 2}
   */
  public String describe(String peer) {
    return switch (kind) {
          case UNREACHABLE -> peer + " is unreachable: ";
          case REFUSED_BY_PEER -> peer + " runs, but refuses this node: ";
          case REFUSED -> "this node refuses " + peer + ": ";
        }
        + reason;
  }
}
