package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Model;
import org.jspecify.annotations.Nullable;

/**
 * Models counters, one per key, with the operations {@code add} and {@code read}. A state is the
 * total, which starts at 0 and wraps around at 64 bits as a {@code long} does.
 */
public final class CounterHistory implements Model<Long, Call, Answer> {

  /** Creates the model. */
  public CounterHistory() {}

  @Override
  public Long initial() {
    return 0L;
  }

  @Override
  public Object part(Call call) {
    return call.key();
  }

  /** Returns why the model does not support a call with this answer, or null if it does. */
  static @Nullable String inputErrorIn(Call call, @Nullable Answer answer) {
    boolean isWithoutValue = answer == null || (call.op().equals("add") && answer.value() == null);
    if (!isWithoutValue && !(answer.value() instanceof Long)) {
      return "a counter returns 64-bit integers, not " + Texts.brief(answer.value());
    }
    return switch (call.op()) {
      case "read" -> null;
      case "add" ->
          call.value() instanceof Long ? null : "the value of an add must be a 64-bit integer";
      default -> "a counter supports add and read, not " + call.op();
    };
  }

  /**
   * The answer to an {@code add} is the new total or nothing, the answer to a {@code read} is the
   * total.
   */
  @Override
  public @Nullable Long after(Long total, Call call, @Nullable Answer answer) {
    boolean isAdd = call.op().equals("add");
    long next = isAdd && call.value() instanceof Long by ? total + by : total;
    boolean isWithoutValue = answer == null || (isAdd && answer.value() == null);
    return isWithoutValue || Long.valueOf(next).equals(answer.value()) ? next : null;
  }
}
