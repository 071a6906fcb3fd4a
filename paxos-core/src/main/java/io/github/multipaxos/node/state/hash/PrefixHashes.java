package io.github.multipaxos.node.state.hash;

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
 * and so on. A node can therefore compare the hash of its log with that of any peer that has a 60th
 * of it, and needs 1 KiB of memory for each doubling of its log, at most 32 KiB.
 *
 * <p>Written by one thread at a time, and read by any.
 */
public final class PrefixHashes {

  private static final int KEPT = 128;
  private static final int LEVELS = 32;

  /**
   * One ring buffer per level: level <i>n</i> stores the hashes of the latest slots that are
   * multiples of 2<sup>n</sup>. A level is added with its first slot.
   */
  private volatile AtomicLongArray hashes = new AtomicLongArray(0);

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
  public long newest() {
    return newest;
  }

  /** Returns whether the log has left out the slot before the newest one. */
  public boolean endsWithJump() {
    return newest > 1 && after(newest - 1) == 0;
  }

  /** Stores the hash of the log up to and including {@code slot}, which becomes the newest slot. */
  public void add(long slot, long hash) {
    AtomicLongArray rings = hashes;
    int needed = (levelOf(slot) + 1) * KEPT;
    if (rings.length() < needed) {
      rings = copyOf(rings, needed);
      hashes = rings;
    }
    for (int level = levelOf(slot); level >= 0; level--) {
      rings.lazySet(index(level, slot), hash);
    }
    newest = slot;
  }

  private static AtomicLongArray copyOf(AtomicLongArray rings, int length) {
    AtomicLongArray copy = new AtomicLongArray(length);
    for (int i = 0; i < rings.length(); i++) {
      copy.setPlain(i, rings.getPlain(i));
    }
    return copy;
  }

  /** Returns the number of hashes for which memory is allocated. */
  int capacity() {
    return hashes.length();
  }

  /** Returns the hash of the log up to and including {@code slot}; 0 if that hash is not stored. */
  public long after(long slot) {
    if (slot <= 0 || slot > newest) {
      return 0;
    }
    int level = levelOf(slot);
    int index = index(level, slot);
    AtomicLongArray rings = hashes; // read after newest, so that it has the level of an added slot
    long hash = index < rings.length() ? rings.get(index) : 0;
    // Calculated after the hash was read, because another thread may have overwritten the hash.
    long distance = (newest >> level) - (slot >> level);
    return distance < KEPT - 1 ? hash : 0;
  }

  /**
   * Returns the stored hash of the longest log prefix that ends at or before {@code slot}; {@link
   * PrefixHash#NONE} if there is none.
   */
  public PrefixHash upTo(long slot) {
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
  public PrefixHashes copy() {
    PrefixHashes copy = new PrefixHashes();
    copy.hashes = copyOf(hashes, hashes.length());
    copy.newest = newest;
    return copy;
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(newest);
    for (long slot : slotsKept(newest)) {
      out.writeLong(after(slot));
    }
  }

  public static PrefixHashes readFrom(DataInputStream in) throws IOException {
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
