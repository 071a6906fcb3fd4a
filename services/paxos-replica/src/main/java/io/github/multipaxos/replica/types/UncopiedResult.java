package io.github.multipaxos.replica.types;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;

/**
 * Takes the place of a result that cannot be copied. It is no record, so that the hash of the
 * results, which replicas compare, leaves it out.
 */
public final class UncopiedResult {

  private final RuntimeException cause;

  public UncopiedResult(RuntimeException cause) {
    this.cause = cause;
  }

  RuntimeException cause() {
    return cause;
  }

  /** Returns what the caller gets, as a client does if a result cannot be encoded. */
  public OutcomeUnknownException failure() {
    return new OutcomeUnknownException(
        ErrorCodes.CODEC_FAILED,
        "the command was applied, but its result cannot be copied; correct the result ("
            + cause
            + ")");
  }
}
