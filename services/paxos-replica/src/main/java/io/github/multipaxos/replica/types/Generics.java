package io.github.multipaxos.replica.types;

import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the type arguments that a class gives to one of its supertypes. */
public final class Generics {

  private Generics() {}

  /** A proxy or an intermediate type is just one more step on the way up. */
  public static List<Type> argumentsOf(Class<?> type, Class<?> supertype) {
    return argumentsOf(type, supertype, new HashMap<>());
  }

  private static List<Type> argumentsOf(Type type, Class<?> supertype, Map<Type, Type> known) {
    Class<?> raw = erased(type);
    Type[] variables = raw.getTypeParameters();
    for (int i = 0; type instanceof ParameterizedType generic && i < variables.length; i++) {
      known.put(variables[i], resolve(generic.getActualTypeArguments()[i], known));
    }
    if (raw == supertype) {
      return Stream.of(variables).map(it -> resolve(it, known)).toList();
    }
    Type next =
        Stream.concat(
                Stream.ofNullable(raw.getGenericSuperclass()),
                Stream.of(raw.getGenericInterfaces()))
            .filter(it -> supertype.isAssignableFrom(erased(it)))
            .findFirst()
            .orElseThrow();
    return argumentsOf(next, supertype, known);
  }

  public static Class<?> erased(Type type) {
    if (type instanceof ParameterizedType generic) {
      return (Class<?>) generic.getRawType();
    }
    return type instanceof Class<?> plain ? plain : Object.class;
  }

  /** Results are only read, so their arguments may be subtypes too. */
  static boolean isSubtype(Type type, Type other) {
    if (!erased(other).isAssignableFrom(erased(type))) {
      return false;
    } else if (other instanceof ParameterizedType generic) {
      List<Type> own = argumentsOf(type, erased(other), new HashMap<>());
      return IntStream.range(0, own.size())
          .allMatch(i -> isSubtype(own.get(i), generic.getActualTypeArguments()[i]));
    }
    return true;
  }

  private static Type resolve(Type type, Map<Type, Type> known) {
    return switch (type) {
      case ParameterizedType generic ->
          new Generic(
              generic.getRawType(),
              Arrays.stream(generic.getActualTypeArguments())
                  .map(it -> resolve(it, known))
                  .toList());
      case WildcardType wildcard when wildcard.getLowerBounds().length == 0 ->
          resolve(wildcard.getUpperBounds()[0], known); // Kotlin writes them for List<out T>
      case GenericArrayType array
          when resolve(array.getGenericComponentType(), known) instanceof Class<?> element ->
          Array.newInstance(element, 0).getClass();
      default -> known.getOrDefault(type, type);
    };
  }

  static boolean isOpen(Type type) {
    return type instanceof TypeVariable
        || (type instanceof Generic it && it.arguments.stream().anyMatch(Generics::isOpen));
  }

  private record Generic(Type raw, List<Type> arguments) implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return arguments.toArray(Type[]::new);
    }

    @Override
    public Type getRawType() {
      return raw;
    }

    @Override
    public @Nullable Type getOwnerType() {
      return ((Class<?>) raw).getDeclaringClass();
    }

    @Override
    public String toString() {
      return arguments.stream()
          .map(Type::getTypeName)
          .collect(Collectors.joining(", ", raw.getTypeName() + "<", ">"));
    }
  }
}
