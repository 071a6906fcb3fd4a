package io.github.multipaxos.testkit.check;

import java.util.List;

/**
 * The result of a check. Only {@link Legal} is a success. {@link Inconclusive} means that nothing
 * was shown, so a test that accepts it tests nothing.
 *
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 */
public sealed interface Verdict<I, O> {

  /** Returns whether the history was shown to be linearizable. */
  default boolean isLegal() {
    return this instanceof Legal;
  }

  /**
   * Requires that the history was shown to be linearizable.
   *
   * @throws AssertionError otherwise, with the details of the verdict
   */
  default void requireLegal() {
    if (!isLegal()) {
      throw new AssertionError(toString());
    }
  }

  /**
   * The history is linearizable.
   *
   * @param <I> the input of an operation
   * @param <O> the output of an operation
   * @param steps how many times the search tried an operation
   */
  record Legal<I, O>(long steps) implements Verdict<I, O> {}

  /**
   * The history is not linearizable.
   *
   * @param <I> the input of an operation
   * @param <O> the output of an operation
   * @param part the part of the state that shows the violation
   * @param prefix a valid order of the longest prefix of the history that is linearizable. It
   *     contains every operation that returned before {@code stuck} did
   * @param state the state after {@code prefix}
   * @param stuck the operation that cannot come next: neither after {@code prefix}, nor after any
   *     other order of the operations that were invoked before it returned. (Those that returned
   *     later than {@code stuck} may be left out of such an order.)
   */
  record Illegal<I, O>(
      Object part, List<Operation<I, O>> prefix, Object state, Operation<I, O> stuck)
      implements Verdict<I, O> {

    private static final int SHOWN = 20;

    /** Copies the list. */
    public Illegal {
      prefix = List.copyOf(prefix);
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder("not linearizable in part ").append(part);
      int skipped = Math.max(0, prefix.size() - SHOWN);
      text.append("\nlongest prefix of the history that is linearizable, in a valid order:");
      text.append(skipped > 0 ? "\n  … " + skipped + " operations" : "");
      prefix.stream().skip(skipped).forEach(operation -> text.append("\n  ").append(operation));
      text.append("\nthe state is then ")
          .append(state)
          .append(", and this operation cannot follow:");
      return text.append("\n  ").append(stuck).toString();
    }
  }

  /**
   * The check exceeded its budget.
   *
   * @param <I> the input of an operation
   * @param <O> the output of an operation
   * @param part the part of the state that was being checked
   * @param reason the limit that was exceeded
   * @param steps how many times the search tried an operation
   */
  record Inconclusive<I, O>(Object part, String reason, long steps) implements Verdict<I, O> {
    @Override
    public String toString() {
      return "no verdict: the check of part "
          + part
          + " stopped after "
          + steps
          + " steps, because "
          + reason
          + "; record a shorter history, use more keys, or allow a larger budget";
    }
  }
}
