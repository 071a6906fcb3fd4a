package io.github.multipaxos.request;

import io.github.multipaxos.Moment;
import org.jspecify.annotations.Nullable;

/**
 * A request that reads the state of a {@code TableMachine}. A client sends it with {@code call}.
 *
 * <p>If a query throws, changes a table or draws a token, its caller gets a {@code
 * RefusedException} with the code {@code INVALID}, and the member logs the cause, at most once a
 * minute. A {@code RefusedException} of your own keeps its code, and is not logged. A query with an
 * undeclared null works on the client of a member, but fails on a remote client and in a {@code
 * TestCluster}.
 *
 * <p>All groups of a host share {@code query-threads} threads. If 1,024 queries wait for one, the
 * member rejects further ones as {@code OVERLOADED}. Urgent queries have 64 further places, and get
 * the next free thread. A query that waits for long repeats its read, and so sees a later state.
 *
 * <p>When a query has timed out, or its connection or its replica has closed, its tables throw an
 * exception. That ends a scan. Nothing ends a loop that reads no table.
 *
 * @param <S> the type of the state
 * @param <T> the result: a record, a scalar, a collection, an {@code Optional} or {@code Void}
 */
public interface Query<S, T extends @Nullable Object> {

  /**
   * Runs on one member, while that goes on applying commands. An exception refuses the query.
   *
   * @param state a read-only version, whose tables throw once the query has ended or timed out
   */
  T readFrom(S state, Moment at);
}
