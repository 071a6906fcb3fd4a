package io.github.multipaxos.codec.cbor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The mutable copy that {@link CborState#adopt} makes of {@code List.of} or the like. A program
 * that takes it for immutable may keep it in two places, which is harmless until it is changed.
 */
interface Adopted {

  /** Returns the immutable collection that the application has set. */
  Object original();

  /** Returns whether a collection is such a copy, and still equals its original. */
  static boolean isUnchanged(Object collection) {
    return collection instanceof Adopted copy && collection.equals(copy.original());
  }

  /** A list. */
  final class OfList extends ArrayList<@Nullable Object> implements Adopted {
    private static final long serialVersionUID = 1;
    private final transient Object original;

    OfList(Collection<?> original) {
      super(original);
      this.original = original;
    }

    @Override
    public Object original() {
      return original;
    }
  }

  /** A set, which gets its elements in the given order. */
  final class OfSet extends LinkedHashSet<@Nullable Object> implements Adopted {
    private static final long serialVersionUID = 1;
    private final transient Object original;

    OfSet(Object original, Collection<?> inOrder) {
      super(inOrder);
      this.original = original;
    }

    @Override
    public Object original() {
      return original;
    }
  }

  /** A map, which gets its keys in the given order. */
  final class OfMap extends LinkedHashMap<@Nullable Object, @Nullable Object> implements Adopted {
    private static final long serialVersionUID = 1;
    private final transient Object original;

    OfMap(Map<?, ?> original, Collection<?> keysInOrder) {
      keysInOrder.forEach(it -> put(it, original.get(it)));
      this.original = original;
    }

    @Override
    public Object original() {
      return original;
    }
  }
}
