package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Model;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Models registers, one per key, with the operations {@code read}, {@code write} and {@code cas}
 * (compare-and-set). A state is the value; it is empty before the first write, and while the value
 * is null.
 */
public final class Register implements Model<Optional<Object>, Call, Answer> {

  /** Creates the model. */
  public Register() {}

  @Override
  public Optional<Object> initial() {
    return Optional.empty();
  }

  @Override
  public Object part(Call call) {
    return call.key();
  }

  /** Returns why the model does not support a call with this answer, or null if it does. */
  static @Nullable String inputErrorIn(Call call, @Nullable Answer answer) {
    return switch (call.op()) {
      case "read", "write" -> null;
      case "cas" -> misuseOfCas(call, answer);
      default -> "a register supports read, write and cas, not " + call.op();
    };
  }

  private static @Nullable String misuseOfCas(Call call, @Nullable Answer answer) {
    if (!(call.value() instanceof List<?> pair && pair.size() == 2)) {
      return "the value of a cas must be [expected,new]";
    }
    boolean isAnswer =
        answer == null || answer.value() == null || answer.value() instanceof Boolean;
    return isAnswer
        ? null
        : "a cas returns true, false or nothing, not " + Texts.brief(answer.value());
  }

  @Override
  public @Nullable Optional<Object> after(
      Optional<Object> state, Call call, @Nullable Answer answer) {
    return switch (call.op()) {
      case "write" -> Optional.ofNullable(call.value());
      case "read" ->
          answer == null || Objects.equals(answer.value(), state.orElse(null)) ? state : null;
      default -> cas(state, (List<?>) Objects.requireNonNull(call.value()), answer);
    };
  }

  /** The answer is {@code true} or nothing if the value has changed, and {@code false} if not. */
  private static @Nullable Optional<Object> cas(
      Optional<Object> state, List<?> pair, @Nullable Answer answer) {
    boolean changes = Objects.equals(pair.get(0), state.orElse(null));
    boolean isReportedChanged = answer == null ? changes : !Boolean.FALSE.equals(answer.value());
    if (changes != isReportedChanged) {
      return null;
    }
    return changes ? Optional.ofNullable(pair.get(1)) : state;
  }
}
