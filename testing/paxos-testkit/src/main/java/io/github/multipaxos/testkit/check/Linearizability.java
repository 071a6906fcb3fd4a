package io.github.multipaxos.testkit.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks whether a history is linearizable: whether each operation can have taken effect at one
 * moment between its invocation and its return, so that the model gives the recorded answers in
 * that order.
 *
 * <p>The algorithm is that of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993) with
 * Lowe's memoization ("Testing for Linearizability", 2017), and runs separately for each part of
 * the state. An operation with an unknown outcome may take effect at any time after its invocation,
 * or never. If one operation returns in the nanosecond in which another is invoked, the two count
 * as simultaneous.
 *
 * @param <S> a state of the model
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 */
public final class Linearizability<S, I, O> {

  private final Model<S, I, O> model;
  private final Budget budget;

  private Linearizability(Model<S, I, O> model, Budget budget) {
    this.model = model;
    this.budget = budget;
  }

  /** Returns a checker with {@link Budget#defaults()}. */
  public static <S, I, O> Linearizability<S, I, O> of(Model<S, I, O> model) {
    return new Linearizability<>(model, Budget.defaults());
  }

  /** Returns a checker with another budget, which all parts of a history share. */
  public Linearizability<S, I, O> within(Budget budget) {
    return new Linearizability<>(model, budget);
  }

  /**
   * Checks a history. If one part is not linearizable and another could not be checked within the
   * budget, the verdict is {@link Verdict.Illegal}.
   *
   * @param operations the operations, in any order
   */
  public Verdict<I, O> check(List<Operation<I, O>> operations) {
    BudgetTracker tracker = new BudgetTracker(budget);
    Verdict<I, O> verdict = new Verdict.Legal<>(0);
    for (Map.Entry<Object, List<Operation<I, O>>> part : split(operations).entrySet()) {
      Verdict<I, O> found =
          new LinearizationSearch<>(model, part.getKey(), part.getValue(), tracker).run();
      tracker.resetMemory();
      if (found instanceof Verdict.Illegal) {
        return found;
      }
      verdict = verdict instanceof Verdict.Inconclusive ? verdict : found;
    }
    return verdict;
  }

  private Map<Object, List<Operation<I, O>>> split(List<Operation<I, O>> operations) {
    Map<Object, List<Operation<I, O>>> parts = new LinkedHashMap<>();
    for (Operation<I, O> operation : operations) {
      Object part = model.part(operation.input());
      parts.computeIfAbsent(part, absent -> new ArrayList<>()).add(operation);
    }
    return parts;
  }
}
