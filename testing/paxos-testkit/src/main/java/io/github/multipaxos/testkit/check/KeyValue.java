package io.github.multipaxos.testkit.check;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Models a key-value store in which each operation concerns one key. A state is the value of one
 * key, and is empty while the key does not exist. With a single key the model is a register.
 */
public final class KeyValue implements Model<Optional<String>, KeyValue.Input, KeyValue.Output> {

  /** The input of an operation. */
  public sealed interface Input {
    /** Returns the key that the operation reads or writes. */
    String key();
  }

  /**
   * Reads the value; answered by {@link Found}.
   *
   * @param key the key
   */
  public record Read(String key) implements Input {}

  /**
   * Sets the value; answered by {@link Done}.
   *
   * @param key the key
   * @param value the new value
   */
  public record Write(String key, String value) implements Input {}

  /**
   * Sets the value if the current value is {@code expected}; answered by {@link Changed}.
   *
   * @param key the key
   * @param expected the expected value; empty if the key must not exist
   * @param value the new value
   */
  public record CompareAndSet(String key, Optional<String> expected, String value)
      implements Input {}

  /**
   * Adds to the value; a key that does not exist counts as 0. Answered by {@link Number} with the
   * sum, or by {@link NotANumber} if the value or the sum is not a {@code long}.
   *
   * @param key the key
   * @param by the number to add
   */
  public record Increment(String key, long by) implements Input {}

  /**
   * Appends to the value; a key that does not exist counts as the empty string. Answered by {@link
   * Number} with the new length in characters.
   *
   * @param key the key
   * @param suffix the string to append
   */
  public record Append(String key, String suffix) implements Input {}

  /**
   * Removes the key; answered by {@link Changed}, true if it existed.
   *
   * @param key the key
   */
  public record Delete(String key) implements Input {}

  /** The output of an operation. */
  public sealed interface Output {}

  /**
   * The value of the key.
   *
   * @param value the value; empty if the key does not exist
   */
  public record Found(Optional<String> value) implements Output {}

  /** Confirms a write. */
  public record Done() implements Output {}

  /**
   * Reports whether the operation changed the store.
   *
   * @param changed whether it did
   */
  public record Changed(boolean changed) implements Output {}

  /**
   * A sum or a length.
   *
   * @param number the number
   */
  public record Number(long number) implements Output {}

  /**
   * Reports that the value is not a number, or that the sum would overflow; the value is unchanged.
   */
  public record NotANumber() implements Output {}

  private static final Done DONE = new Done();
  private static final NotANumber NOT_A_NUMBER = new NotANumber();

  private record ModelStep(Optional<String> state, Output output) {}

  /** Creates the model of an empty store. */
  public KeyValue() {}

  @Override
  public Optional<String> initial() {
    return Optional.empty();
  }

  @Override
  public Object part(Input input) {
    return input.key();
  }

  @Override
  public @Nullable Optional<String> after(
      Optional<String> state, Input input, @Nullable Output output) {
    ModelStep step = step(state, input);
    return output == null || output.equals(step.output()) ? step.state() : null;
  }

  @Override
  public long stateBytes(Optional<String> state) {
    return 64 + state.map(String::length).orElse(0);
  }

  /** Returns the answer of a store in the given state. */
  public Output answer(Optional<String> state, Input input) {
    return step(state, input).output();
  }

  private static ModelStep step(Optional<String> state, Input input) {
    if (input instanceof Read) {
      return new ModelStep(state, new Found(state));
    } else if (input instanceof Write write) {
      return new ModelStep(Optional.of(write.value()), DONE);
    } else if (input instanceof CompareAndSet cas) {
      boolean changes = state.equals(cas.expected());
      return new ModelStep(changes ? Optional.of(cas.value()) : state, new Changed(changes));
    } else if (input instanceof Increment increment) {
      return increment(state, increment.by());
    } else if (input instanceof Append append) {
      String value = state.orElse("") + append.suffix();
      return new ModelStep(Optional.of(value), new Number(value.length()));
    } else if (input instanceof Delete) {
      return new ModelStep(Optional.empty(), new Changed(state.isPresent()));
    }
    throw new IllegalArgumentException("unknown input: " + input);
  }

  private static ModelStep increment(Optional<String> state, long by) {
    try {
      long sum = Math.addExact(Long.parseLong(state.orElse("0")), by);
      return new ModelStep(Optional.of(Long.toString(sum)), new Number(sum));
    } catch (ArithmeticException | NumberFormatException e) {
      return new ModelStep(state, NOT_A_NUMBER);
    }
  }
}
