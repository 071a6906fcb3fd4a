package io.github.multipaxos.node.state;

import io.github.multipaxos.model.CommandRun;

/** Receives the outcome of each command. */
public interface Outcomes<R> {
  /** Called with the result of a command after it has been applied. */
  void applied(CommandRun run, int index, R result);

  /**
   * Called for a command that is skipped, because it is a duplicate or is too old to be checked for
   * duplicates.
   */
  void skipped(CommandRun run, int index);

  /** Called for a command that an operator has had the cluster skip, and for its retries. */
  default void refused(CommandRun run, int index) {}

  /** Called for a command that is never applied, and must be checked again (rule C8). */
  default void dropped(CommandRun run, int index) {}

  /** Called for a command that is never applied, because its grant has ended (rule C12). */
  default void ungranted(CommandRun run, int index) {}
}
