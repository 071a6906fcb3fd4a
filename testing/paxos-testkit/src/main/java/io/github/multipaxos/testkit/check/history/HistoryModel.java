package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Budget;
import io.github.multipaxos.testkit.check.Linearizability;
import io.github.multipaxos.testkit.check.Model;
import io.github.multipaxos.testkit.check.Operation;
import io.github.multipaxos.testkit.check.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The built-in models for histories in files. Each constant checks a history against one model. */
public enum HistoryModel {
  /** Searches for an order that {@link Register} allows. */
  REGISTER(
      history -> inputErrorIn(history, Register::inputErrorIn),
      (history, budget) -> search(new Register(), history, budget)),
  /** Applies {@link ListAppend}, which takes linear time and needs no budget. */
  LIST_APPEND(
      ListAppend::inputErrorIn,
      (history, budget) ->
          ListAppend.violationIn(history)
              .map(violation -> new Result(Linearizable.NO, violation))
              .orElse(new Result(Linearizable.YES, ""))),
  /** Searches for an order that {@link CounterHistory} allows. */
  COUNTER(
      history -> inputErrorIn(history, CounterHistory::inputErrorIn),
      (history, budget) -> search(new CounterHistory(), history, budget));

  private final Function<RecordedHistory, Optional<String>> inputError;
  private final Check check;

  HistoryModel(Function<RecordedHistory, Optional<String>> inputError, Check check) {
    this.inputError = inputError;
    this.check = check;
  }

  private interface Check {
    Result check(RecordedHistory history, Budget budget);
  }

  private interface InputRule {
    @Nullable String of(Call call, @Nullable Answer answer);
  }

  /** Tells whether a history is linearizable. */
  public enum Linearizable {
    /** The history is linearizable. */
    YES,
    /** The history is not linearizable. */
    NO,
    /** The check exceeded its budget, or the history has nothing to check. */
    UNKNOWN
  }

  /**
   * The result of a check.
   *
   * @param linearizable whether the history is linearizable
   * @param why the violation, or why the result is unknown; empty if the history is linearizable
   */
  public record Result(Linearizable linearizable, String why) {}

  /** Returns the name of the model, as on the command line. */
  public String modelName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the first operation that the model does not support, with the reason, or why the
   * history has nothing to check; empty if it can be checked.
   */
  public Optional<String> inputErrorIn(RecordedHistory history) {
    return inputError.apply(history).or(() -> nothingToCheckIn(history));
  }

  /** Checks a history for which {@link #inputErrorIn} returns empty. */
  public Result check(RecordedHistory history, Budget budget) {
    return nothingToCheckIn(history)
        .map(why -> new Result(Linearizable.UNKNOWN, why))
        .orElseGet(() -> check.check(history, budget));
  }

  /** Returns why even a broken system would pass with this history, or empty. */
  private static Optional<String> nothingToCheckIn(RecordedHistory history) {
    if (history.operations().stream().noneMatch(Operation::isKnown)) {
      return Optional.of(
          "no operation has an ok event, so there is nothing to check; record a run in which operations succeed");
    }
    List<Operation<Call, Answer>> all = all(history);
    if (all.stream().anyMatch(it -> it.input().op().equals("write"))
        && all.stream().noneMatch(HistoryModel::hasValue)) {
      return Optional.of(
          "no event has a value, so there is nothing to check; record what is written and read in the field \"value\"");
    }
    return Optional.empty();
  }

  private static boolean hasValue(Operation<Call, Answer> operation) {
    Answer answer = operation.output();
    return operation.input().value() != null || (answer != null && answer.value() != null);
  }

  private static Optional<String> inputErrorIn(RecordedHistory history, InputRule inputError) {
    for (Operation<Call, Answer> operation : all(history)) {
      String found = inputError.of(operation.input(), operation.output());
      if (found != null) {
        return Optional.of(operation.input() + ": " + found);
      }
    }
    return Optional.empty();
  }

  private static List<Operation<Call, Answer>> all(RecordedHistory history) {
    return Stream.concat(history.operations().stream(), history.failed().stream()).toList();
  }

  private static <S> Result search(
      Model<S, Call, Answer> model, RecordedHistory history, Budget budget) {
    Verdict<Call, Answer> verdict =
        Linearizability.of(model).within(budget).check(history.operations());
    if (verdict.isLegal()) {
      return new Result(Linearizable.YES, "");
    }
    boolean isIllegal = verdict instanceof Verdict.Illegal;
    return new Result(isIllegal ? Linearizable.NO : Linearizable.UNKNOWN, verdict.toString());
  }
}
