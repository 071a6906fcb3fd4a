package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import java.util.concurrent.CompletionException;

/** Says what the failure of a proposal means for the command of a session that it carried. */
public final class SessionAttempt {

  private SessionAttempt() {}

  /**
   * Returns the failure of the command. A node's plain {@code RESULT_LOST} says only that the
   * sessions got the command: the lost reply may have been their refusal.
   */
  public static Throwable failure(Throwable ofProposal) {
    Throwable cause =
        ofProposal instanceof CompletionException ? ofProposal.getCause() : ofProposal;
    return cause instanceof OutcomeUnknownException unknown
            && unknown.code().equals(ErrorCodes.RESULT_LOST)
        ? new OutcomeUnknownException(
            ErrorCodes.DEADLINE,
            "the command may have been applied; the node caught up from a snapshot or had no room,"
                + " and lacks the reply of the session")
        : ofProposal;
  }
}
