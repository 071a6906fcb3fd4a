package io.github.multipaxos.commit;

/** The {@linkplain io.github.multipaxos.Coded codes} that a {@link Transaction} adds. */
public final class CommitCodes {

  /**
   * A resource refused the work, for instance for a constraint or a conflict, and the transaction
   * is rolled back. The same work may be refused again, so the reason is {@code MEMBERS_UNCHANGED}.
   */
  public static final String VOTED_AGAINST = "VOTED_AGAINST";

  /**
   * A resource could not be reached, or failed. The transaction is rolled back, with the reason
   * {@code OVERLOADED}; or, if its only branch failed in the commit, the outcome is unknown, with
   * the reason {@code DEADLINE}.
   */
  public static final String RESOURCE_FAILED = "RESOURCE_FAILED";

  /**
   * The cluster did not confirm the decision, or that a branch has followed it. The outcome is
   * unknown, and resolvers end the open branches alike.
   */
  public static final String COMMIT_UNCONFIRMED = "COMMIT_UNCONFIRMED";

  /**
   * A resource ended its branch against the decision, or may have: all, some or none of the work is
   * committed. {@link AtomicCommit#inDoubt} lists the transaction for an operator. The outcome is
   * unknown, with the reason {@code DEADLINE}.
   */
  public static final String HEURISTIC = "HEURISTIC";

  private CommitCodes() {}
}
