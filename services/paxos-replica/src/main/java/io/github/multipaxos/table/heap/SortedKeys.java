package io.github.multipaxos.table.heap;

import io.github.multipaxos.table.format.Keys;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one node. Beside them it has a prefix that all their sort bytes share, and the next
 * eight bytes of each as its <em>head</em>. So a search seldom reads a key. The keys never change.
 */
sealed class SortedKeys permits Node {

  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  static final SortedKeys NONE = new SortedKeys(new byte[0], new long[0], new Object[0]);

  private final byte[] prefix;

  /** The first 16 bytes of the prefix, and its length, so that a search seldom reads the array. */
  private final long prefixHead;

  private final long prefixTail;
  private final int prefixLength;

  /** The length of the arrays, which a search thus knows before it has fetched them. */
  private final int size;

  private final long[] heads;
  private final Object[] keys;

  /**
   * Readers may see them torn, and ignore them. They begin with the first update, so inserts copy
   * none.
   */
  private long @Nullable [] hashes;

  private SortedKeys(byte[] prefix, long[] heads, Object[] keys) {
    this.prefix = prefix;
    this.prefixHead = head(prefix, 0);
    this.prefixTail = head(prefix, Long.BYTES);
    this.prefixLength = prefix.length;
    this.size = keys.length;
    this.heads = heads;
    this.keys = keys;
  }

  /** Creates keys that have the prefix of some others. */
  private SortedKeys(SortedKeys like, long[] heads, Object[] keys) {
    this.prefix = like.prefix;
    this.prefixHead = like.prefixHead;
    this.prefixTail = like.prefixTail;
    this.prefixLength = like.prefixLength;
    this.size = keys.length;
    this.heads = heads;
    this.keys = keys;
  }

  SortedKeys(SortedKeys same) {
    this(same, same.heads, same.keys);
    this.hashes = same.hashes;
  }

  /** Takes at least one key, in ascending order, and the sort bytes of each. */
  static SortedKeys of(Object[] keys, byte[][] bytes) {
    int shared = sharedLength(bytes[0], bytes[keys.length - 1]);
    long[] heads = new long[keys.length];
    for (int i = 0; i < heads.length; i++) {
      heads[i] = head(bytes[i], shared);
    }
    return new SortedKeys(Arrays.copyOf(bytes[0], shared), heads, keys);
  }

  /** Returns eight bytes as an unsigned number, with zeros for those after the end. */
  static long head(byte[] bytes, int from) {
    if (from + Long.BYTES <= bytes.length) {
      return (long) WORD.get(bytes, from);
    }
    long head = 0;
    for (int i = bytes.length - 1; i >= from; i--) {
      head = head >>> Byte.SIZE | (long) bytes[i] << (Long.SIZE - Byte.SIZE);
    }
    return head;
  }

  private static int sharedLength(byte[] one, byte[] other) {
    int mismatch = Arrays.mismatch(one, other);
    return mismatch < 0 ? one.length : mismatch;
  }

  Object get(int index) {
    return keys[index];
  }

  int keyCount() {
    return size;
  }

  /** Reads a little of what a search needs, like {@link Node#prefetchRows}. */
  int prefetchHeads() {
    int last = size - 1;
    return last < 0
        ? 0
        : (int) (heads[last >> 2] + heads[last >> 1] + heads[last - (last >> 2)] + heads[last]);
  }

  /** Likewise reads what a change of one row needs. */
  int prefetchKey(int index) {
    return (int) hashAt(index) + (keys[index] == null ? 0 : 1);
  }

  long hashAt(int index) {
    long[] known = hashes;
    return known == null ? 0 : known[index];
  }

  void keepHash(int index, long hash) {
    if (hashes == null) {
      hashes = new long[keys.length];
    }
    hashes[index] = hash;
  }

  /**
   * Searches like {@link Arrays#binarySearch}.
   *
   * @param start the {@link #head} of all the bytes
   * @param key null for a bound, which lies just before the key with the same bytes
   */
  int search(byte[] bytes, long start, @Nullable Object key, Keys order) {
    if (key == null || bytes.length > Long.BYTES || prefixLength >= Long.BYTES) {
      return searchBytes(bytes, start, key, order);
    }
    // No key begins with another, so the zeros after the end of this one decide nothing.
    int bits = Byte.SIZE * prefixLength;
    long own = start & ~(-1L >>> bits);
    if (own != prefixHead) {
      return Long.compareUnsigned(own, prefixHead) < 0 ? ~0 : ~size;
    }
    long head = start << bits;
    int first = firstNotBelow(head);
    return first < size && heads[first] == head ? first : ~first;
  }

  /** Returns 0 if some bytes begin with the prefix, and otherwise on which side of it they lie. */
  private int compareWithPrefix(byte[] bytes, long start) {
    if (prefixLength > Math.min(bytes.length, 2 * Long.BYTES)) {
      return Arrays.compareUnsigned(
          bytes, 0, Math.min(bytes.length, prefixLength), prefix, 0, prefixLength);
    }
    int side = Long.compareUnsigned(firstBytes(start, prefixLength), prefixHead);
    return side != 0 || prefixLength <= Long.BYTES
        ? side
        : Long.compareUnsigned(
            firstBytes(head(bytes, Long.BYTES), prefixLength - Long.BYTES), prefixTail);
  }

  private static long firstBytes(long word, int count) {
    return count >= Long.BYTES ? word : word & ~(-1L >>> (Byte.SIZE * count));
  }

  private int searchBytes(byte[] bytes, long start, @Nullable Object key, Keys order) {
    int side = compareWithPrefix(bytes, start);
    if (side != 0) {
      return side < 0 ? ~0 : ~size;
    }
    long head = head(bytes, prefixLength);
    int first = firstNotBelow(head);
    if (first == size || heads[first] != head) {
      return ~first;
    } else if (bytes.length <= prefixLength + Long.BYTES) {
      return key == null ? ~first : first;
    }
    return searchTies(first, bytes, key, order);
  }

  /** The number of steps does not depend on the head, so the processor need not guess it. */
  private int firstNotBelow(long head) {
    long wanted = head + Long.MIN_VALUE;
    int first = 0;
    for (int open = size + 1; open > 1; open -= open >>> 1) {
      int next = first + (open >>> 1);
      first = heads[next - 1] + Long.MIN_VALUE < wanted ? next : first;
    }
    return first;
  }

  private int searchTies(int first, byte[] bytes, @Nullable Object key, Keys order) {
    int low = first;
    int high = first + 1;
    while (high < heads.length && heads[high] == heads[first]) {
      high++;
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      int side =
          key == null
              ? Arrays.compareUnsigned(bytes, order.sortBytes(keys[middle]))
              : order.compare(key, keys[middle]);
      if (side == 0 && key != null) {
        return middle;
      } else if (side > 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return ~low;
  }

  SortedKeys slice(int from, int to) {
    return from == to
        ? NONE
        : new SortedKeys(
            this, Arrays.copyOfRange(heads, from, to), Arrays.copyOfRange(keys, from, to));
  }

  SortedKeys inserting(int index, Object key, byte[] bytes) {
    if (size == 0 || compareWithPrefix(bytes, head(bytes, 0)) != 0) {
      return replacing(index, index, new SortedKeys(bytes, new long[1], new Object[] {key}));
    }
    long[] nextHeads = Arrays.copyOf(heads, size + 1);
    System.arraycopy(heads, index, nextHeads, index + 1, size - index);
    nextHeads[index] = head(bytes, prefixLength);
    return new SortedKeys(this, nextHeads, with(keys, index, key));
  }

  SortedKeys removing(int index) {
    if (size == 1) {
      return NONE;
    }
    long[] nextHeads = Arrays.copyOf(heads, size - 1);
    System.arraycopy(heads, index + 1, nextHeads, index, size - 1 - index);
    return new SortedKeys(this, nextHeads, without(keys, index));
  }

  /** Returns a copy of an array with a further element. */
  static Object[] with(Object[] elements, int index, Object element) {
    Object[] next = Arrays.copyOf(elements, elements.length + 1, Object[].class);
    System.arraycopy(elements, index, next, index + 1, elements.length - index);
    next[index] = element;
    return next;
  }

  /** Returns a copy of an array without an element. */
  static Object[] without(Object[] elements, int index) {
    Object[] next = Arrays.copyOf(elements, elements.length - 1, Object[].class);
    System.arraycopy(elements, index + 1, next, index, next.length - index);
    return next;
  }

  SortedKeys followedBy(SortedKeys others) {
    return replacing(keys.length, keys.length, others);
  }

  /**
   * Returns these keys with others in place of some. The prefix can only get shorter, and the bytes
   * that it loses move into the heads.
   *
   * <p>Splitting and merging call this in many places. The JIT compiler does not inline a method of
   * this length, so do not break it up.
   */
  SortedKeys replacing(int from, int to, SortedKeys others) {
    if (to - from == size) {
      return others;
    }
    int shared = others.size == 0 ? prefixLength : sharedLength(prefix, others.prefix);
    long[] nextHeads = new long[size - (to - from) + others.size];
    Object[] nextKeys = new Object[nextHeads.length];
    SortedKeys[] sources = {this, others, this};
    int[] starts = {0, 0, to};
    int[] counts = {from, others.size, size - to};
    for (int part = 0, at = 0; part < sources.length; at += counts[part++]) {
      SortedKeys source = sources[part];
      System.arraycopy(source.keys, starts[part], nextKeys, at, counts[part]);
      System.arraycopy(source.heads, starts[part], nextHeads, at, counts[part]);
      int lost = source.prefixLength - shared;
      if (lost > 0) {
        long first = head(source.prefix, shared);
        for (int i = at; i < at + counts[part]; i++) {
          nextHeads[i] = lost < Long.BYTES ? first | (nextHeads[i] >>> (Byte.SIZE * lost)) : first;
        }
      }
    }
    return shared == prefixLength
        ? new SortedKeys(this, nextHeads, nextKeys)
        : new SortedKeys(Arrays.copyOf(prefix, shared), nextHeads, nextKeys);
  }

  /** Returns these keys with the longest prefix, if equal heads show that they may need it. */
  SortedKeys tightened(Keys order) {
    int tie = 1;
    while (tie < heads.length && heads[tie - 1] != heads[tie]) {
      tie++;
    }
    if (tie >= heads.length
        || (heads[0] ^ heads[heads.length - 1]) >>> (Long.SIZE - Byte.SIZE) != 0) {
      return this;
    }
    byte[][] bytes = new byte[keys.length][];
    for (int i = 0; i < keys.length; i++) {
      bytes[i] = order.sortBytes(keys[i]);
    }
    return of(keys, bytes);
  }
}
