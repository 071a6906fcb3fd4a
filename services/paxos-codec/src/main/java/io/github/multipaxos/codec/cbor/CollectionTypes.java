package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Timers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All collection types. A {@code HashMap} or {@code HashSet} is read as its linked subclass, whose
 * order does not depend on hash codes.
 */
final class CollectionTypes {

  private final TypeResolver resolver;
  private final Class<?> raw;
  private final List<Declared> arguments;
  private final String place;

  CollectionTypes(TypeResolver resolver, Declared type, String place) {
    this.resolver = resolver;
    this.raw = type.raw();
    this.arguments = type.arguments();
    this.place = place;
  }

  /** Returns the stored form of the type, or null if it is not a supported collection. */
  @SuppressWarnings("JdkObsolete") // the application has chosen LinkedList
  @Nullable StoredType resolve() {
    if (raw == List.class && resolver.isReadOnly()) {
      return list(it -> hasNull(it) ? Collections.unmodifiableList(it) : List.copyOf(it));
    } else if (raw == List.class || raw == ArrayList.class) {
      return list(ArrayList::new);
    } else if (raw == LinkedList.class) {
      return list(LinkedList::new);
    } else if (raw == Queue.class || raw == Deque.class) {
      return list(it -> hasNull(it) ? new LinkedList<>(it) : new ArrayDeque<>(it));
    } else if (raw == ArrayDeque.class) {
      return list(ArrayDeque::new);
    } else if (raw == Set.class || raw == HashSet.class) {
      return set(KeyOrder.ENCODED, LinkedHashSet::new);
    } else if (raw == LinkedHashSet.class) {
      return set(KeyOrder.INSERTED, LinkedHashSet::new);
    } else if (raw == SortedSet.class || raw == NavigableSet.class || raw == TreeSet.class) {
      return set(resolver.sortedOrder(), TreeSet::new);
    } else if (raw == EnumSet.class) {
      return set(KeyOrder.ENCODED, this::enumSet);
    } else if (raw == Map.class || raw == HashMap.class) {
      return map(KeyOrder.ENCODED, LinkedHashMap::new);
    } else if (raw == LinkedHashMap.class) {
      return map(KeyOrder.INSERTED, LinkedHashMap::new);
    } else if (raw == SortedMap.class || raw == NavigableMap.class || raw == TreeMap.class) {
      return map(resolver.sortedOrder(), TreeMap::new);
    } else if (raw == EnumMap.class) {
      return map(KeyOrder.ENCODED, this::enumMap);
    } else if (raw == Timers.class) {
      Element millis = new Element(resolver.resolve(long.class, place), Element.Nulls.NEVER);
      KeyOrder order = KeyOrder.INSERTED;
      return new TimersType(
          new MapType(
              new Element(key(order).type(), Element.Nulls.NEVER),
              millis,
              order,
              TreeMap::new,
              /* isReadOnly= */ false));
    }
    return null;
  }

  /** The empty list of a missing component is immutable, and would throw when asked for null. */
  private static boolean hasNull(List<@Nullable Object> elements) {
    return !elements.isEmpty() && elements.contains(null);
  }

  private StoredType list(Function<List<@Nullable Object>, Object> create) {
    return new ListType(resolver.element(arguments.get(0), place), create);
  }

  private StoredType set(KeyOrder order, Supplier<Set<@Nullable Object>> create) {
    return new SetType(key(order), order, create, raw == Set.class && resolver.isReadOnly());
  }

  private StoredType map(KeyOrder order, Supplier<Map<@Nullable Object, @Nullable Object>> create) {
    return new MapType(
        key(order),
        resolver.element(arguments.get(1), place),
        order,
        create,
        raw == Map.class && resolver.isReadOnly());
  }

  private Element key(KeyOrder order) {
    Element stored = resolver.element(arguments.get(0), place);
    Class<?> keys = arguments.get(0).raw();
    if (keys.isArray()) {
      throw TypeResolver.rejected(
          place,
          "arrays with the same content are not equal, so use Bytes or List for elements and keys");
    }
    if (order == resolver.sortedOrder() && !Comparable.class.isAssignableFrom(keys)) {
      throw TypeResolver.rejected(
          place,
          "a comparator cannot be stored, so "
              + keys.getSimpleName()
              + " must be Comparable; implement that, or declare a LinkedHashMap or LinkedHashSet");
    }
    return stored;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the compiler has checked that it is an enum
  private Set<@Nullable Object> enumSet() {
    return EnumSet.noneOf((Class) arguments.get(0).raw());
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the compiler has checked that it is an enum
  private Map<@Nullable Object, @Nullable Object> enumMap() {
    return new EnumMap((Class) arguments.get(0).raw());
  }
}
