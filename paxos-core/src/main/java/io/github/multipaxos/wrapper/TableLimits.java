package io.github.multipaxos.wrapper;

import io.github.multipaxos.failure.LargeStack;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The settings that bound a state machine of tables.
 *
 * @param stackBytes the stack of a call's second run (rule BD2)
 * @param maxBytes the size from which on the member is full (rule BD5); 0 for no limit, or {@link
 *     #BY_HEAP}
 * @param failedCalls the calls that fail without running (rule BD11)
 * @param queryThreads how many typed queries run at once (rule SV5)
 * @param shared what the groups of a host have in common, such as the threads for those queries
 * @param isOnDisk whether the rows are on disk (rule ST1)
 * @param memoryBytes the budget of all tables on disk in the process (rule ST9)
 * @param slowRequest the time from which a request is logged, also one of a {@code RecordMachine}
 */
public record TableLimits(
    long stackBytes,
    long maxBytes,
    List<CallName> failedCalls,
    int queryThreads,
    Extensions shared,
    boolean isOnDisk,
    long memoryBytes,
    Duration slowRequest) {
  /** The default of the setting {@code tables.memory}. */
  public static final long DEFAULT_MEMORY_BYTES = 256 << 20;

  /** Lets the limit follow from the size of the heap. */
  public static final long BY_HEAP = -1;

  public static final int DEFAULT_QUERY_THREADS =
      Math.max(2, Runtime.getRuntime().availableProcessors() / 2);

  /** Returns the limits of a node without settings. */
  public static TableLimits defaults() {
    return new TableLimits(
        LargeStack.DEFAULT_CALL_BYTES,
        BY_HEAP,
        List.of(),
        DEFAULT_QUERY_THREADS,
        new Extensions(),
        false,
        DEFAULT_MEMORY_BYTES,
        CommandTimer.DEFAULT_THRESHOLD);
  }

  /** Returns the size if a thread can have such a stack, and throws otherwise. */
  public static long checkedStack(long bytes) {
    if (bytes < 1 << 20 || bytes > 1 << 30) {
      throw new IllegalArgumentException("expected a size from 1MiB to 1GiB, such as 16MiB");
    }
    return bytes;
  }

  /** Returns whether a value of {@code tables.store} names the disk. */
  public static boolean namesDisk(String store) {
    return switch (store.strip().toLowerCase(Locale.ROOT)) {
      case "disk" -> true;
      case "heap" -> false;
      default -> throw new IllegalArgumentException("expected heap or disk");
    };
  }

  /** Returns the size if tables on disk can work with it, and throws otherwise. */
  public static long checkedMemory(long bytes) {
    if (bytes < 16 << 20 || bytes > 1L << 40) {
      throw new IllegalArgumentException(
          "expected a size with a unit, from 16MiB to 1024GiB, such as 256MiB");
    }
    return bytes;
  }
}
