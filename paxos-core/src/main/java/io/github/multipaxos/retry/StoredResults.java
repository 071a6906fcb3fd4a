package io.github.multipaxos.retry;

import java.util.function.Supplier;

/**
 * Keeps the results that sessions store for retries out of what replicas compare, from level 7 on
 * (rule L10). Another release may have computed, evicted or failed to store them. It belongs to the
 * thread, because the application may wrap the sessions.
 */
public final class StoredResults {

  private static final ThreadLocal<StoredResults> OF_THREAD =
      ThreadLocal.withInitial(StoredResults::new);

  private boolean isRepeated;
  private boolean isUncounted;

  private StoredResults() {}

  /** Returns the instance of the calling thread. */
  public static StoredResults current() {
    return OF_THREAD.get();
  }

  /** Notes whether the present command is answered with a stored result. */
  public void setRepeated(boolean isRepeated) {
    this.isRepeated = isRepeated;
  }

  public boolean isRepeated() {
    return isRepeated;
  }

  /** Computes a digest that leaves out how many results were stored. */
  public <T> T uncounted(Supplier<T> digest) {
    isUncounted = true;
    try {
      return digest.get();
    } finally {
      isUncounted = false;
    }
  }

  /** Returns whether the digest that is being computed covers the number of stored results. */
  public boolean areCounted() {
    return !isUncounted;
  }
}
