package io.github.multipaxos.table.format;

import java.util.Arrays;

/** The keys whose {@linkplain Keys#sortBytes sort bytes} lie between two bounds. Immutable. */
public final class KeyRange {

  public static final KeyRange ALL = startingWith(new byte[0]);

  private final byte[] from;
  private final byte[] to;

  private KeyRange(byte[] from, byte[] to) {
    this.from = from;
    this.to = to;
  }

  /** Returns the range from an inclusive bound to an exclusive one that is not below it. */
  public static KeyRange between(byte[] from, byte[] to) {
    return new KeyRange(from, to);
  }

  /** The bound after a prefix is that prefix plus one. No key begins with 0xFF. */
  public static KeyRange startingWith(byte[] prefix) {
    for (int length = prefix.length; length > 0; length--) {
      if (prefix[length - 1] != (byte) 0xFF) {
        byte[] after = Arrays.copyOf(prefix, length);
        after[length - 1]++;
        return new KeyRange(prefix, after);
      }
    }
    return new KeyRange(prefix, new byte[] {(byte) 0xFF});
  }

  /** Returns the lower bound, which is inclusive. */
  public byte[] from() {
    return from;
  }

  /** Returns the upper bound, which is exclusive and not below the lower one. */
  public byte[] to() {
    return to;
  }

  public boolean isAll() {
    return from.length == 0 && Arrays.equals(to, ALL.to);
  }

  public boolean contains(byte[] sortBytes) {
    return Arrays.compareUnsigned(from, sortBytes) <= 0
        && Arrays.compareUnsigned(sortBytes, to) < 0;
  }

  /** Returns all keys above this range, with or without its own. */
  public KeyRange above(boolean isInclusive) {
    return new KeyRange(isInclusive ? from : to, ALL.to);
  }

  /** Returns all keys below this range, with or without its own. */
  public KeyRange below(boolean isInclusive) {
    return new KeyRange(ALL.from, isInclusive ? to : from);
  }

  /** Returns the keys that are in both ranges. */
  public KeyRange and(KeyRange other) {
    byte[] lower = Arrays.compareUnsigned(from, other.from) > 0 ? from : other.from;
    byte[] upper = Arrays.compareUnsigned(to, other.to) < 0 ? to : other.to;
    return new KeyRange(lower, Arrays.compareUnsigned(lower, upper) < 0 ? upper : lower);
  }
}
