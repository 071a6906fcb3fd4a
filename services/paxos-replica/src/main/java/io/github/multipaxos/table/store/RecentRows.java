package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.tree.Tree;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last rows of one table that the present call has found, decoded or encoded. A put usually
 * follows a get of the same key, and needs both again. Only the thread of the call uses it.
 */
@SuppressWarnings("ReferenceEquality") // bytes that are only equal are decoded again
final class RecentRows {

  private static final int SIZE = 4;
  private static final int MAX_WATCHED = 256;

  private final RowFormat format;
  private final Keys keys;
  private final boolean isImmutable;
  private final BiConsumer<byte[], Object> keeper = this::keep;
  private final Tree.@Nullable Position[] positions = new Tree.Position[SIZE];

  /** The caller's keys. A position has the tree's own key, which is seldom in the CPU's cache. */
  private final @Nullable Object[] wanted = new Object[SIZE];

  private final @Nullable Object[] encoded = new Object[SIZE];
  private final @Nullable Object[] decoded = new Object[SIZE];

  /** The hashes of the first keys that were looked for, while {@link LikelyKeys} watches. */
  private int[] asked = {};

  private int askedCount;
  private int nextPosition;
  private int nextValue;
  private boolean hasPositions;
  private boolean hasValues;

  RecentRows(RowFormat format) {
    this.format = format;
    this.keys = format.keys();
    this.isImmutable = format.isImmutable();
  }

  /** Finds a key in the live tree of the table. */
  Tree.Position find(Tree tree, Object given) {
    Object key = keys.checked(given);
    for (int i = 0; hasPositions && i < SIZE; i++) {
      Tree.Position known = positions[i];
      Object its = wanted[i];
      if (known != null && its != null && (key == its || keys.compare(key, its) == 0)) {
        return known;
      }
    }
    if (askedCount < asked.length) {
      asked[askedCount++] = key.hashCode();
    }
    Tree.Position at = tree.find(key);
    hasPositions = true;
    positions[nextPosition] = at;
    wanted[nextPosition] = key;
    nextPosition = (nextPosition + 1) % SIZE;
    return at;
  }

  void watch() {
    asked = new int[MAX_WATCHED];
    askedCount = 0;
  }

  /** Returns the hashes of the keys that were looked for since {@link #watch}. */
  Set<Integer> endWatch() {
    Set<Integer> hashes = Arrays.stream(asked, 0, askedCount).boxed().collect(Collectors.toSet());
    asked = new int[0];
    askedCount = 0;
    return hashes;
  }

  /** Returns the value of some bytes, which is shared only if it is immutable. */
  Object decode(byte[] bytes) {
    for (int age = 1; age <= SIZE; age++) {
      int place = (nextValue + SIZE - age) % SIZE;
      Object value = decoded[place];
      if (encoded[place] == bytes && value != null) {
        return value;
      }
    }
    return decodeAnew(bytes);
  }

  Object decodeAnew(byte[] bytes) {
    Object value = format.decodeValue(bytes);
    keep(bytes, value);
    return value;
  }

  /** Encodes a value, and keeps the copy that its check has built, never the given object. */
  byte[] encode(Object value) {
    return format.encodeValue(value, keeper);
  }

  private void keep(byte[] bytes, Object value) {
    if (isImmutable) {
      hasValues = true;
      encoded[nextValue] = bytes;
      decoded[nextValue] = value;
      nextValue = (nextValue + 1) % SIZE;
    }
  }

  /** Must precede the use of a position for a change, because it serves for only one. */
  void forgetPosition(Tree.Position at) {
    for (int i = 0; i < SIZE; i++) {
      if (positions[i] != null && positions[i].key() == at.key()) {
        positions[i] = null;
      }
    }
  }

  /** Must precede each change that can move other rows. */
  void forgetPositions() {
    for (int i = 0; hasPositions && i < SIZE; i++) {
      positions[i] = null;
      wanted[i] = null;
    }
    hasPositions = false;
  }

  void clear() {
    forgetPositions();
    for (int i = 0; hasValues && i < SIZE; i++) {
      encoded[i] = null;
      decoded[i] = null;
    }
    hasValues = false;
    nextValue = 0;
  }
}
