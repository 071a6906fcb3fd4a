package io.github.multipaxos.node;

import io.github.multipaxos.model.StateHash;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the results of the commands applied in the current span of slots (rule L10).
 *
 * <p>Another release of the application may return different results for the same commands, and
 * another release of this library may hash them differently. Nodes are upgraded one at a time, so
 * the hash of a span is valid only if one version has applied the whole span. From the next span
 * on, all nodes of that version can be compared again.
 */
final class AppliedResults {

  /** The length of a span in slots. The hash is reset at the beginning of each span. */
  static final int SPAN_SLOTS = 64 * StateHash.EVERY_SLOTS;

  private final long version;
  private final RollingHash hash = new RollingHash();
  private boolean isComplete = true;

  /**
   * Creates a hash that begins with the first slot.
   *
   * @param hashing the version of the library's result hashing
   * @param application the version of the application's results
   */
  AppliedResults(int hashing, int application) {
    this.version = (long) hashing << 32 | Integer.toUnsignedLong(application);
  }

  /**
   * The hash at one slot, as it is stored in a snapshot.
   *
   * @param version the version of the results and of their hashing
   * @param isComplete whether the hash covers all results of the span
   * @param hash the hash
   */
  record Mark(long version, boolean isComplete, long hash) {}

  void add(@Nullable Object result) {
    hash.add(ResultHash.of(result));
  }

  /**
   * Must be called before the commands of a slot are applied. Resets the hash at the first slot of
   * a span, and not after the last slot of the previous span, because the hash after that slot is
   * still to be compared.
   */
  void begin(long slot) {
    if (slot % SPAN_SLOTS == 1) {
      hash.reset(0);
      isComplete = true;
    }
  }

  /** Returns the version of the results and of their hashing. Its two highest bits are not used. */
  long version() {
    return version;
  }

  /** Returns whether the hash covers every result of the span so far. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns the hash, or 0 if results are missing. */
  long value() {
    return isComplete ? hash.value() : 0;
  }

  Mark mark() {
    return new Mark(version, isComplete, hash.value());
  }

  /** Continues from a snapshot, which another version may have written. */
  void reset(Mark mark) {
    isComplete = mark.isComplete() && mark.version() == version;
    hash.reset(mark.hash());
  }
}
