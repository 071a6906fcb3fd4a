package io.github.multipaxos.table.tree;

import io.github.multipaxos.table.format.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the trees of one group on disk (rule ST2). One thread at a time uses it, but any thread may
 * ask for its size or close it.
 */
public interface TreeStore {
  /** Found by {@link java.util.ServiceLoader}. */
  interface Factory {
    /**
     * Opens a store.
     *
     * @param directory does not exist yet. The caller deletes it after closing the store
     * @param memoryBytes the budget of the process (rule ST9)
     * @param batchBytes how many bytes of changes stay in the heap (rule ST3)
     */
    TreeStore open(Path directory, long memoryBytes, long batchBytes, Failures failures)
        throws IOException;
  }

  /** Makes what a store throws. Any thread may call it. */
  interface Failures {
    /** Records a failure that stops the member (rule ST7). */
    Error fail(String problem, @Nullable Throwable cause);

    /** Returns the exception for a read of a version that has ended (rule ST5). */
    RuntimeException ended();
  }

  Tree create(Keys order, KeyCodec codec);

  /** Returns whether {@link #afterCommit} may have work. */
  boolean isDue();

  /** Calls {@link #write} if the trees have enough changes. */
  void afterCommit(List<Tree> live);

  /**
   * Writes the changes, unless all rows are so few that the store has no files yet.
   *
   * @param live all trees that may still change. The rows of others remain only for their versions
   */
  void write(List<Tree> live);

  /** Ends idle versions, and throws if work in the background has failed. Called between slots. */
  void check(List<Tree> live);

  /** Begins to erase what was removed before the last {@link #write} (rule ST10). */
  void beginPurge();

  /** Goes on with that between two slots, and returns whether it is done. */
  boolean purge();

  /** Returns the size of the files at the last {@link #check}. */
  long diskBytes();

  /** Returns how many bytes waited for a compaction at the last {@link #check}. */
  long pendingBytes();

  /** Returns for how long calls have waited so far (rule ST15). Called by any thread. */
  Duration stalled();

  void close();
}
