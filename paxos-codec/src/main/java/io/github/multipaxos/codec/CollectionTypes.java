package io.github.multipaxos.codec;

import io.github.multipaxos.Timers;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
  private final Type[] arguments;
  private final String place;

  CollectionTypes(TypeResolver resolver, ParameterizedType type, String place) {
    this.resolver = resolver;
    this.raw = (Class<?>) type.getRawType();
    this.arguments = type.getActualTypeArguments();
    this.place = place;
  }

  /** Returns the stored form of the type, or null if it is not a supported collection. */
  @SuppressWarnings("JdkObsolete") // the application has chosen LinkedList
  @Nullable StoredType resolve() {
    if (raw == List.class && resolver.isReadOnly()) {
      return list(List::copyOf);
    } else if (raw == List.class || raw == ArrayList.class) {
      return list(ArrayList::new);
    } else if (raw == LinkedList.class) {
      return list(LinkedList::new);
    } else if (raw == Queue.class || raw == Deque.class || raw == ArrayDeque.class) {
      return list(ArrayDeque::new);
    } else if (raw == Set.class || raw == HashSet.class) {
      return set(KeyOrder.ENCODED, LinkedHashSet::new);
    } else if (raw == LinkedHashSet.class) {
      return set(KeyOrder.INSERTED, LinkedHashSet::new);
    } else if (raw == SortedSet.class || raw == NavigableSet.class || raw == TreeSet.class) {
      return set(KeyOrder.NATURAL, TreeSet::new);
    } else if (raw == EnumSet.class) {
      return set(KeyOrder.ENCODED, this::enumSet);
    } else if (raw == Map.class || raw == HashMap.class) {
      return map(KeyOrder.ENCODED, LinkedHashMap::new);
    } else if (raw == LinkedHashMap.class) {
      return map(KeyOrder.INSERTED, LinkedHashMap::new);
    } else if (raw == SortedMap.class || raw == NavigableMap.class || raw == TreeMap.class) {
      return map(KeyOrder.NATURAL, TreeMap::new);
    } else if (raw == EnumMap.class) {
      return map(KeyOrder.ENCODED, this::enumMap);
    } else if (raw == Timers.class) {
      StoredType millis = resolver.resolve(long.class, place);
      KeyOrder order = KeyOrder.INSERTED;
      return new TimersType(
          new MapType(key(order), millis, order, TreeMap::new, /* isReadOnly= */ false));
    }
    return null;
  }

  private StoredType list(Function<List<Object>, Object> create) {
    return new ListType(resolver.resolve(arguments[0], place), create);
  }

  private StoredType set(KeyOrder order, Supplier<Set<Object>> create) {
    return new SetType(key(order), order, create, raw == Set.class && resolver.isReadOnly());
  }

  private StoredType map(KeyOrder order, Supplier<Map<Object, Object>> create) {
    return new MapType(
        key(order),
        resolver.resolve(arguments[1], place),
        order,
        create,
        raw == Map.class && resolver.isReadOnly());
  }

  private StoredType key(KeyOrder order) {
    Type type = arguments[0];
    StoredType stored = resolver.resolve(type, place);
    Class<?> keys =
        (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    if (keys.isArray()) {
      throw TypeResolver.rejected(
          place,
          "arrays with the same content are not equal, so use Bytes or List for elements and keys");
    }
    if (order == KeyOrder.NATURAL && !Comparable.class.isAssignableFrom(keys)) {
      throw TypeResolver.rejected(
          place,
          "a comparator cannot be stored, so " + keys.getSimpleName() + " must be Comparable");
    }
    return stored;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the compiler has checked that it is an enum
  private Set<Object> enumSet() {
    return EnumSet.noneOf((Class) arguments[0]);
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the compiler has checked that it is an enum
  private Map<Object, Object> enumMap() {
    return new EnumMap((Class) arguments[0]);
  }
}
