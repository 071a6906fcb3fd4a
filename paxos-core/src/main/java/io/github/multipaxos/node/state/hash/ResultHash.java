package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.wrapper.Carried;
import io.github.multipaxos.wrapper.Undone;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.WeakReference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the results of {@code apply}, so that equal results have equal hashes in every process
 * (rule L10).
 *
 * <p>Supports null, strings, boxed primitives and enums (hashed by name). Also supports arrays,
 * records, lists, sets, maps and optionals that contain supported values. All other objects have
 * the hash 0, because their hash codes may differ between processes, and a spurious hash mismatch
 * would stop a healthy node. If the state machine implements {@code digest()}, its digest can still
 * reveal divergence that these hashes miss. The hash function for each class is chosen once and
 * cached.
 *
 * <p>The <em>wide</em> hash of level 15 also supports {@link ValueHashes} and all collections, and
 * each {@link ValueClass} and {@link Protobuf} message that the type of the results declares.
 */
public final class ResultHash {

  /**
   * The version of the algorithm that hashes results. Must not exceed 2<sup>28</sup>, and must be
   * increased in a release that hashes any result differently. Hashes of different versions are not
   * compared, so a rolling upgrade is not mistaken for divergence.
   */
  public static final int VERSION = 0;

  /** The version from level 7 on, which leaves out the empty components of a record. */
  static final int SPARSE_VERSION = 1;

  /** The version from level 14 on for typed requests. It is sparse too, and covers their types. */
  static final int BY_REQUEST_VERSION = 3;

  /** The versions of the wide hash, which take the place of the two above from level 15 on. */
  static final int WIDE_VERSION = 4;

  static final int WIDE_BY_REQUEST_VERSION = 5;

  /**
   * The maximum number of elements of a collection that are hashed. For a longer list, only the
   * size and the first elements are hashed; for a larger set or map, only the size.
   */
  private static final int MAX_ELEMENTS = 16;

  private static final int MAX_DEPTH = 4;

  /**
   * The limit of the wide hash. A collection shares it among its elements, so nested collections
   * cost no more than a flat one.
   */
  private static final int WIDE_ELEMENTS = 1024;

  private static final int WIDE_DEPTH = 10;

  /** The hash of null and of values nested too deeply; unlikely to collide with other hashes. */
  private static final long ABSENT = 0x6E756C6C;

  private static final long UNDONE = 0x756E_646F_6E65L;

  private static final Hasher IGNORED = (value, levels, elements) -> 0;

  /** By whether they are sparse, and then by whether they hash queues. */
  private static final ResultHash[][] ALL = {
    {new ResultHash(false, false, false), new ResultHash(false, true, false)},
    {new ResultHash(true, false, false), new ResultHash(true, true, false)}
  };

  /** By whether they hash queues. */
  private static final ResultHash[] BY_REQUEST = {
    new ResultHash(true, false, true), new ResultHash(true, true, true)
  };

  private final boolean isSparse;
  private final boolean hashesQueues;
  private final boolean unwraps;

  /** The declared classes and descriptors that count; null unless the hash is wide. */
  private final @Nullable Set<Object> declared;

  /** A wide hash belongs to one state machine, so no class may keep it. */
  private final Map<Class<?>, Hasher> wideHashers = new ConcurrentHashMap<>();

  /** The hashers to which classes refer only weakly. None of them refers to its class. */
  private final Set<Hasher> kept = ConcurrentHashMap.newKeySet();

  /** Only a record keeps its hasher: a class of the JDK would keep the library's class loader. */
  private final ClassValue<Object> hashers =
      new ClassValue<>() {
        @Override
        protected Object computeValue(Class<?> type) {
          Hasher hasher = hasherOf(type);
          if (type.isRecord()) {
            return hasher;
          }
          kept.add(hasher);
          return new WeakReference<>(hasher);
        }
      };

  private ResultHash(boolean isSparse, boolean hashesQueues, boolean unwraps) {
    this(isSparse, hashesQueues, unwraps, null);
  }

  private ResultHash(
      boolean isSparse, boolean hashesQueues, boolean unwraps, @Nullable Set<Object> declared) {
    this.declared = declared;
    this.unwraps = unwraps;
    this.isSparse = isSparse;
    this.hashesQueues = hashesQueues;
  }

  /**
   * Returns the hash function of a state machine.
   *
   * @param isSparse whether the hash stays the same if a record gains a component that is empty
   * @param hashesQueues whether a queue is hashed like a list. It must be where a result declares a
   *     queue, because that may be a {@code LinkedList} on one replica and not on another
   */
  public static ResultHash of(boolean isSparse, boolean hashesQueues) {
    return ALL[isSparse ? 1 : 0][hashesQueues ? 1 : 0];
  }

  /**
   * Returns the hash function for typed requests from level 14 on. An optional component counts as
   * its content, so results stay comparable when a release requires it (rule RL13).
   */
  static ResultHash byRequest(boolean hashesQueues) {
    return BY_REQUEST[hashesQueues ? 1 : 0];
  }

  /**
   * Returns the hash function of a state machine from level 15 on.
   *
   * @param declared see {@link ResultShape.Shape}
   * @param unwraps whether it is for typed requests; see {@link #byRequest}
   */
  static ResultHash wide(Set<Object> declared, boolean unwraps) {
    return new ResultHash(true, true, unwraps, declared);
  }

  /** Hashes the values of one class, within limits of their depth and of their elements. */
  interface Hasher {
    long hash(Object value, int levels, int elements) throws ReflectiveOperationException;
  }

  /** Returns the hash of a result; 0 for one that cannot be compared between processes. */
  public long hash(@Nullable Object result) {
    try {
      return declared == null
          ? hash(result, MAX_DEPTH, MAX_ELEMENTS)
          : hash(result, WIDE_DEPTH, WIDE_ELEMENTS);
    } catch (ReflectiveOperationException | RuntimeException e) { // thrown by the result's own code
      return 0;
    }
  }

  long hash(@Nullable Object value, int levels, int elements) throws ReflectiveOperationException {
    if (value == null || levels == 0) {
      return ABSENT;
    } else if (value instanceof Long || value instanceof Integer || value instanceof String) {
      return value.hashCode(); // spares the most usual values the lookup
    } else if (declared != null) {
      Hasher known = wideHashers.get(value.getClass());
      if (known == null) {
        known = wideHasherOf(value.getClass(), declared);
        wideHashers.put(value.getClass(), known);
      }
      return known.hash(value, levels, elements);
    }
    Object found = hashers.get(value.getClass());
    Object hasher = found instanceof WeakReference<?> weak ? weak.get() : found;
    return ((Hasher) Objects.requireNonNull(hasher)).hash(value, levels, elements);
  }

  private Hasher wideHasherOf(Class<?> type, Set<Object> counted)
      throws ReflectiveOperationException {
    Hasher narrow = hasherOf(type);
    ToLongFunction<Object> function = ValueHashes.functionOf(type).orElse(null);
    if (!narrow.equals(IGNORED)) {
      return narrow;
    } else if (function != null) {
      return (value, levels, elements) -> function.applyAsLong(value);
    } else if (Collection.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hashInAnyOrder((Collection<?>) value, levels, elements);
    } else if (Map.Entry.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hashEntry((Map.Entry<?, ?>) value, levels - 1, elements);
    }
    // A subclass that is not declared, such as a proxy, may equal an object of its superclass.
    for (Class<?> it = type; it != null; it = it.getSuperclass()) {
      if (counted.contains(it)) {
        return fieldHasher(ValueClass.of(it).orElseThrow().fields());
      }
    }
    return Protobuf.hasherOf(type, counted, this).orElse(IGNORED);
  }

  /** Reflection lists the fields in no specified order. */
  private Hasher fieldHasher(List<Field> fields) {
    return (value, levels, elements) -> {
      long hash = 1;
      for (Field field : fields) {
        long content = hash(field.get(value), levels - 1, elements);
        hash += RollingHash.mix(31 * content + field.getName().hashCode());
      }
      return hash;
    };
  }

  private Hasher hasherOf(Class<?> type) {
    if (type == String.class
        || type == Boolean.class
        || type == Character.class
        || (Number.class.isAssignableFrom(type) && type.getPackageName().equals("java.lang"))) {
      return (value, levels, elements) -> value.hashCode(); // the JDK specifies these hash codes
    } else if (Undone.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> UNDONE;
    } else if (Carried.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hash(((Carried) value).value(), levels, elements);
    } else if (Enum.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> ((Enum<?>) value).name().hashCode();
    } else if (type == byte[].class) {
      return (value, levels, elements) -> ValueHashes.of(ByteBuffer.wrap((byte[]) value));
    } else if (type.isArray()) {
      return this::hashArray;
    } else if (type.isRecord()) {
      return recordHasher(type);
    } else if (type == Optional.class) {
      return (value, levels, elements) ->
          31 + hash(((Optional<?>) value).orElse(null), levels - 1, elements);
    } else if (List.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hashInOrder((List<?>) value, levels, elements);
    } else if (hashesQueues && Queue.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hashQueue((Queue<?>) value, levels, elements);
    } else if (Set.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hashInAnyOrder((Set<?>) value, levels, elements);
    } else if (Map.class.isAssignableFrom(type)) {
      return (value, levels, elements) -> hashMap((Map<?, ?>) value, levels, elements);
    }
    return IGNORED;
  }

  /** Returns the limit of elements within each element of a collection. */
  private int shareOf(int elements, int size) {
    return declared == null ? elements : Math.max(1, elements / Math.max(1, size));
  }

  private long hashArray(Object array, int levels, int elements)
      throws ReflectiveOperationException {
    int length = Array.getLength(array);
    int share = shareOf(elements, length);
    long hash = length;
    for (int i = 0; i < Math.min(length, elements); i++) {
      hash = 31 * hash + hash(Array.get(array, i), levels - 1, share);
    }
    return hash;
  }

  private long hashInOrder(Collection<?> values, int levels, int elements)
      throws ReflectiveOperationException {
    int size = values.size();
    int share = shareOf(elements, size);
    long hash = size;
    Iterator<?> each = values.iterator();
    for (int i = 0; i < elements && each.hasNext(); i++) {
      hash = 31 * hash + hash(each.next(), levels - 1, share);
    }
    return hash;
  }

  /** Equal priority queues may be iterated in different orders. */
  private long hashQueue(Queue<?> values, int levels, int elements)
      throws ReflectiveOperationException {
    if (values.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
      return hashInOrder(values, levels, elements);
    }
    return declared == null ? 0 : hashInAnyOrder(values, levels, elements);
  }

  /** Hashes a set independently of its order: equal sets may be iterated in different orders. */
  long hashInAnyOrder(Collection<?> values, int levels, int elements)
      throws ReflectiveOperationException {
    int size = values.size();
    int share = shareOf(elements, size);
    long hash = size;
    if (size <= elements) {
      for (Object value : values) {
        hash += RollingHash.mix(hash(value, levels - 1, share));
      }
    }
    return hash;
  }

  private long hashMap(Map<?, ?> map, int levels, int elements)
      throws ReflectiveOperationException {
    int size = map.size();
    int share = shareOf(elements, size);
    long hash = size;
    if (size <= elements) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        hash += hashEntry(entry, levels - 1, share);
      }
    }
    return hash;
  }

  private long hashEntry(Map.Entry<?, ?> entry, int levels, int elements)
      throws ReflectiveOperationException {
    long value = hash(entry.getValue(), levels, elements);
    return RollingHash.mix(31 * hash(entry.getKey(), levels, elements) + value);
  }

  private Hasher recordHasher(Class<?> type) {
    RecordComponent[] all = type.getRecordComponents();
    Component[] components = new Component[all.length];
    for (int i = 0; i < all.length; i++) {
      Method accessor = all[i].getAccessor();
      try {
        if (!accessor.trySetAccessible()) { // the record's module is not open to this one
          return (value, levels, elements) -> 0;
        }
        components[i] = new Component(MethodHandles.lookup().unreflect(accessor));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("the access was granted", e);
      }
    }
    return (value, levels, elements) -> {
      long hash = isSparse ? 1 : components.length;
      for (Component each : components) {
        long component = each.hashIn(value, levels - 1, elements);
        if (!isSparse || !isEmpty(component)) {
          hash = 31 * hash + component;
        }
      }
      return hash;
    };
  }

  /** A component of a record. */
  private final class Component {

    private final boolean isLong;
    private final MethodHandle accessor;

    Component(MethodHandle declared) {
      isLong = declared.type().returnType() == long.class;
      accessor =
          declared.asType(MethodType.methodType(isLong ? long.class : Object.class, Object.class));
    }

    long hashIn(Object record, int levels, int elements) throws ReflectiveOperationException {
      Object value;
      try {
        if (isLong) { // spares the box
          long number = (long) accessor.invokeExact(record);
          return levels == 0 ? ABSENT : Long.hashCode(number);
        }
        value = (Object) accessor.invokeExact(record);
      } catch (Throwable e) {
        throw new InvocationTargetException(e);
      }
      return hash(unwraps ? contentOf(value) : value, levels, elements);
    }
  }

  private static @Nullable Object contentOf(@Nullable Object value) {
    if (value instanceof Optional<?> it) {
      return it.orElse(null);
    } else if (value instanceof OptionalInt it) {
      return it.isPresent() ? it.getAsInt() : null;
    } else if (value instanceof OptionalLong it) {
      return it.isPresent() ? it.getAsLong() : null;
    } else if (value instanceof OptionalDouble it) {
      return it.isPresent() ? it.getAsDouble() : null;
    }
    return value;
  }

  /** Recognizes null, zero, false, and an empty text, collection or optional by the hash. */
  private static boolean isEmpty(long hash) {
    return hash == 0 || hash == ABSENT || hash == 31 + ABSENT || hash == Boolean.hashCode(false);
  }
}
