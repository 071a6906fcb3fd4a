package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks histories of lists, one per key, to which unique values are appended. Takes time
 * proportional to the length of the input.
 *
 * <p>No search is necessary, because a read shows the order of the appends. Take the longest read
 * of a key. In every order that explains the history:
 *
 * <ul>
 *   <li>The values of the longest read were appended in that order, each by the only append with
 *       that value. Each value must therefore have an append that did not fail, and occur only
 *       once.
 *   <li>Every other read returns a prefix of the longest read. A read of n values comes after the
 *       nth append, and before the next one if there is one.
 *   <li>An append whose value is not in the longest read comes after all appends whose values are,
 *       and after all reads, because a read returns everything that was appended before it.
 * </ul>
 *
 * <p>This determines the order of all operations, with two exceptions: reads of the same length
 * have no append between them, and appends that no read shows are not ordered either. Both may take
 * any order among themselves. Appends with an unknown outcome that no read shows are left out: they
 * may never have taken effect, and because they would come after every read, the other operations
 * can be explained without them whenever they can be explained with them. Appends with an unknown
 * outcome that a read shows did take effect, and count as returning at infinity. Reads without an
 * answer show nothing and are left out.
 *
 * <p>No other order explains the answers. The history is therefore linearizable if and only if this
 * order respects real time, which {@link io.github.multipaxos.testkit.check.RealTimeOrder} checks.
 * Lists with different keys do not affect each other, and are checked separately.
 */
public final class ListAppend {

  private final Map<String, ListHistory> lists = new LinkedHashMap<>();

  private ListAppend() {}

  /**
   * Returns the first violation, with its operation, or empty if the history is linearizable.
   *
   * @param history the operations: {@code append} of a value, and {@code read}, which returns a
   *     list
   * @throws IllegalArgumentException if two appends to one list that did not fail have the same
   *     value, or if an operation is not supported
   */
  public static Optional<String> violationIn(RecordedHistory history) {
    ListAppend check = new ListAppend();
    Optional<String> inputError = check.add(history);
    if (inputError.isPresent()) {
      throw new IllegalArgumentException(inputError.get());
    }
    for (Map.Entry<String, ListHistory> list : check.lists.entrySet()) {
      String violation = list.getValue().violation();
      if (violation != null) {
        String part = list.getKey().isEmpty() ? "" : " in part " + list.getKey();
        return Optional.of("not linearizable" + part + ": " + violation);
      }
    }
    return Optional.empty();
  }

  /** Returns why the history cannot be checked, or empty if it can. */
  static Optional<String> inputErrorIn(RecordedHistory history) {
    return new ListAppend().add(history);
  }

  /** Returns why a call with this answer is not supported, or null if it is. */
  static @Nullable String inputErrorIn(Call call, @Nullable Answer answer) {
    return switch (call.op()) {
      case "read" ->
          answer == null || answer.value() == null || answer.value() instanceof List
              ? null
              : "a read must return a list, such as [1,2]";
      case "append" -> call.value() == null ? "an append must have a value" : null;
      default -> "a list supports append and read, not " + call.op();
    };
  }

  static boolean isRead(Call call) {
    return call.op().equals("read");
  }

  private Optional<String> add(RecordedHistory history) {
    for (Operation<Call, Answer> operation : history.failed()) {
      String inputError = inputErrorIn(operation.input(), null);
      if (inputError != null) {
        return Optional.of(operation.input() + ": " + inputError);
      } else if (!isRead(operation.input())) {
        list(operation).fail(operation);
      }
    }
    for (Operation<Call, Answer> operation : history.operations()) {
      String inputError = inputErrorIn(operation.input(), operation.output());
      inputError = inputError == null ? add(operation) : inputError;
      if (inputError != null) {
        return Optional.of(operation.input() + ": " + inputError);
      }
    }
    return Optional.empty();
  }

  private @Nullable String add(Operation<Call, Answer> operation) {
    if (!isRead(operation.input())) {
      Operation<Call, Answer> other = list(operation).append(operation);
      return other == null
          ? null
          : "the value is not unique, see "
              + other.input()
              + "; append each value to a list only once";
    }
    if (operation.isKnown()) {
      list(operation).read(operation);
    }
    return null;
  }

  private ListHistory list(Operation<Call, Answer> operation) {
    return lists.computeIfAbsent(operation.input().key(), key -> new ListHistory());
  }
}
