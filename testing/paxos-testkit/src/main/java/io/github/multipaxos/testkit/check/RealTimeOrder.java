package io.github.multipaxos.testkit.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a given order of operations respects real time: no operation may follow one that
 * was invoked only after it had returned.
 *
 * <p>Operations are added from first to last, either one at a time or in groups without a known
 * order. If no contradiction is found, sorting each group by invocation time yields an order that
 * respects real time. The reason: if one operation returns before another is invoked, it also has
 * the earlier invocation, and it is not in a later group. If a contradiction is found, no order
 * that keeps the groups respects real time. As everywhere in this package, operations that touch in
 * time count as simultaneous.
 *
 * <p>The check stores one operation, and examines each once.
 *
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 */
public final class RealTimeOrder<I, O> {

  /**
   * Two operations in the wrong order.
   *
   * @param <I> the input of an operation
   * @param <O> the output of an operation
   * @param ahead the operation that comes first in the given order
   * @param behind the operation that follows it, although it returned before {@code ahead} was
   *     invoked
   */
  public record Contradiction<I, O>(Operation<I, O> ahead, Operation<I, O> behind) {}

  private @Nullable Operation<I, O> latest;

  /** Creates an empty order. */
  public RealTimeOrder() {}

  /** Appends an operation. Returns the contradiction that it causes, or null. */
  public @Nullable Contradiction<I, O> append(Operation<I, O> operation) {
    Contradiction<I, O> contradiction = contradiction(operation);
    note(operation);
    return contradiction;
  }

  /**
   * Appends a group of operations whose order is not known. Returns the first contradiction that
   * one of them causes, or null.
   */
  public @Nullable Contradiction<I, O> append(List<Operation<I, O>> group) {
    for (Operation<I, O> operation : group) {
      Contradiction<I, O> contradiction = contradiction(operation);
      if (contradiction != null) {
        return contradiction;
      }
    }
    group.forEach(this::note);
    return null;
  }

  private @Nullable Contradiction<I, O> contradiction(Operation<I, O> operation) {
    return latest != null && operation.returnedNanos() < latest.invokedNanos()
        ? new Contradiction<>(latest, operation)
        : null;
  }

  private void note(Operation<I, O> operation) {
    if (latest == null || operation.invokedNanos() > latest.invokedNanos()) {
      latest = operation;
    }
  }
}
