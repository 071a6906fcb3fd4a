package io.github.multipaxos.node;

import io.github.multipaxos.model.PrefixHash;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Stores past values of the {@link RollingHash}, more sparsely for older slots (rule L13). Keeps
 * the hashes of the latest 127 slots, the latest 127 even slots, the latest 127 multiples of four,
 * and so on. A node can therefore compare the hash of its log with that of any peer, however far
 * behind the peer is, and needs only 32 KiB of memory.
 *
 * <p>Written by one thread at a time, and read by any.
 */
final class PrefixHashes {

  private static final int KEPT = 128;
  private static final int LEVELS = 32;

  /**
   * One ring buffer per level: level <i>n</i> stores the hashes of the latest slots that are
   * multiples of 2<sup>n</sup>.
   */
  private final AtomicLongArray hashes = new AtomicLongArray(LEVELS * KEPT);

  private volatile long newest;

  private static int index(int level, long slot) {
    return level * KEPT + (int) ((slot >> level) % KEPT);
  }

  /**
   * Returns the highest level <i>n</i> such that {@code slot} is a multiple of 2<sup>n</sup>. Of
   * all the ring buffers, the one at level <i>n</i> is the last to evict the slot's hash.
   */
  private static int levelOf(long slot) {
    return Math.min(Long.numberOfTrailingZeros(slot), LEVELS - 1);
  }

  /** Returns the last slot whose hash was added; 0 for none. */
  long newest() {
    return newest;
  }

  /** Stores the hash of the log up to and including {@code slot}, which becomes the newest slot. */
  void add(long slot, long hash) {
    for (int level = levelOf(slot); level >= 0; level--) {
      hashes.lazySet(index(level, slot), hash);
    }
    newest = slot;
  }

  /** Returns the hash of the log up to and including {@code slot}; 0 if that hash is not stored. */
  long after(long slot) {
    if (slot <= 0 || slot > newest) {
      return 0;
    }
    int level = levelOf(slot);
    long hash = hashes.get(index(level, slot));
    // Calculated after the hash was read, because another thread may have overwritten the hash.
    long distance = (newest >> level) - (slot >> level);
    return distance < KEPT - 1 ? hash : 0;
  }

  /**
   * Returns the stored hash of the longest log prefix that ends at or before {@code slot}; {@link
   * PrefixHash#NONE} if there is none.
   */
  PrefixHash upTo(long slot) {
    for (int level = 0; level < LEVELS && slot >> level > 0; level++) {
      long multiple = slot >> level << level;
      long hash = after(multiple);
      if (hash != 0) {
        return new PrefixHash(multiple, hash);
      }
    }
    return PrefixHash.NONE;
  }

  /** Returns an independent copy. Must be called by the thread that calls {@link #add}. */
  PrefixHashes copy() {
    PrefixHashes copy = new PrefixHashes();
    for (int i = 0; i < LEVELS * KEPT; i++) {
      copy.hashes.setPlain(i, hashes.getPlain(i));
    }
    copy.newest = newest;
    return copy;
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(newest);
    for (long slot : slotsKept(newest)) {
      out.writeLong(after(slot));
    }
  }

  static PrefixHashes readFrom(DataInputStream in) throws IOException {
    PrefixHashes read = new PrefixHashes();
    for (long slot : slotsKept(in.readLong())) {
      read.add(slot, in.readLong());
    }
    return read;
  }

  /**
   * Returns, in ascending order, the slots whose hashes are still stored once the log has reached
   * slot {@code newest}.
   */
  private static SortedSet<Long> slotsKept(long newest) {
    SortedSet<Long> slots = new TreeSet<>();
    for (int level = 0; level < LEVELS; level++) {
      long last = newest >> level;
      for (long multiple = Math.max(1, last - KEPT + 2); multiple <= last; multiple++) {
        slots.add(multiple << level);
      }
    }
    return slots;
  }
}
