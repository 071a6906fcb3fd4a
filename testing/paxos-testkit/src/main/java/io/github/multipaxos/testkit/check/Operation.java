package io.github.multipaxos.testkit.check;

import org.jspecify.annotations.Nullable;

/**
 * An operation of one client, with its outcome. Operations that certainly did not take effect are
 * not part of a history.
 *
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 * @param process the client; used only in messages
 * @param input the input
 * @param output the output; null if the outcome is unknown: the operation may take effect at any
 *     time after its invocation, or never
 * @param invokedNanos the time of the invocation, on a monotonic clock that all operations share
 * @param returnedNanos the time of the return; {@link #NEVER} if the output is null
 */
public record Operation<I, O>(
    int process, I input, @Nullable O output, long invokedNanos, long returnedNanos) {

  /** The return time of an operation with an unknown outcome. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Requires that the operation returns after its invocation, and never if it has no output. */
  public Operation {
    if (returnedNanos < invokedNanos) {
      throw new IllegalArgumentException(
          "process " + process + ": " + input + " returns before it is invoked");
    }
    if ((output == null) != (returnedNanos == NEVER)) {
      throw new IllegalArgumentException(
          "process "
              + process
              + ": "
              + input
              + " must have the return time NEVER if and only if its output is null");
    }
  }

  /** Returns an operation with an unknown outcome. */
  public static <I, O> Operation<I, O> unknown(int process, I input, long invokedNanos) {
    return new Operation<>(process, input, null, invokedNanos, NEVER);
  }

  /** Returns whether the outcome is known. */
  public boolean isKnown() {
    return output != null;
  }

  /** Returns a text such as {@code process 3: Read[key=x] -> Found[...] at 120..340 ns}. */
  @Override
  public String toString() {
    return "process "
        + process
        + ": "
        + input
        + (isKnown() ? " -> " + output : " -> unknown")
        + " at "
        + invokedNanos
        + (isKnown() ? ".." + returnedNanos : "..")
        + " ns";
  }
}
