package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.failure.Overflows;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Copies arrays, collections and maps, with their order and, where it can, their class. */
final class CollectionCopies {

  /** Copies an element, a key or a value. */
  interface Parts {
    @Nullable Object of(@Nullable Object part, int depth);
  }

  private final Parts parts;

  CollectionCopies(Parts parts) {
    this.parts = parts;
  }

  Object array(Object array, int depth) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    if (copy instanceof Object[] elements) {
      replaceAll(elements, depth);
    }
    return copy;
  }

  /** Replaces the elements by their copies, and returns whether none needed one. */
  private boolean replaceAll(@Nullable Object[] elements, int depth) {
    boolean isSame = true;
    for (int i = 0; i < elements.length; i++) {
      Object element = elements[i];
      elements[i] = parts.of(element, depth);
      isSame &= Copies.isSame(elements[i], element);
    }
    return isSame;
  }

  Object entry(Map.Entry<?, ?> entry, int depth) {
    Object key = parts.of(entry.getKey(), depth);
    Object value = parts.of(entry.getValue(), depth);
    return entry instanceof AbstractMap.SimpleEntry
        ? new AbstractMap.SimpleEntry<>(key, value)
        : new AbstractMap.SimpleImmutableEntry<>(key, value);
  }

  // The copy has the elements of the original, and the application has chosen LinkedList.
  @SuppressWarnings({"unchecked", "JdkObsolete"})
  Object collection(Collection<?> values, int depth) {
    if (values instanceof EnumSet<?> constants) {
      return constants.clone();
    }
    Object[] elements = values.toArray(new Object[0]);
    Object whole = replaceAll(elements, depth) ? asAWhole(values) : null;
    if (whole != null) {
      return whole;
    }
    Collection<Object> copy =
        switch (values) {
          case SortedSet<?> set -> new TreeSet<>((Comparator<Object>) set.comparator());
          case PriorityQueue<?> queue ->
              new PriorityQueue<>((Comparator<Object>) queue.comparator());
          case Set<?> _ -> new LinkedHashSet<>();
          default ->
              values instanceof Queue ? new LinkedList<>() : new ArrayList<>(elements.length);
        };
    return ofClass(values, copy, it -> Collections.addAll(it, elements));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the copy has the keys of the original
  Object map(Map<?, ?> map, int depth) {
    @Nullable Object[] pairs = MapType.pairs(map);
    Object whole = replaceAll(pairs, depth) ? asAWhole(map) : null;
    if (whole != null) {
      return whole;
    }
    Consumer<Map> fill =
        it -> {
          for (int i = 0; i < pairs.length; i += 2) {
            it.put(pairs[i], pairs[i + 1]);
          }
        };
    if (map instanceof EnumMap constants) {
      Map copy = constants.clone();
      fill.accept(copy);
      return copy;
    }
    Map usual =
        map instanceof SortedMap it ? new TreeMap<>(it.comparator()) : new LinkedHashMap<>();
    return ofClass(map, usual, fill);
  }

  /**
   * Returns a collection of unchanging elements itself, or the clone of a subclass of the
   * application, which keeps its own fields; null if it has to be copied element by element.
   */
  private static @Nullable Object asAWhole(Object collection) {
    Class<?> type = collection.getClass();
    // A queue stays a list, whose hash replicas of earlier releases compare.
    boolean isQueue = collection instanceof Queue && !(collection instanceof List);
    if (isFixed(collection)) {
      return collection;
    } else if (!(collection instanceof Cloneable) || type.getClassLoader() == null || isQueue) {
      return null;
    }
    try {
      Method clone = type.getMethod("clone");
      return clone.getDeclaringClass().getClassLoader() == null ? clone.invoke(collection) : null;
    } catch (ReflectiveOperationException e) {
      Overflows.passOn(e);
      return null;
    }
  }

  /** Fills a collection that a variable of the original's class accepts, or else the usual one. */
  private static <T> Object ofClass(Object original, T usual, Consumer<T> fill) {
    T own = emptyLike(original, usual);
    if (own != null && original.getClass().getClassLoader() == null) {
      fill.accept(own);
      return own;
    }
    fill.accept(usual);
    try { // a class of the application may evict, add or refuse elements
      if (own != null) {
        fill.accept(own);
        return contentOf(usual).equals(contentOf(own)) ? own : usual;
      }
      return usual;
    } catch (RuntimeException e) {
      Overflows.passOn(e);
      return usual;
    }
  }

  private static Object contentOf(Object collection) {
    return collection instanceof Collection<?> it && !(it instanceof Set)
        ? Arrays.asList(it.toArray())
        : collection;
  }

  /** Returns an empty collection of the original's class; null if the usual one has to do. */
  @SuppressWarnings("unchecked") // the original is a map or a collection, as the usual one is
  private static <T> @Nullable T emptyLike(Object original, T usual) {
    Class<?> type = original.getClass();
    if (type.isInstance(usual) || !Modifier.isPublic(type.getModifiers())) {
      return null; // no variable has the class of a view
    }
    Comparator<?> comparator = KeyOrder.comparator(usual);
    try {
      return (T)
          (comparator == null
              ? type.getConstructor().newInstance()
              : type.getConstructor(Comparator.class).newInstance(comparator));
    } catch (ReflectiveOperationException e) {
      Overflows.passOn(e);
      return null;
    }
  }

  /** Recognizes {@code List.of} and its like, also in other libraries, but no unmodifiable view. */
  private static boolean isFixed(Object collection) {
    String name = collection.getClass().getName();
    return name.contains("Immutable") || name.startsWith("kotlin.collections.Empty");
  }
}
