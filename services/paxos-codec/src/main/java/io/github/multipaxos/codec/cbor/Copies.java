package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.table.format.Versioned;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies what could change in a value, by its class at run time. Thread-safe. */
final class Copies {

  private static final int MAX_DEPTH = 3 * CborCodec.MAX_DEPTH;
  private static final Copier SAME = (value, depth) -> value;

  private final List<Conversion<?>> converters;
  private final Map<Class<?>, Copier> copiers = new ConcurrentHashMap<>();
  private final CollectionCopies collections = new CollectionCopies(this::of);

  /** Copies what a converter has returned; null if this instance does that. */
  private final @Nullable Copies belowConverter;

  /** Passes all converters but the outermost, so that no other path through a cycle is tried. */
  static final class TooDeep extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Copies the values of one class. */
  private interface Copier {
    Object copy(Object value, int depth) throws ReflectiveOperationException;
  }

  Copies(Converter<?>[] converters) {
    this(converters, new Copies(converters, null));
  }

  private Copies(Converter<?>[] converters, @Nullable Copies belowConverter) {
    this.converters = Stream.of(converters).<Conversion<?>>map(Conversion::from).toList();
    this.belowConverter = belowConverter;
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
    } else if (depth > MAX_DEPTH && belowConverter == null) {
      throw new TooDeep();
    } else if (depth > MAX_DEPTH) {
      throw refused(type, "it contains itself or is nested too deeply; return a flat list", null);
    }
    try {
      return copier.copy(value, depth + 1);
    } catch (ReflectiveOperationException e) {
      Overflows.passOn(e);
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw refused(type, "its code throws " + cause + "; let it accept its own parts", cause);
    }
  }

  private Copier copier(Class<?> type) {
    ScalarType<?> scalar = ScalarTypes.of(type);
    Conversion<?> converter = converterOf(type);
    if (isImmutable(type, new HashSet<>())) {
      return SAME;
    } else if (Versioned.class.isAssignableFrom(type)) {
      return (value, depth) -> ((Versioned) value).version();
    } else if (scalar != null) {
      return (value, depth) -> scalar.copyOf(value);
    } else if (converter != null) {
      ConverterCopies converted = new ConverterCopies(type, converter, belowConverter != null);
      Copies stored = belowConverter == null ? this : belowConverter;
      return (value, depth) ->
          converted.of(value, it -> Objects.requireNonNull(stored.of(it, depth)));
    } else if (type.isRecord()) {
      return recordCopier(type);
    } else if (type.isArray()) {
      return collections::array;
    } else if (Map.class.isAssignableFrom(type)) {
      return (value, depth) -> collections.map((Map<?, ?>) value, depth);
    } else if (Collection.class.isAssignableFrom(type)) {
      return (value, depth) -> collections.collection((Collection<?>) value, depth);
    } else if (Map.Entry.class.isAssignableFrom(type)) {
      return (value, depth) -> collections.entry((Map.Entry<?, ?>) value, depth);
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
  private @Nullable Conversion<?> converterOf(Class<?> type) {
    boolean isCollection =
        Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    return isCollection && type.getClassLoader() == null
        ? null
        : converters.stream()
            .filter(it -> it.type().isAssignableFrom(type) && it.storedType() != type)
            .max(Comparator.comparing(it -> it.type() == type))
            .orElse(null);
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
          && ConverterCopies.fieldsOf(type).stream()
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

  @SuppressWarnings("ReferenceEquality") // an equal copy is not the same
  static boolean isSame(@Nullable Object copy, @Nullable Object original) {
    return copy == original;
  }

  private static IllegalArgumentException refused(
      Class<?> type, String problem, @Nullable Throwable cause) {
    return new IllegalArgumentException(
        "a " + type.getName() + " cannot leave the state machine: " + problem, cause);
  }
}
