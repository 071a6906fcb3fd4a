package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.format.KeyRange;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Ranges in which one version of a tree has no rows, but the database may have many tombstones
 * (rule ST6). Forks with the same rows share an instance. Threads may lose each other's additions,
 * which costs only time.
 */
final class EmptyRanges {
  static final int MAX_RANGES = 4096;
  private static final int MAX_BOUND_BYTES = 1024;

  /** The bounds of a wide range differ early. */
  private static final Comparator<KeyRange> WIDEST_FIRST =
      Comparator.comparingInt(it -> Arrays.mismatch(it.from(), it.to()));

  private static final Comparator<KeyRange> IN_ORDER =
      Comparator.comparing(KeyRange::from, Arrays::compareUnsigned);

  /** Sorted and disjoint. The array is replaced, and never changed. */
  private volatile KeyRange[] ranges;

  EmptyRanges(KeyRange... ranges) {
    this.ranges = ranges;
  }

  /** Returns the number of ranges that end at or before a bound. */
  private static int before(KeyRange[] all, byte[] bound) {
    int low = 0;
    for (int high = all.length; low < high; ) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(all[middle].to(), bound) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the range that a scan from a bound is in or meets next, if any. */
  @Nullable KeyRange next(byte[] bound, boolean isDescending) {
    KeyRange[] all = ranges;
    int index = before(all, bound);
    if (isDescending
        && (index == all.length || Arrays.compareUnsigned(all[index].from(), bound) >= 0)) {
      index--;
    }
    return index >= 0 && index < all.length ? all[index] : null;
  }

  /** Adds a range, and merges it with those that it touches. */
  void add(KeyRange range) {
    KeyRange[] all = ranges;
    byte[] from = range.from();
    byte[] to = range.to();
    int first = before(all, from);
    first -= first > 0 && Arrays.equals(all[first - 1].to(), from) ? 1 : 0;
    int end = first;
    for (; end < all.length && Arrays.compareUnsigned(all[end].from(), to) <= 0; end++) {
      from = Arrays.compareUnsigned(all[end].from(), from) < 0 ? all[end].from() : from;
      to = Arrays.compareUnsigned(all[end].to(), to) > 0 ? all[end].to() : to;
    }
    ranges = replacing(all, first, end, KeyRange.between(from, to));
  }

  /** Returns the ranges of the next version, in which a key has a row or has none. */
  EmptyRanges after(byte[] sortBytes, boolean hasRow) {
    KeyRange[] all = ranges;
    int index = hasRow ? before(all, sortBytes) : all.length;
    if (index == all.length || !all[index].contains(sortBytes)) {
      return new EmptyRanges(all);
    }
    KeyRange key = KeyRange.startingWith(sortBytes);
    return new EmptyRanges(
        replacing(
            all,
            index,
            index + 1,
            all[index].and(key.below(false)),
            all[index].and(key.above(false))));
  }

  private static KeyRange[] replacing(KeyRange[] all, int from, int to, KeyRange... parts) {
    int count = 0;
    for (KeyRange part : parts) {
      if (Arrays.compareUnsigned(part.from(), part.to()) < 0
          && Math.max(part.from().length, part.to().length) <= MAX_BOUND_BYTES) {
        parts[count++] = part;
      }
    }
    KeyRange[] next = Arrays.copyOf(all, all.length - (to - from) + count);
    System.arraycopy(parts, 0, next, from, count);
    System.arraycopy(all, to, next, from + count, all.length - to);
    if (next.length > MAX_RANGES) {
      Arrays.sort(next, WIDEST_FIRST);
      next = Arrays.copyOf(next, MAX_RANGES / 2);
      Arrays.sort(next, IN_ORDER);
    }
    return next;
  }
}
