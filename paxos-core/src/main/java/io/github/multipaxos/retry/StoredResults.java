package io.github.multipaxos.retry;

import java.util.function.Supplier;

/**
 * Keeps the results that sessions store for retries out of what replicas compare, from level 7 on
 * (rule L10). Another release may have computed, evicted or failed to store them. It belongs to the
 * thread, because the application may wrap the sessions.
 */
public final class StoredResults {

  private static final int IS_REPEATED = 0;
  private static final int IS_UNCOUNTED = 1;

  /** An object of this class would let a thread of a container keep the library's class loader. */
  private static final ThreadLocal<boolean[]> OF_THREAD =
      ThreadLocal.withInitial(() -> new boolean[2]);

  private final boolean[] flags = OF_THREAD.get();

  private StoredResults() {}

  /** Returns the instance of the calling thread. */
  public static StoredResults current() {
    return new StoredResults();
  }

  /** Notes whether the present command is answered with a stored result. */
  public void setRepeated(boolean isRepeated) {
    flags[IS_REPEATED] = isRepeated;
  }

  public boolean isRepeated() {
    return flags[IS_REPEATED];
  }

  /** Computes a digest that leaves out how many results were stored. */
  public <T> T uncounted(Supplier<T> digest) {
    flags[IS_UNCOUNTED] = true;
    try {
      return digest.get();
    } finally {
      flags[IS_UNCOUNTED] = false;
    }
  }

  /** Returns whether the digest that is being computed covers the number of stored results. */
  public boolean areCounted() {
    return !flags[IS_UNCOUNTED];
  }
}
