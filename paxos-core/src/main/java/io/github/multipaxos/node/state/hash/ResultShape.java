package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.wrapper.DeclaresResult;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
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
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The records and enums that a state machine declares as its result. A release that changes them
 * gives equal states other {@linkplain ResultHash hashes of results}, so those are compared only
 * between replicas with the same shape (rule L10).
 */
final class ResultShape {

  private static final Predicate<Class<?>> MACHINE = StateMachine.class::equals;

  private static final Map<Class<?>, Class<?>> OPTIONAL_NUMBERS =
      Map.of(
          OptionalInt.class,
          Integer.class,
          OptionalLong.class,
          Long.class,
          OptionalDouble.class,
          Double.class);

  private static final Set<Class<?>> HASHED = Set.of(String.class, Optional.class, Map.Entry.class);

  private final Set<Type> seen = new HashSet<>();
  private final Set<String> facts = new TreeSet<>();

  /** Further facts, which only hashes from level 12 on may depend on (rule RL5). */
  private final Set<String> details = new TreeSet<>();

  private boolean isOpen;
  private boolean hasQueue;

  private final Set<Object> covered = new HashSet<>();
  private final Set<String> ignored = new TreeSet<>();

  private final boolean unwraps;

  /** Whether it is the shape for the wide hash, which enters further classes. */
  private final boolean isWide;

  private ResultShape(boolean unwraps, boolean isWide) {
    this.isWide = isWide;
    this.unwraps = unwraps;
  }

  /** Returns a hash of the shape, and whether a result may have classes that it does not cover. */
  static Shape of(StateMachine<?, ?> machine, boolean isWide) {
    ResultShape shape = new ResultShape(/* unwraps= */ false, isWide);
    try {
      Type result = argumentOf(machine.getClass(), MACHINE, 1);
      shape.add(result);
      shape.details.add("result " + nameOf(result));
      if (result == Object.class
          && argumentOf(machine.getClass(), MACHINE, 0) instanceof Class<?> commands) {
        shape.addResultsOf(commands);
      }
    } catch (RuntimeException | LinkageError e) { // a signature names a class that is missing
      shape.isOpen = true;
    }
    return shape.finish(machine);
  }

  /**
   * Returns the shape of the result that one request of a state machine declares. It does not show
   * whether a component is optional, like {@link ResultHash#byRequest}.
   */
  static Shape of(StateMachine<?, ?> machine, Type result, boolean isWide) {
    ResultShape shape = new ResultShape(/* unwraps= */ true, isWide);
    try {
      shape.add(result);
      shape.details.add("result " + nameOf(result));
    } catch (RuntimeException | LinkageError e) { // a signature names a class that is missing
      shape.isOpen = true;
    }
    return shape.finish(machine);
  }

  private Shape finish(StateMachine<?, ?> machine) {
    Class<?> own = machine.getClass();
    if (isOpen && !own.getModule().isOpen(own.getPackageName(), ResultHash.class.getModule())) {
      details.add("hides the records that no type declares");
    }
    if (isOpen && ignored.isEmpty()) {
      ignored.add("a raw type, a wildcard or a type variable");
    }
    return new Shape(
        facts.hashCode(),
        List.copyOf(details).hashCode(),
        isOpen,
        hasQueue,
        Set.copyOf(covered),
        List.copyOf(ignored));
  }

  /**
   * The hashes of a shape.
   *
   * @param hash covers which types occur
   * @param details covers where they occur, and which records their module hides from the library
   * @param declared the value classes and protobuf descriptors that the shape covers. Only these
   *     count in the wide hash, since a release may change any other without a new basis
   * @param ignored the names of the types that the wide hash does not cover in full
   */
  record Shape(
      int hash,
      int details,
      boolean isOpen,
      boolean hasQueue,
      Set<Object> declared,
      List<String> ignored) {}

  /** Adds the result types that commands declare for themselves (rule SV4). */
  private void addResultsOf(Class<?> commands) {
    if (commands.isSealed()) {
      Arrays.stream(commands.getPermittedSubclasses()).forEach(this::addResultsOf);
    }
    Type result = argumentOf(commands, it -> it.isAnnotationPresent(DeclaresResult.class), 1);
    add(result);
    if (result != null) {
      details.add(commands.getSimpleName() + " returns " + nameOf(result));
    }
  }

  /** Returns a type with its arguments, but without packages, between which a class may move. */
  private static String nameOf(@Nullable Type type) {
    if (type instanceof ParameterizedType generic) {
      return nameOf(generic.getRawType())
          + Arrays.stream(generic.getActualTypeArguments()).map(ResultShape::nameOf).toList();
    }
    return type instanceof Class<?> raw ? raw.getSimpleName() : "?";
  }

  /** Returns what a type passes to a parameter of a supertype; null if it lacks that supertype. */
  private static @Nullable Type argumentOf(Type type, Predicate<Class<?>> isOwner, int parameter) {
    Class<?> raw = (Class<?>) (type instanceof ParameterizedType it ? it.getRawType() : type);
    if (isOwner.equals(MACHINE) && !StateMachine.class.isAssignableFrom(raw)) {
      return null;
    }
    Type result = isOwner.test(raw) ? raw.getTypeParameters()[parameter] : null;
    List<Type> supertypes = new ArrayList<>(List.of(raw.getGenericInterfaces()));
    if (raw.getGenericSuperclass() != null) {
      supertypes.add(raw.getGenericSuperclass());
    }
    for (Type supertype : supertypes) {
      result = result == null ? argumentOf(supertype, isOwner, parameter) : result;
    }
    int index = Arrays.asList(raw.getTypeParameters()).indexOf(result);
    return index >= 0 && type instanceof ParameterizedType it
        ? it.getActualTypeArguments()[index]
        : result;
  }

  /** Returns one type for the optional, the boxed and the primitive form of a component. */
  private static Type contentOf(Type type) {
    if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
      return generic.getActualTypeArguments()[0];
    }
    return type instanceof Class<?> raw
        ? OPTIONAL_NUMBERS.getOrDefault(raw, MethodType.methodType(raw).wrap().returnType())
        : type;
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
    if (isWide && ValueHashes.functionOf(type).isPresent()) {
      return; // Some of these are sealed only in later JDKs.
    } else if (type.isArray()) {
      add(type.getComponentType());
    } else if (type.isEnum()) {
      Arrays.stream(type.getEnumConstants()).forEach(it -> facts.add(((Enum<?>) it).name()));
    } else if (type.isRecord()) {
      List<String> components = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        Type declared =
            unwraps ? contentOf(component.getGenericType()) : component.getGenericType();
        components.add(
            component.getName()
                + ":"
                + (unwraps ? nameOf(declared) : component.getType().getSimpleName()));
        String place = type.getSimpleName() + "." + component.getName();
        boolean isVisible = component.getAccessor().trySetAccessible();
        details.add(place + " is " + (isVisible ? nameOf(declared) : "hidden"));
        if (!isVisible) {
          ignored.add(type.getName());
        }
        if (!(declared instanceof TypeVariable)) { // added as an argument
          add(declared);
        }
      }
      facts.add(type.getSimpleName() + components);
    } else if (type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(this::addClass);
    } else if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
      isOpen |= type == Object.class || type == Record.class || type.isInterface();
      if (isWide && !addOther(type)) {
        ignored.add(type.getName());
      }
    }
  }

  /** Returns whether the wide hash covers all of a class. */
  private boolean addOther(Class<?> type) {
    if (MethodType.methodType(type).unwrap().returnType().isPrimitive() || HASHED.contains(type)) {
      return true;
    } else if (Protobuf.owns(type)) {
      return Protobuf.describe(type, covered, facts);
    }
    ValueClass value = ValueClass.of(type).orElse(null);
    if (value == null) {
      return false;
    }
    covered.add(type);
    for (Field field : value.fields()) {
      facts.add(
          type.getSimpleName() + "." + field.getName() + ":" + nameOf(field.getGenericType()));
      add(field.getGenericType());
    }
    return value.isWhole();
  }
}
