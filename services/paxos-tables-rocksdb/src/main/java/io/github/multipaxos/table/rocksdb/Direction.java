package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.format.KeyRange;
import java.util.Arrays;

/**
 * Lets a scan be written once for both directions. A bound lies just below the key with its bytes.
 */
record Direction(boolean isDescending) {
  int compare(byte[] one, byte[] other) {
    return isDescending ? Arrays.compareUnsigned(other, one) : Arrays.compareUnsigned(one, other);
  }

  boolean precedes(byte[] one, byte[] other) {
    return compare(one, other) < 0;
  }

  byte[] first(byte[] one, byte[] other) {
    return precedes(one, other) ? one : other;
  }

  byte[] start(KeyRange range) {
    return isDescending ? range.to() : range.from();
  }

  byte[] end(KeyRange range) {
    return isDescending ? range.from() : range.to();
  }

  /** Returns the bound that a scan passes just before a key. */
  byte[] before(byte[] key) {
    return start(KeyRange.startingWith(key));
  }

  byte[] after(byte[] key) {
    return end(KeyRange.startingWith(key));
  }

  KeyRange range(byte[] start, byte[] end) {
    return isDescending ? KeyRange.between(end, start) : KeyRange.between(start, end);
  }
}
