package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.StateMachine;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The records and enums that a state machine declares as its result. A release that changes them
 * gives equal states other {@linkplain ResultHash hashes of results}, so those are compared only
 * between replicas with the same shape (rule L10).
 */
final class ResultShape {

  private final Set<Type> seen = new HashSet<>();
  private final Set<String> facts = new TreeSet<>();
  private boolean isOpen;
  private boolean hasQueue;

  private ResultShape() {}

  /** Returns a hash of the shape, and whether a result may have classes that it does not cover. */
  static Shape of(StateMachine<?, ?> machine) {
    ResultShape shape = new ResultShape();
    try {
      shape.add(resultOf(machine.getClass()));
    } catch (RuntimeException | LinkageError e) { // a signature names a class that is missing
      shape.isOpen = true;
    }
    return new Shape(shape.facts.hashCode(), shape.isOpen, shape.hasQueue);
  }

  record Shape(int hash, boolean isOpen, boolean hasQueue) {}

  /** Returns what a class or interface passes as the result type; null if it is no machine. */
  private static @Nullable Type resultOf(Type type) {
    Class<?> raw = (Class<?>) (type instanceof ParameterizedType it ? it.getRawType() : type);
    if (!StateMachine.class.isAssignableFrom(raw)) {
      return null;
    }
    Type result = raw == StateMachine.class ? raw.getTypeParameters()[1] : null;
    List<Type> supertypes = new ArrayList<>(List.of(raw.getGenericInterfaces()));
    if (raw.getGenericSuperclass() != null) {
      supertypes.add(raw.getGenericSuperclass());
    }
    for (Type supertype : supertypes) {
      result = result == null ? resultOf(supertype) : result;
    }
    int index = Arrays.asList(raw.getTypeParameters()).indexOf(result);
    return index >= 0 && type instanceof ParameterizedType it
        ? it.getActualTypeArguments()[index]
        : result;
  }

  private void add(@Nullable Type type) {
    if (type instanceof Class<?> raw) {
      isOpen |= raw.getTypeParameters().length > 0;
      addClass(raw);
    } else if (type instanceof ParameterizedType generic) {
      addClass((Class<?>) generic.getRawType());
      Arrays.stream(generic.getActualTypeArguments()).forEach(this::add);
    } else {
      isOpen = true;
    }
  }

  private void addClass(Class<?> type) {
    if (!seen.add(type)) {
      return;
    }
    facts.add(type.getSimpleName());
    hasQueue |= type == Queue.class || type == Deque.class;
    if (type.isArray()) {
      add(type.getComponentType());
    } else if (type.isEnum()) {
      Arrays.stream(type.getEnumConstants()).forEach(it -> facts.add(((Enum<?>) it).name()));
    } else if (type.isRecord()) {
      List<String> components = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        components.add(component.getName() + ":" + component.getType().getSimpleName());
        if (!(component.getGenericType() instanceof TypeVariable)) { // added as an argument
          add(component.getGenericType());
        }
      }
      facts.add(type.getSimpleName() + components);
    } else if (type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(this::addClass);
    } else if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
      isOpen |= type == Object.class || type == Record.class || type.isInterface();
    }
  }
}
