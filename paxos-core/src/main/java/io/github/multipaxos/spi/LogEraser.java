package io.github.multipaxos.spi;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Removes every copy of the old records of a {@link DurableLog}, which {@link DurableLog#compact}
 * alone may keep for as long as it likes (rule L19).
 *
 * <p>The node first calls {@link #seal}. It then takes two snapshots beyond the returned slot,
 * removes the older ones, compacts the log, and calls {@link #eraseSealed} until that returns true.
 * After a restart it begins again with {@code seal}. The thread that compacts makes all calls, and
 * they may block on disk I/O.
 */
public interface LogEraser {

  /**
   * Separates the records so far from later ones: later records go to storage that has none of the
   * earlier ones. Does not wait for the records that are being written.
   *
   * @return completes with the highest slot of the sealed records, which include all that were
   *     appended before this call. It need not complete if the log fails or closes
   * @throws IOException if there is no room for that; the log goes on as before
   */
  CompletableFuture<Long> seal() throws IOException;

  /**
   * Durably deletes whatever is left of the sealed records, and of the snapshots before a slot,
   * such as spare files and interrupted downloads. Deletes no record that {@link
   * DurableLog#compact} would have to keep.
   *
   * @return false if the log has not been compacted far enough yet
   * @throws IOException if something cannot be deleted; the node goes on, and calls again
   */
  boolean eraseSealed(long snapshotSlot) throws IOException;

  /**
   * Returns whether earlier logs, which a host or a recovery has set aside, lie beside this one.
   */
  default boolean hasSetAside() throws IOException {
    return false;
  }

  /** Durably deletes the logs that were set aside. Called only if an operator has asked for it. */
  default void deleteSetAside() throws IOException {}
}
