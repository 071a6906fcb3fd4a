package io.github.multipaxos.request;

import io.github.multipaxos.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A request that reads the state of a {@code TableMachine}. A client sends it with {@code call}.
 *
 * @param <S> the type of the state
 * @param <T> the result: a record, a scalar, a collection, an {@code Optional} or {@code Void}
 * @since 0.1.0
 */
public interface Query<S, T extends @Nullable Object> {

  /**
   * Runs on one member, while that goes on applying commands. An exception refuses the query.
   *
   * @param state a read-only version, whose tables throw once the query has ended or timed out
   */
  T readFrom(S state, Moment at);
}
