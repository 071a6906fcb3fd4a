package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.Bytes;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks that a codec preserves results or events (invariant U2). */
interface RoundTrip {

  /**
   * Throws a {@link SimulationFailure} unless the value comes back equal.
   *
   * @param what says where the value comes from
   */
  void check(@Nullable Object value, Supplier<String> what);

  /**
   * Returns the check for a codec.
   *
   * @param given the application's codec; null to check nothing
   */
  static <T> RoundTrip of(@Nullable Codec<T> given) {
    if (given == null) {
      return (value, what) -> {};
    }
    Codec<T> codec = given.withNulls();
    return (value, what) -> check(codec, value, what);
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // a codec that refuses the value is reported
  private static <T> void check(Codec<T> codec, @Nullable Object value, Supplier<String> what) {
    T copy;
    String step = "encode";
    try {
      byte[] bytes = Objects.requireNonNull(codec.encode((T) value), "encode() returned null");
      step = "decode";
      copy = codec.decode(Bytes.wrap(bytes).buffer());
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      throw new SimulationFailure(
          "U2", "the codec cannot " + step + " " + what.get() + ": " + e, e);
    }
    if (!Objects.deepEquals(copy, value)) {
      throw new SimulationFailure(
          "U2",
          "the codec does not preserve " + what.get() + ": " + value + " is decoded as " + copy);
    }
  }
}
