package io.github.multipaxos.node.base;

import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.wrapper.QueryPool;
import java.util.List;
import java.util.Optional;

/**
 * The settings that bound a state machine of tables.
 *
 * @param stackBytes the stack of a call's second run (rule BD2)
 * @param maxBytes the size from which on the member is full (rule BD5); 0 for no limit, or {@link
 *     #BY_HEAP}
 * @param failedCalls the calls that fail without running (rule BD11)
 * @param queries runs the typed queries (rule SV5)
 */
public record TableLimits(
    long stackBytes, long maxBytes, List<CallName> failedCalls, QueryPool queries) {

  /** Lets the limit follow from the size of the heap. */
  public static final long BY_HEAP = -1;

  public static final TableLimits DEFAULT =
      new TableLimits(LargeStack.DEFAULT_CALL_BYTES, BY_HEAP, List.of(), QueryPool.COMMON);

  /** Returns the size if a thread can have such a stack, and throws otherwise. */
  public static long checkedStack(long bytes) {
    if (bytes < 1 << 20 || bytes > 1 << 30) {
      throw new IllegalArgumentException("expected a size from 1MiB to 1GiB, such as 16MiB");
    }
    return bytes;
  }

  /** Returns a warning if the limit would not protect a heap of this size. */
  public Optional<String> warning(long heapBytes) {
    return maxBytes <= heapBytes / 10 * 7
        ? Optional.empty()
        : Optional.of(
            "tables.max-bytes is "
                + (maxBytes >> 20)
                + " MiB, so the heap of "
                + (heapBytes >> 20)
                + " MiB would be full first; set it to about a third of the heap, or raise -Xmx");
  }
}
