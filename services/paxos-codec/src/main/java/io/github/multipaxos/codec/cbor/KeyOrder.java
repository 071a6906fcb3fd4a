package io.github.multipaxos.codec.cbor;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The order in which the keys of a map or the elements of a set are stored. */
enum KeyOrder {
  /** The declared type has no order. Sorting the encoded keys gives equal values equal bytes. */
  ENCODED,
  /** The declared type is sorted, and is read with the natural order of its keys. */
  NATURAL,
  /**
   * The declared type is sorted, and is part of a row. It has the bytes of {@link #ENCODED},
   * because the names of a release cannot tell the two apart (rule SV12).
   */
  NATURAL_IN_ROW,

  /** The declared type keeps the order in which the keys were inserted. */
  INSERTED;

  static final String SAME_KEYS =
      "two stored keys count as the same, so one would be lost; if a List has become a Set, or"
          + " equals or compareTo was changed, undo that";

  private static final int MAX_ADOPTED = 32;

  /** Rejects a map or set that would be read in another order than it has. */
  void requireRestorable(Object collection, ValuePath path) {
    if (this != NATURAL && this != NATURAL_IN_ROW) {
      if (path.order() == ValuePath.Order.DEFINED) {
        requirePlain(collection, path);
      }
      return;
    }
    Comparator<?> comparator = comparator(collection);
    if (comparator != null && !comparator.equals(Comparator.naturalOrder())) {
      throw path.error(
          "the collection has a comparator, which cannot be stored, so it would be read in another"
              + " order; use keys whose natural order is the wanted one, or copy it into a"
              + " component that is a LinkedHashMap or a List");
    }
  }

  /** Rejects an initial collection that would silently stop doing what it was chosen for. */
  private static void requirePlain(Object collection, ValuePath path) {
    if (collection instanceof SortedMap
        || collection instanceof SortedSet
        || keys(collection).spliterator().hasCharacteristics(Spliterator.SORTED)) { // of a view
      throw path.error(
          "the collection is sorted, but its declared type is not, so it would add new keys at the"
              + " end; declare it as SortedMap or SortedSet, or begin with Map.of() or Set.of()");
    }
    Object inner = new Views().unwrapped(collection);
    if (CacheMaps.evicts(inner)) {
      throw path.error(
          "the map evicts entries, which a restored one would not; remove them in apply()");
    } else if (inner instanceof Map<?, ?> map && CacheMaps.willMoveKeys(map)) {
      throw path.error(
          "the map is ordered by access, which a restored one would not be, and which a read would"
              + " change; use a plain LinkedHashMap, and have apply() remove a key and put it again");
    }
  }

  /** Returns the comparator of a sorted map or set, if it has one. */
  static @Nullable Comparator<?> comparator(Object collection) {
    if (collection instanceof SortedMap<?, ?> map) {
      return map.comparator();
    }
    return collection instanceof SortedSet<?> set ? set.comparator() : null;
  }

  boolean isSortedAtCapture(Object collection, ValuePath path) {
    if (this == ENCODED && path.keepsOrder()) {
      return keys(collection).size() > 1 && !hasOwnOrder(collection);
    }
    return this == ENCODED && path.order() == ValuePath.Order.DEFINED && !isDefined(collection);
  }

  /** Also knows the classes that keep the order of insertion without declaring it. */
  private static boolean hasOwnOrder(Object collection) {
    return isDefined(collection)
        || collection instanceof CopyOnWriteArraySet
        || collection.getClass().getName().startsWith("kotlin.collections.builders.");
  }

  /**
   * Returns whether a wrapper or a view must be sorted by its constants, because it may show an
   * {@code EnumSet} or {@code EnumMap}. Those do not declare their order.
   */
  boolean hidesEnumOrder(Object collection, Element key, ValuePath path) {
    if (!(key.type() instanceof EnumType) || !path.keepsOrder()) {
      return false;
    }
    Views.Form form = Views.formOf(collection);
    return form != Views.Form.VALUE
        && form != Views.Form.OTHER
        && isSortedAtCapture(collection, path)
        && !Arrays.asList(keys(collection).toArray()).contains(null);
  }

  /**
   * Starts a set or map, and brings its captured content into the order in which it is stored.
   *
   * @param entries as for {@link #sort}
   * @return the encoded keys, or null if none had to be encoded yet
   */
  byte @Nullable [][] start(Element key, @Nullable Object[] entries, int width, CborWriter out) {
    ValuePath path = out.path();
    int count = entries.length / width;
    byte[][] keys = null;
    boolean isSorted = true;
    path.enter();
    if (isSortedAtWrite(count, path)) {
      keys = sort(key, entries, width, path);
    } else if (this == ENCODED && count > 1 && path.keepsOrder()) {
      keys = encode(key, entries, width, path);
      isSorted = areSorted(keys, width, path);
    }
    path.leave();
    boolean isMarked = !isSorted && path.order() == ValuePath.Order.MARKED;
    out.start(width == 1 ? MajorType.ARRAY : MajorType.MAP, count, isMarked);
    return keys;
  }

  /** Returns whether keys have the order that {@link OrderMarks#sorted} would give them. */
  private static boolean areSorted(byte[][] keys, int width, ValuePath path) {
    byte[][] plain = new byte[keys.length][];
    boolean isSorted = true;
    for (int i = 0; i < keys.length; i++) {
      plain[i] = OrderMarks.sorted(keys[i]);
      isSorted &= i == 0 || Arrays.compareUnsigned(plain[i - 1], plain[i]) < 0;
    }
    if (!isSorted) {
      Set<ByteBuffer> seen = new HashSet<>();
      for (byte[] each : plain) {
        if (!seen.add(ByteBuffer.wrap(each))) {
          throw sameContent(width, path);
        }
      }
    }
    return isSorted;
  }

  boolean isSortedAtWrite(int size, ValuePath path) {
    return size > 1
        && (path.order() == ValuePath.Order.ALWAYS_CANONICAL
            || this == NATURAL_IN_ROW
            || (this == ENCODED && path.order() == ValuePath.Order.CANONICAL));
  }

  /**
   * Returns whether a map or set is one such as {@code Map.of(…)}. Sorting a larger one would slow
   * down every command that replaces it. It stays as it is, and is reported as unordered.
   */
  static boolean isAdopted(Object collection) {
    return Views.formOf(collection) == Views.Form.VALUE && keys(collection).size() <= MAX_ADOPTED;
  }

  /** Returns the keys in their own order if they have one, and else in that of their bytes. */
  static Collection<?> inDefinedOrder(Element key, Set<?> keys) {
    if (keys.size() < 2 || isDefined(keys)) {
      return keys;
    }
    CborWriter out = new CborWriter(new ValuePath("sort", keys.getClass()).forState());
    Map<byte[], Object> byBytes = new TreeMap<>(Arrays::compareUnsigned);
    for (Object each : keys) {
      key.write(key.capture(each, out.path()), out);
      byBytes.put(out.take(), each);
    }
    return byBytes.size() == keys.size() ? byBytes.values() : keys;
  }

  private static boolean isDefined(Object collection) {
    return isOfEnums(collection)
        || keys(collection).spliterator().hasCharacteristics(Spliterator.ORDERED);
  }

  /**
   * Returns whether a map or set does not keep its keys as the one that is restored for it does.
   * The spliterator tells that also through an unmodifiable view.
   */
  static boolean isLost(Object collection, Object restored) {
    if (isOfEnums(restored)) {
      return false;
    }
    Set<?> keys = keys(collection);
    int traits = keys.spliterator().characteristics();
    boolean isInserted =
        (traits & (Spliterator.ORDERED | Spliterator.SORTED)) == Spliterator.ORDERED;
    Views.Form form = Views.formOf(collection);
    if (form == Views.Form.READ_ONLY_WRAPPER
        && ((traits & Spliterator.SORTED) != 0 || areAscendingConstants(keys))) {
      return false; // it has the same order in every process, and never gets another key
    }
    boolean mayGrow =
        collection instanceof Cloneable
            || (collection.getClass().getClassLoader() == null
                && (form == Views.Form.OTHER || form == Views.Form.WRAPPER));
    return !isInserted && (keys.size() > 1 || mayGrow);
  }

  /** An {@code EnumSet} or {@code EnumMap} does not declare its order. */
  @SuppressWarnings("EnumOrdinal") // that is their order
  private static boolean areAscendingConstants(Set<?> keys) {
    int last = -1;
    for (Object key : keys) {
      if (!(key instanceof Enum<?> constant) || constant.ordinal() <= last) {
        return false;
      }
      last = constant.ordinal();
    }
    return true;
  }

  /** Returns whether a map or set iterates in the natural order of its keys. */
  static boolean isSorted(Object collection) {
    return collection instanceof SortedMap
        || collection instanceof SortedSet
        || isOfEnums(collection);
  }

  private static boolean isOfEnums(Object collection) {
    return collection instanceof EnumMap || collection instanceof EnumSet;
  }

  private static Set<?> keys(Object collection) {
    return collection instanceof Map<?, ?> map ? map.keySet() : (Set<?>) collection;
  }

  /**
   * Sorts captured entries by the bytes of their keys, and returns those.
   *
   * @param width 1 for the elements of a set, 2 for keys that are followed by their values
   */
  static byte[][] sort(Element key, @Nullable Object[] entries, int width, ValuePath path) {
    byte[][] keys = encode(key, entries, width, path);
    boolean isMarked = path.order() == ValuePath.Order.MARKED;
    Encoded[] sorted = new Encoded[keys.length];
    for (int i = 0; i < sorted.length; i++) {
      sorted[i] = new Encoded(isMarked ? OrderMarks.sorted(keys[i]) : keys[i], i * width);
    }
    Arrays.sort(sorted, (one, other) -> Arrays.compareUnsigned(one.bytes, other.bytes));

    @Nullable Object[] unsorted = entries.clone();
    byte[][] unsortedKeys = keys.clone();
    for (int i = 0; i < sorted.length; i++) {
      keys[i] = unsortedKeys[sorted[i].index / width];
      System.arraycopy(unsorted, sorted[i].index, entries, i * width, width);
      if (i > 0 && Arrays.equals(sorted[i - 1].bytes, sorted[i].bytes)) {
        throw sameContent(width, path);
      }
    }
    return keys;
  }

  private static byte[][] encode(
      Element key, @Nullable Object[] entries, int width, ValuePath path) {
    byte[][] keys = new byte[entries.length / width][];
    CborWriter out = new CborWriter(path);
    long total = 0;
    for (int i = 0; i < keys.length; i++) {
      key.write(entries[i * width], out);
      total += out.size();
      path.requireRoom(total);
      keys[i] = out.take();
    }
    return keys;
  }

  private static IllegalArgumentException sameContent(int width, ValuePath path) {
    return path.error(
        (width == 1 ? "the set contains two elements" : "the map contains two keys")
            + " with the same content; use a type whose equals compares the content");
  }

  private static final class Encoded {
    final byte[] bytes;
    final int index;

    Encoded(byte[] bytes, int index) {
      this.bytes = bytes;
      this.index = index;
    }
  }

  /**
   * Adds a key that was read.
   *
   * @param insertion adds the key, and returns whether it was new
   */
  void add(BooleanSupplier insertion, ValuePath path) {
    boolean isNew;
    try {
      isNew = insertion.getAsBoolean();
    } catch (ClassCastException e) {
      throw path.error("the keys cannot be compared with each other: " + e.getMessage(), e);
    } catch (NullPointerException e) {
      throw path.error("the collection cannot have a stored key: it is null, or has a null", e);
    }
    if (!isNew && path.skipped() != null) {
      throw path.error(
          "two keys count as the same without the unknown component "
              + path.skipped()
              + ", so one would be lost; upgrade this client");
    } else if (!isNew && (this != ENCODED || path.isState())) {
      throw path.error(SAME_KEYS);
    }
  }
}
