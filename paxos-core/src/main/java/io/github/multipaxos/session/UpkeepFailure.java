package io.github.multipaxos.session;

import io.github.multipaxos.failure.NotSkippable;
import io.github.multipaxos.wrapper.Rerun;

/**
 * Says that application code has thrown while it did not work on the command at hand. Skipping that
 * command would not help, and would refuse one that an earlier attempt may have applied.
 */
final class UpkeepFailure extends IllegalStateException implements NotSkippable {

  private static final long serialVersionUID = 1L;

  private UpkeepFailure(String where, Throwable cause) {
    super(where + " threw " + cause, cause);
  }

  /** Returns the exception to throw, or throws an error that affects the whole process. */
  static UpkeepFailure in(String where, Throwable cause) {
    if (cause instanceof VirtualMachineError fatal && !(cause instanceof StackOverflowError)) {
      throw fatal;
    } else if (cause instanceof Rerun rerun) {
      throw rerun;
    }
    return new UpkeepFailure(where, cause);
  }
}
