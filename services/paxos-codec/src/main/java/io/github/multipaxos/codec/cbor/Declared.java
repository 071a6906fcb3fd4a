package io.github.multipaxos.codec.cbor;

import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A declared type in which variables and wildcards are replaced by what they stand for.
 *
 * @param raw the class; of an indefinite type, its bound
 * @param arguments the type arguments, or the type of an array's elements; none for a raw type
 * @param isNullable whether the declaration allows null
 * @param indefinite the variable or wildcard of which only the bound is known, or null
 */
record Declared(
    Class<?> raw, List<Declared> arguments, boolean isNullable, @Nullable String indefinite) {

  static Declared of(Type type) {
    return of(type, null, Map.of());
  }

  /** Returns a type with its annotations, if there are any, and with these values of variables. */
  static Declared of(Type type, @Nullable AnnotatedType annotated, Map<Type, Declared> variables) {
    Declared declared;
    if (type instanceof ParameterizedType generic) {
      Type[] types = generic.getActualTypeArguments();
      List<Declared> arguments = new ArrayList<>();
      for (int i = 0; i < types.length; i++) {
        AnnotatedType argument =
            annotated instanceof AnnotatedParameterizedType it
                ? it.getAnnotatedActualTypeArguments()[i]
                : null;
        arguments.add(of(types[i], argument, variables));
      }
      declared = new Declared(erased(type), arguments, false, null);
    } else if (type instanceof WildcardType wildcard
        && wildcard.getUpperBounds()[0] != Object.class) {
      AnnotatedType bound =
          annotated instanceof AnnotatedWildcardType it ? it.getAnnotatedUpperBounds()[0] : null;
      declared = of(wildcard.getUpperBounds()[0], bound, variables);
    } else if (type instanceof TypeVariable || type instanceof WildcardType) {
      declared =
          variables.getOrDefault(
              type, new Declared(erased(type), List.of(), false, type.getTypeName()));
    } else if (erased(type).isArray()) {
      Declared element =
          of(
              type instanceof GenericArrayType it
                  ? it.getGenericComponentType()
                  : erased(type).getComponentType(),
              annotated instanceof AnnotatedArrayType it
                  ? it.getAnnotatedGenericComponentType()
                  : null,
              variables);
      declared = new Declared(element.raw.arrayType(), List.of(element), false, null);
    } else {
      declared =
          new Declared(type == void.class ? Void.class : erased(type), List.of(), false, null);
    }
    return annotated != null && saysNullable(annotated) ? declared.nullable() : declared;
  }

  /** Any library's {@code Nullable} counts. */
  static boolean saysNullable(AnnotatedElement... places) {
    return Arrays.stream(places)
        .flatMap(it -> Arrays.stream(it.getAnnotations()))
        .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"));
  }

  static Class<?> erased(Type type) {
    return switch (type) {
      case ParameterizedType generic -> (Class<?>) generic.getRawType();
      case GenericArrayType array -> erased(array.getGenericComponentType()).arrayType();
      case WildcardType wildcard -> erased(wildcard.getUpperBounds()[0]);
      default -> type instanceof TypeVariable<?> it ? erased(it.getBounds()[0]) : (Class<?>) type;
    };
  }

  Declared nullable() {
    return new Declared(raw, arguments, true, indefinite);
  }

  /** Returns what the variables of the class stand for, as far as that is known. */
  Map<Type, Declared> variables() {
    Map<Type, Declared> variables = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      arguments.get(i).bind(raw.getTypeParameters()[i], variables);
    }
    return variables;
  }

  /** Returns a direct subtype with the arguments that follow from those of this type. */
  Declared subtype(Class<?> subtype) {
    Map<Type, Declared> variables = new HashMap<>();
    for (Type supertype : subtype.getGenericInterfaces()) {
      bind(supertype, variables);
    }
    List<Declared> own =
        Arrays.stream(subtype.getTypeParameters()).map(it -> of(it, null, variables)).toList();
    return new Declared(subtype, own, false, null);
  }

  /** Finds the values of the variables with which a pattern is this type. */
  private void bind(Type pattern, Map<Type, Declared> variables) {
    if (pattern instanceof TypeVariable && (indefinite == null || raw != Object.class)) {
      variables.put(pattern, this);
    } else if (pattern instanceof ParameterizedType generic && generic.getRawType() == raw) {
      for (int i = 0; i < arguments.size(); i++) {
        arguments.get(i).bind(generic.getActualTypeArguments()[i], variables);
      }
    }
  }

  /** Returns how deeply the arguments are nested. */
  int depth() {
    return 1 + arguments.stream().mapToInt(Declared::depth).max().orElse(0);
  }
}
