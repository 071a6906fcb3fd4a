package io.github.multipaxos.commit;

/** The {@linkplain io.github.multipaxos.Coded codes} that a {@link Transaction} adds. */
public final class CommitCodes {

  /**
   * A resource refused the work, for instance for a constraint or a conflict. The transaction is
   * rolled back, and rejected with the reason {@code MEMBERS_UNCHANGED}. Retry only if the cause
   * was a conflict with another transaction.
   */
  public static final String VOTED_AGAINST = "VOTED_AGAINST";

  /**
   * A resource could not be reached, or failed. The transaction is rolled back, and rejected with
   * the reason {@code OVERLOADED}: retry when the resource works. But if its only branch failed in
   * the commit, the outcome is unknown, with the reason {@code DEADLINE}.
   */
  public static final String RESOURCE_FAILED = "RESOURCE_FAILED";

  /**
   * The cluster did not confirm the decision, or that a branch has followed it. The outcome is
   * unknown, usually with the reason {@code DEADLINE}, and resolvers end the open branches alike.
   * Retry only if the transaction is safe to repeat.
   */
  public static final String COMMIT_UNCONFIRMED = "COMMIT_UNCONFIRMED";

  /**
   * A resource ended its branch against the decision, or may have: all, some or none of the work is
   * committed. The outcome is unknown, with the reason {@code DEADLINE}. Do not retry, but repair
   * the data. {@link AtomicCommit#inDoubt} lists the transaction for an operator.
   */
  public static final String HEURISTIC = "HEURISTIC";

  private CommitCodes() {}
}
