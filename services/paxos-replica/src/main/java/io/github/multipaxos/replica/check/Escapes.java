package io.github.multipaxos.replica.check;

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
 * Finds a collection of the state that changes after a result has taken it along, in a class that a
 * replica cannot copy. It looks at all of the state, so it serves only tests.
 */
final class Escapes {

  /** A class of the application may refer to anything, such as a lazy collection. */
  private static final int MAX_RESULT_PARTS = 10_000;

  /** A value, and the field of a class that is no record through which it was reached. */
  private record Part(@Nullable Object value, @Nullable Field holder) {}

  /** Where a collection has left, and what it had then. */
  private record Escape(Field holder, List<Object> content) {}

  private final IdentityHashMap<Object, Escape> escaped = new IdentityHashMap<>();

  /** Notes the collections of the state, and their views, that a result holds. */
  void onResult(@Nullable Object result, Object state) {
    List<Part> held = partsOf(result, true).stream().filter(it -> it.holder != null).toList();
    if (held.isEmpty()) {
      return;
    }
    Set<Object> live = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Part part : partsOf(state, false)) {
      if (part.value instanceof Map<?, ?> map) {
        Collections.addAll(live, map, map.keySet(), map.values(), map.entrySet());
      } else if (part.value instanceof Collection) {
        live.add(part.value);
      }
    }
    escaped.keySet().retainAll(live); // one that was replaced changes no more
    for (Part part : held) {
      if (part.value != null && part.holder != null && live.contains(part.value)) {
        escaped.putIfAbsent(part.value, new Escape(part.holder, contentOf(part.value)));
      }
    }
  }

  /** Describes one of those that has changed since. */
  Optional<String> changed() {
    return escaped.entrySet().stream()
        .filter(it -> !contentOf(it.getKey()).equals(it.getValue().content))
        .map(it -> it.getValue().holder)
        .map(
            it ->
                it.getDeclaringClass().getName()
                    + "."
                    + it.getName()
                    + " of an earlier result has changed, because it is a collection of the live"
                    + " state. Return a record, which is copied, or give the class a copy")
        .findFirst();
  }

  private static List<Object> contentOf(Object collection) {
    List<Object> content = new ArrayList<>(elementsOf(collection));
    if (collection instanceof Map<?, ?> map) {
      content.addAll(map.keySet());
    }
    return content;
  }

  private static List<Part> partsOf(@Nullable Object root, boolean isResult) {
    List<Part> parts = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Part> open = new ArrayDeque<>(List.of(new Part(root, null)));
    int room = isResult ? MAX_RESULT_PARTS : Integer.MAX_VALUE;
    for (Part next = open.poll(); next != null; next = open.poll()) {
      Object value = next.value;
      if (value != null && seen.add(value)) {
        parts.add(next);
        Field holder = next.holder;
        try {
          elementsOf(value).stream()
              .limit(Math.max(0, room - parts.size() - open.size()))
              .forEach(it -> open.add(new Part(it, holder)));
        } catch (RuntimeException e) {
          // It is no part of the state: another thread changes it, or it cannot be iterated.
        }
        // In the state, a class with a converter is one value.
        if (parts.size() < room && (isResult || value instanceof Record)) {
          addFields(value, holder, open);
        }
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
