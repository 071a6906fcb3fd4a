package io.github.multipaxos.testkit.simulation;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Compares two objects field by field, ignoring {@code transient} fields and the order of sets and
 * maps. What it cannot look into is not a difference, and makes the comparison incomplete.
 */
final class FieldComparison {

  private static final List<Class<?>> COMPARED_AS_TEXT =
      List.of(
          Number.class,
          CharSequence.class,
          Character.class,
          Boolean.class,
          AtomicBoolean.class,
          UUID.class,
          BitSet.class,
          TemporalAccessor.class,
          TemporalAmount.class);

  private final Deque<Pair> pending = new ArrayDeque<>();
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private @Nullable String difference;
  private boolean isComplete = true;

  /** Two values, and the innermost field that holds them. */
  private record Pair(String field, @Nullable Object expected, @Nullable Object actual) {}

  FieldComparison(Object expected, Object actual) {
    pending.add(new Pair(expected.getClass().getSimpleName(), expected, actual));
    while (difference == null && !pending.isEmpty()) {
      Pair pair = pending.remove();
      if (!mayBeEqual(pair.field(), pair.expected(), pair.actual())) {
        difference = pair.field();
      }
    }
  }

  /** Returns the name of a field that differs, or null if none was found. */
  @Nullable String difference() {
    return difference;
  }

  /** Returns whether everything was compared, and was equal. */
  boolean isEqual() {
    return difference == null && isComplete;
  }

  /** Compares the values themselves, and queues their parts. */
  @SuppressWarnings("ReferenceEquality") // an object that both share needs no comparison
  private boolean mayBeEqual(String field, @Nullable Object one, @Nullable Object other) {
    if (one == other || one == null || other == null || one instanceof Enum) {
      return one == other;
    } else if (isComparedAsText(one)) {
      return one.toString().equals(other.toString());
    } else if (!visited.add(one)) {
      return true;
    } else if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> otherMap) {
      return mayBeEqualMaps(field, map, otherMap);
    } else if (one instanceof Collection<?> all && other instanceof Collection<?> others) {
      return mayBeEqualCollections(field, all, others);
    } else if (one.getClass() != other.getClass()) {
      isComplete = false;
    } else if (one.getClass().isArray()) {
      return mayBeEqualArrays(field, one, other);
    } else if (one instanceof Optional<?> value) {
      pending.add(new Pair(field, value.orElse(null), ((Optional<?>) other).orElse(null)));
    } else if (one instanceof AtomicReference<?> value) {
      pending.add(new Pair(field, value.get(), ((AtomicReference<?>) other).get()));
    } else {
      queueFields(one, other);
    }
    return true;
  }

  private static boolean isComparedAsText(Object value) {
    return value.getClass().getName().startsWith("java.")
        && COMPARED_AS_TEXT.stream().anyMatch(type -> type.isInstance(value));
  }

  private boolean mayBeEqualMaps(String field, Map<?, ?> one, Map<?, ?> other) {
    // A copy, because a look-up reorders a map that is ordered by access.
    Map<?, ?> others = new HashMap<>(other);
    one.forEach(
        (key, value) -> {
          if (others.containsKey(key)) {
            pending.add(new Pair(field, value, others.get(key)));
          } else {
            isComplete = false; // the keys may be equal only to themselves
          }
        });
    return one.size() == other.size();
  }

  private boolean mayBeEqualCollections(String field, Collection<?> one, Collection<?> other) {
    if (one instanceof List || one instanceof Deque) {
      return mayBeEqualArrays(field, one.toArray(), other.toArray());
    }
    isComplete &= new HashSet<Object>(one).equals(new HashSet<Object>(other));
    return one.size() == other.size();
  }

  private boolean mayBeEqualArrays(String field, Object one, Object other) {
    if (!(one instanceof Object[])) {
      return Objects.deepEquals(one, other);
    }
    int length = Array.getLength(one);
    if (length != Array.getLength(other)) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      pending.add(new Pair(field, Array.get(one, i), Array.get(other, i)));
    }
    return true;
  }

  private void queueFields(Object one, Object other) {
    for (Class<?> type = one.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
          queueField(field, one, other);
        }
      }
    }
  }

  private void queueField(Field field, Object one, Object other) {
    if (!field.trySetAccessible()) {
      isComplete = false;
      return;
    }
    String name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
    try {
      pending.add(new Pair(name, field.get(one), field.get(other)));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the access to " + name + " was granted", e);
    }
  }
}
