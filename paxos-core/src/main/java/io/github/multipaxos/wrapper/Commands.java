package io.github.multipaxos.wrapper;

import io.github.multipaxos.Moment;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands that sessions have admitted.
 *
 * @param <S> the id of a session, which this package does not know
 */
public interface Commands<C, S, R> {

  /** Applies a command, whose session is null if it has none. */
  R run(C command, @Nullable S session, Moment at);

  /** A state machine that has its sessions call another object, so that it is not in their way. */
  interface Owner<C, S, R> {
    /** Returns what applies the commands. */
    Commands<C, S, R> commandRunner();
  }
}
