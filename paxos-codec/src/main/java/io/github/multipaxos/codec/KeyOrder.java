package io.github.multipaxos.codec;

import java.util.Comparator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;

/** The order in which the keys of a map or the elements of a set are stored. */
enum KeyOrder {
  /** The declared type has no order. Sorting the encoded keys gives equal values equal bytes. */
  ENCODED,
  /** The declared type is sorted, and is read with the natural order of its keys. */
  NATURAL,
  /** The declared type keeps the order in which the keys were inserted. */
  INSERTED;

  /** Rejects a map or set that would be read in another order than it has. */
  void requireRestorable(Object collection, ValuePath path) {
    if (this != NATURAL) {
      return;
    }
    Comparator<?> comparator =
        collection instanceof SortedMap<?, ?> map
            ? map.comparator()
            : ((SortedSet<?>) collection).comparator();
    if (comparator != null && !comparator.equals(Comparator.naturalOrder())) {
      throw path.error(
          "the collection has a comparator, which cannot be stored, so it would be read in another"
              + " order; use keys whose natural order is the wanted one, or copy it into a"
              + " component that is a LinkedHashMap or a List");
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
    if (!isNew && this != ENCODED) {
      throw path.error(
          "two stored keys count as the same; if equals or compareTo was changed, restore it");
    }
  }
}
