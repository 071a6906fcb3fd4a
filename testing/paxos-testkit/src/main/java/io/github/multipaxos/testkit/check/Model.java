package io.github.multipaxos.testkit.check;

import org.jspecify.annotations.Nullable;

/**
 * Specifies the replicated state machine as a sequential program.
 *
 * <p>States are immutable values with {@code equals} and {@code hashCode}, because the search
 * stores them and returns to them. All methods are pure functions.
 *
 * @param <S> a state
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 */
public interface Model<S, I, O> {

  /** Returns the state before the first operation. */
  S initial();

  /**
   * Returns the state after an operation, or null if the operation cannot have this output in this
   * state.
   *
   * @param state the state before the operation
   * @param input the input of the operation
   * @param output the output; null if the outcome is unknown. Any output is then possible, and the
   *     result must not be null
   */
  @Nullable S after(S state, I input, @Nullable O output);

  /**
   * Returns the part of the state that {@code input} reads and writes, such as a key. Operations on
   * different parts must not affect each other. Each part is checked separately, which is faster by
   * orders of magnitude.
   */
  default Object part(I input) {
    return "all";
  }

  /** Returns the approximate size of a state in bytes, for the memory limit of a check. */
  default long stateBytes(S state) {
    return 64;
  }
}
