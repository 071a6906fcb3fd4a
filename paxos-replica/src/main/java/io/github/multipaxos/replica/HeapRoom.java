package io.github.multipaxos.replica;

import io.github.multipaxos.table.store.Store;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The limit of tables without the setting {@code tables.max-bytes} (rule BD5). It is the size from
 * which the release 414d053a could not have restarted, so no program that worked there is refused.
 */
final class HeapRoom {

  /** That release kept at least so many more bytes for each row. */
  private static final int ROW_RESERVE = 16;

  /** It needed so many more for each row of the table that it was restoring. */
  private static final int RESTORE_RESERVE = 44;

  /** What a process takes without any rows. */
  private static final long PROCESS_BYTES = 6 << 20;

  /** Tables that have room are looked at again when their size has changed by so much. */
  private static final long STEP_BYTES = 64 << 10;

  private static final long MIB = 1 << 20;

  private final Supplier<List<Store.Size>> sizes;
  private final long room;
  private final LongSupplier neededByProcess;
  private volatile long needed;
  private long seenBytes;
  private boolean isFull;

  /**
   * Creates the limit of one state machine.
   *
   * @param neededByProcess gives the sum of {@link #needed} for all that share the heap
   */
  HeapRoom(Supplier<List<Store.Size>> sizes, long heapBytes, LongSupplier neededByProcess) {
    this.sizes = sizes;
    this.room = heapBytes - PROCESS_BYTES;
    this.neededByProcess = neededByProcess;
  }

  /** Returns the recent size of the tables with their reserve. Called by any thread. */
  long needed() {
    return needed;
  }

  /** Returns the limit that tables of this size have reached, or 0 if they have room. */
  long reachedLimit(long bytes) {
    if (!isFull && Math.abs(bytes - seenBytes) < STEP_BYTES) {
      return 0;
    }
    seenBytes = bytes;
    long sum = 0;
    long peak = 0;
    for (Store.Size table : sizes.get()) {
      sum += table.heapBytes() + (long) ROW_RESERVE * table.rows();
      peak = Math.max(peak, table.heapBytes() + (long) RESTORE_RESERVE * table.rows());
    }
    needed = sum;
    peak = Math.max(peak, neededByProcess.getAsLong());
    isFull = peak >= room;
    long limit = isFull ? (long) (bytes * ((double) room / peak)) : 0;
    return limit < MIB ? limit : limit / MIB * MIB; // Each new limit costs a note in the log.
  }
}
