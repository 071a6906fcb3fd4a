package io.github.multipaxos.codec;

import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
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
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies what could change in a value, by its class at run time. Thread-safe. */
final class Copies {

  private static final int MAX_DEPTH = 3 * CborCodec.MAX_DEPTH;
  private static final Copier SAME = (value, depth) -> value;

  private final List<Converter<?>> converters;
  private final Map<Class<?>, Copier> copiers = new ConcurrentHashMap<>();

  /** Copies the values of one class. */
  private interface Copier {
    Object copy(Object value, int depth) throws ReflectiveOperationException;
  }

  Copies(Converter<?>[] converters) {
    this.converters = List.of(converters);
  }

  @Nullable Object of(@Nullable Object value, int depth) {
    if (value == null || value instanceof String || value instanceof Long) {
      return value;
    }
    Class<?> type = value.getClass();
    Copier copier = copiers.get(type);
    if (copier == null) {
      copier = copiers.computeIfAbsent(type, this::copier);
    }
    if (copier == SAME) {
      return value;
    } else if (depth > MAX_DEPTH) {
      throw refused(type, "it contains itself or is nested too deeply; return a flat list", null);
    }
    try {
      return copier.copy(value, depth + 1);
    } catch (ReflectiveOperationException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw refused(type, "its code throws " + cause + "; let it accept its own parts", cause);
    }
  }

  private Copier copier(Class<?> type) {
    ScalarType<?> scalar = ScalarTypes.of(type);
    Converter<?> converter = converterOf(type);
    if (isImmutable(type, new HashSet<>())) {
      return SAME;
    } else if (scalar != null) {
      return (value, depth) -> scalar.copyOf(value);
    } else if (converter != null) {
      List<Field> fields = fieldsOf(type).stream().filter(Field::trySetAccessible).toList();
      return (value, depth) -> converted(value, converter, fields, depth);
    } else if (type.isRecord()) {
      return recordCopier(type);
    } else if (type.isArray()) {
      return this::array;
    } else if (Map.class.isAssignableFrom(type)) {
      return (value, depth) -> map((Map<?, ?>) value, depth);
    } else if (Collection.class.isAssignableFrom(type)) {
      return (value, depth) -> collection((Collection<?>) value, depth);
    } else if (Map.Entry.class.isAssignableFrom(type)) {
      return (value, depth) -> entry((Map.Entry<?, ?>) value, depth);
    } else if (type == Optional.class) {
      return (value, depth) -> {
        Object content = ((Optional<?>) value).orElse(null);
        Object copy = of(content, depth);
        return isSame(copy, content) ? value : Optional.ofNullable(copy);
      };
    } else if (type == Timers.class) {
      return (value, depth) -> TimersType.of(((Timers<?>) value).deadlinesMillis());
    } else if (type == Tokens.class) {
      return (value, depth) -> TokensType.of(((Tokens) value).last());
    } else if (isLazy(type)) {
      throw refused(
          type,
          "a Stream, an Iterator or the like would read the state later, while it changes; collect"
              + " the elements first, as with toList()",
          null);
    }
    return SAME;
  }

  /** The collections of the JDK have a better copy, which fits every type of element. */
  private @Nullable Converter<?> converterOf(Class<?> type) {
    boolean isCollection =
        Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    return isCollection && type.getClassLoader() == null
        ? null
        : converters.stream()
            .filter(it -> it.type().isAssignableFrom(type) && it.storedType() != type)
            .max(Comparator.comparing(it -> it.type() == type))
            .orElse(null);
  }

  private Object converted(Object value, Converter<?> converter, List<Field> fields, int depth) {
    try {
      Object copy = converter.copy(value, stored -> Objects.requireNonNull(of(stored, depth)));
      return copy != null && value.getClass().isInstance(copy) && !hasLost(value, copy, fields)
          ? copy
          : value;
    } catch (RuntimeException | IllegalAccessException e) {
      return value; // so no state has it; a result that cannot be encoded must not stop the node
    }
  }

  /** Returns whether the fields show that a converter does not store all of a value. */
  private static boolean hasLost(Object value, Object copy, List<Field> fields)
      throws IllegalAccessException {
    for (Field field : fields) {
      if (!outline(field.get(value)).equals(outline(field.get(copy)))) {
        return true;
      }
    }
    return false;
  }

  /** Returns what a part has in common with its copy, even if it has no {@code equals}. */
  private static Object outline(@Nullable Object part) {
    if (part instanceof Collection<?> values) {
      return values.size();
    } else if (part instanceof Map<?, ?> map) {
      return map.size();
    } else if (part == null) {
      return Optional.empty();
    }
    ScalarType<?> scalar = ScalarTypes.of(part.getClass());
    return part instanceof Enum || (scalar != null && scalar.isImmutable()) ? part : Object.class;
  }

  private static List<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .filter(it -> !Modifier.isStatic(it.getModifiers()))
        .toList();
  }

  private static boolean isLazy(Class<?> type) {
    return Stream.of(BaseStream.class, Iterator.class, Spliterator.class, Enumeration.class)
            .anyMatch(it -> it.isAssignableFrom(type))
        || type.getName().startsWith("kotlin.sequences.")
        || Stream.of(type.getInterfaces())
            .anyMatch(it -> it.getName().startsWith("kotlin.sequences."))
        || ((type.isSynthetic() || type.isAnonymousClass())
            && (Iterable.class.isAssignableFrom(type) || Supplier.class.isAssignableFrom(type)));
  }

  /** Returns whether the declarations alone show that no value of a class needs a copy. */
  private boolean isImmutable(Class<?> type, Set<Class<?>> seen) {
    ScalarType<?> scalar = ScalarTypes.of(type);
    if (!seen.add(type) || Enum.class.isAssignableFrom(type)) {
      return true;
    } else if (scalar == null && converterOf(type) != null) {
      boolean isExact = seen.size() == 1 || Modifier.isFinal(type.getModifiers());
      return isExact
          && !type.isArray()
          && fieldsOf(type).stream()
              .allMatch(
                  it -> Modifier.isFinal(it.getModifiers()) && isImmutable(it.getType(), seen));
    } else if (type.isRecord()) {
      return Arrays.stream(type.getRecordComponents())
          .allMatch(it -> isImmutable(it.getType(), seen));
    } else if (type.isInterface() && type.isSealed()) {
      return Arrays.stream(type.getPermittedSubclasses()).allMatch(it -> isImmutable(it, seen));
    }
    return scalar != null && scalar.isImmutable();
  }

  private Copier recordCopier(Class<?> type) {
    Constructor<?> constructor = TypeResolver.constructor(type);
    Method[] accessors =
        Arrays.stream(type.getRecordComponents())
            .map(TypeResolver::accessor)
            .toArray(Method[]::new);
    return (value, depth) -> {
      @Nullable Object[] parts = new Object[accessors.length];
      boolean isSame = true;
      for (int i = 0; i < parts.length; i++) {
        Object part = accessors[i].invoke(value);
        parts[i] = of(part, depth);
        isSame &= isSame(parts[i], part);
      }
      return isSame ? value : constructor.newInstance(parts);
    };
  }

  private Object array(Object array, int depth) {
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
      elements[i] = of(element, depth);
      isSame &= isSame(elements[i], element);
    }
    return isSame;
  }

  private Object entry(Map.Entry<?, ?> entry, int depth) {
    Object key = of(entry.getKey(), depth);
    Object value = of(entry.getValue(), depth);
    return entry instanceof AbstractMap.SimpleEntry
        ? new AbstractMap.SimpleEntry<>(key, value)
        : new AbstractMap.SimpleImmutableEntry<>(key, value);
  }

  // The copy has the elements of the original, and the application has chosen LinkedList.
  @SuppressWarnings({"unchecked", "JdkObsolete"})
  private Object collection(Collection<?> values, int depth) {
    if (values instanceof EnumSet<?> constants) {
      return constants.clone();
    }
    Object[] elements = values.toArray(new Object[0]);
    Object whole = replaceAll(elements, depth) ? asAWhole(values) : null;
    if (whole != null) {
      return whole;
    }
    Collection<Object> copy;
    if (values instanceof SortedSet<?> set) {
      copy = new TreeSet<>((Comparator<Object>) set.comparator());
    } else if (values instanceof PriorityQueue<?> queue) {
      copy = new PriorityQueue<>((Comparator<Object>) queue.comparator());
    } else if (values instanceof Set) {
      copy = new LinkedHashSet<>();
    } else {
      copy = values instanceof Queue ? new LinkedList<>() : new ArrayList<>(elements.length);
    }
    return ofClass(values, copy, it -> Collections.addAll(it, elements));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the copy has the keys of the original
  private Object map(Map<?, ?> map, int depth) {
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
      return null;
    }
  }

  /** Recognizes {@code List.of} and its like, also in other libraries, but no unmodifiable view. */
  private static boolean isFixed(Object collection) {
    String name = collection.getClass().getName();
    return name.contains("Immutable") || name.startsWith("kotlin.collections.Empty");
  }

  @SuppressWarnings("ReferenceEquality") // an equal copy is not the same
  private static boolean isSame(@Nullable Object copy, @Nullable Object original) {
    return copy == original;
  }

  private static IllegalArgumentException refused(
      Class<?> type, String problem, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        "a " + type.getName() + " cannot leave the state machine: " + problem, cause);
  }
}
