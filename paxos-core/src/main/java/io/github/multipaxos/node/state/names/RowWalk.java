package io.github.multipaxos.node.state.names;

import io.github.multipaxos.wrapper.ComponentSums;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Goes through the CBOR of one row, and adds a hash of each value to the sum of its component in
 * the {@link RowShape}. The hash also covers the value's place: the key of the row, and the index
 * or the key in each collection on the way. A null adds nothing, like a value that is not stored.
 * The sums are stored and compared between releases of the library, so they must not change.
 */
final class RowWalk {

  private static final int BYTES = 2;
  private static final int TEXT = 3;
  private static final int ARRAY = 4;
  private static final int MAP = 5;
  private static final int TAG = 6;
  private static final int ONE_BYTE = 24;
  private static final byte NULL = (byte) 0xF6;
  private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** How a value is taken apart. The names are in the ids of the components. */
  enum Kind {
    WHOLE,
    RECORD,
    VARIANT,
    LIST,
    MAP
  }

  /**
   * A component.
   *
   * @param position that of its sum
   * @param name its stored name, if it is part of a record or a variant
   * @param absent its encoded default value
   * @param children in the order in which a record stores them
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record Node(Kind kind, int position, byte[] name, byte @Nullable [] absent, Node[] children) {}

  @SuppressWarnings("ArrayRecordComponent") // likewise
  private record Sums(Node root, int[] values) implements ComponentSums {
    @Override
    public ComponentSums after(long key, byte @Nullable [] old, byte @Nullable [] value) {
      int[] next = values.clone();
      if (old != null && value != null && root.kind == Kind.RECORD) {
        if (new RowWalk(old, next, -1).update(root.children, new RowWalk(value, next, 1), key)) {
          return new Sums(root, next);
        }
        next = values.clone();
      }
      if (old != null) {
        new RowWalk(old, next, -1).add(root, key);
      }
      if (value != null) {
        new RowWalk(value, next, 1).add(root, key);
      }
      return new Sums(root, next);
    }

    @Override
    public ComponentSums cleared() {
      return new Sums(root, new int[values.length]);
    }

    @Override
    public int get(int position) {
      return values[position];
    }
  }

  private final byte[] bytes;
  private final int[] sums;
  private final int sign;
  private int at;

  private RowWalk(byte[] bytes, int[] sums, int sign) {
    this.bytes = bytes;
    this.sums = sums;
    this.sign = sign;
  }

  /** Returns the sums of no rows. */
  static ComponentSums none(Node root, int count) {
    // The stack may be too full to link this when a row is put (rule BD2).
    RowWalk rehearsal = new RowWalk(new byte[Long.BYTES], new int[0], 0);
    rehearsal.at = Long.BYTES;
    var _ = rehearsal.hash(0, 0);
    return new Sums(root, new int[count]);
  }

  private void add(Node node, long place) {
    if (bytes[at] == NULL) {
      at++;
    } else {
      long hash = node.kind == Kind.WHOLE ? hashValue(place) : addParts(node, place);
      sums[node.position] += sign * (int) hash;
    }
  }

  /** Returns the hash of what is left of a value without its parts. */
  private long addParts(Node node, long place) {
    int count = readHead();
    long rest = 0;
    if (node.kind == Kind.RECORD) {
      addComponents(node.children, count, place);
    } else if (node.kind == Kind.VARIANT) {
      int length = readHead();
      at += length;
      rest = hash(place, at - length);
      add(Objects.requireNonNull(named(node.children, length)), place);
    } else {
      for (int index = 1; index <= count; index++) {
        long inner = node.kind == Kind.MAP ? hashValue(place) : mix(place + GOLDEN_RATIO * index);
        rest += inner;
        add(node.children[0], inner);
      }
    }
    return mix(place ^ rest);
  }

  private void addComponents(Node[] components, int count, long place) {
    int next = 0;
    for (int left = count; left > 0; left--) {
      int length = readHead();
      at += length;
      int order = 1;
      while (next < components.length && (order = compare(components[next].name, length)) < 0) {
        addAbsent(components[next++], place);
      }
      if (order == 0) {
        add(components[next++], place);
      } else {
        skipValue();
      }
    }
    while (next < components.length) {
      addAbsent(components[next++], place);
    }
  }

  /**
   * Hashes only the components in which two records differ. Returns false, and leaves the sums
   * unusable, unless both store the same components.
   */
  private boolean update(Node[] components, RowWalk to, long place) {
    int count = readHead();
    if (count != to.readHead()) {
      return false;
    }
    // A row has only components of its shape, so one that has as many needs no names compared.
    boolean hasAll = count == components.length;
    for (int index = 0; index < count; index++) {
      int name = at;
      int length = readHead();
      at += length;
      int value = at;
      Node component = hasAll ? components[index] : named(components, length);
      if (component == null || !(hasAll || isAt(name, to))) {
        return false;
      }
      to.at += value - name;
      skipValue();
      if (isAt(value, to)) {
        to.at += at - value;
      } else {
        at = value;
        add(component, place);
        to.add(component, place);
      }
    }
    return true;
  }

  /** Returns whether another walk is at the bytes that this one has passed since a position. */
  private boolean isAt(int from, RowWalk other) {
    int end = other.at + at - from;
    return end <= other.bytes.length
        && bytes[at - 1] == other.bytes[end - 1] // Numbers mostly differ here.
        && Arrays.equals(bytes, from, at, other.bytes, other.at, end);
  }

  private void addAbsent(Node component, long place) {
    if (component.absent != null) {
      new RowWalk(component.absent, sums, sign).add(component, place);
    }
  }

  private @Nullable Node named(Node[] parts, int length) {
    for (Node part : parts) {
      if (compare(part.name, length) == 0) {
        return part;
      }
    }
    return null;
  }

  /** Compares a name with the text that has just been passed. */
  private int compare(byte[] name, int length) {
    int order = name.length - length;
    for (int i = 0; order == 0 && i < length; i++) {
      order = (name[i] & 0xFF) - (bytes[at - length + i] & 0xFF);
    }
    return order;
  }

  /** Passes the head of a value, and returns its length or count if it has one. */
  private int readHead() {
    int argument = bytes[at++] & 0x1F;
    if (argument < ONE_BYTE) {
      return argument;
    }
    int value = 0;
    for (int left = 1 << (argument - ONE_BYTE); left > 0; left--) {
      value = value << Byte.SIZE | (bytes[at++] & 0xFF);
    }
    return value;
  }

  private void skipValue() {
    int first = bytes[at] & 0xFF;
    if (first >> 5 < BYTES) { // an integer
      int argument = first & 0x1F;
      at += argument < ONE_BYTE ? 1 : 1 + (1 << (argument - ONE_BYTE));
    } else {
      skipAny();
    }
  }

  private void skipAny() {
    for (long left = 1; left > 0; left--) {
      int major = (bytes[at] & 0xFF) >> 5;
      int count = readHead();
      switch (major) {
        case BYTES, TEXT -> at += count;
        case ARRAY -> left += count;
        case MAP -> left += 2L * count;
        case TAG -> left++;
        default -> {}
      }
    }
  }

  private long hashValue(long place) {
    int from = at;
    skipValue();
    return hash(place, from);
  }

  /** Hashes the bytes that have been passed since a position. */
  private long hash(long place, int from) {
    long hash = place + GOLDEN_RATIO * (at - from);
    int next = from;
    for (; next + Long.BYTES <= at; next += Long.BYTES) {
      hash = mix(hash ^ (long) WORD.get(bytes, next));
    }
    long rest = 0;
    if (at >= Long.BYTES) { // One read gives what the loop would.
      long last = Long.reverseBytes((long) WORD.get(bytes, at - Long.BYTES));
      rest = last & ((1L << (Byte.SIZE * (at - next))) - 1);
      next = at;
    }
    for (; next < at; next++) {
      rest = rest << Byte.SIZE | (bytes[next] & 0xFF);
    }
    return mix(hash ^ rest);
  }

  private static long mix(long input) {
    long mixed = (input ^ input >>> 32) * GOLDEN_RATIO;
    mixed = (mixed ^ mixed >>> 29) * 0xBF58_476D_1CE4_E5B9L;
    return mixed ^ mixed >>> 32;
  }
}
