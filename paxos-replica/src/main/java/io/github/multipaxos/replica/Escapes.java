package io.github.multipaxos.replica;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds a collection of the live state in a class of the application, which a replica cannot copy.
 * It looks at all of the state, so it serves only tests.
 */
final class Escapes {

  /** A value, and the field of a class that is no record through which it was reached. */
  private record Part(@Nullable Object value, @Nullable Field holder) {}

  private Escapes() {}

  /** Names the field of a result that holds a changing collection of the state, or its view. */
  static Optional<String> find(@Nullable Object result, Object state) {
    List<Part> held = partsOf(result).stream().filter(it -> it.holder != null).toList();
    if (held.isEmpty()) {
      return Optional.empty();
    }
    Set<Object> live = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Part part : partsOf(state)) {
      // Of the JDK's collections, those that can be cloned can be changed.
      if (part.holder == null && part.value instanceof Cloneable) {
        if (part.value instanceof Map<?, ?> map) {
          Collections.addAll(live, map, map.keySet(), map.values(), map.entrySet());
        } else if (part.value instanceof Collection) {
          live.add(part.value);
        }
      }
    }
    return held.stream()
        .filter(it -> live.contains(it.value))
        .flatMap(it -> Optional.ofNullable(it.holder).stream())
        .findFirst()
        .map(
            it ->
                it.getDeclaringClass().getName()
                    + "."
                    + it.getName()
                    + " hands a collection of the live state to another thread. Return a record,"
                    + " which is copied, or give the class a copy");
  }

  private static List<Part> partsOf(@Nullable Object root) {
    List<Part> parts = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Part> open = new ArrayDeque<>(List.of(new Part(root, null)));
    for (Part next = open.poll(); next != null; next = open.poll()) {
      Object value = next.value;
      if (value != null && seen.add(value)) {
        parts.add(next);
        for (Object element : elementsOf(value)) {
          open.add(new Part(element, next.holder));
        }
        addFields(value, next.holder, open);
      }
    }
    return parts;
  }

  private static Collection<?> elementsOf(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.values();
    } else if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    }
    return value instanceof Collection<?> elements ? elements : List.of();
  }

  /** Passes over the classes of the JDK, and of other modules that are not open. */
  private static void addFields(Object value, @Nullable Field holder, Deque<Part> open) {
    Class<?> type = value instanceof Enum ? Object.class : value.getClass();
    for (; type.getClassLoader() != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        // A synthetic field is the outer instance, which may be the state machine.
        if (!Modifier.isStatic(field.getModifiers())
            && !field.isSynthetic()
            && field.trySetAccessible()) {
          try {
            open.add(new Part(field.get(value), type.isRecord() ? holder : field));
          } catch (IllegalAccessException e) {
            throw new IllegalStateException("the access was granted", e);
          }
        }
      }
    }
  }
}
