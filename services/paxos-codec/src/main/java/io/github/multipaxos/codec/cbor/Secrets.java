package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.Masked;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what is {@link Masked} (rule SV13). */
final class Secrets {

  /** Is shown in place of a secret. */
  static final String MASK = "***";

  /** The label of a secret in {@link TypeNames#masking}. No class has such a name. */
  static final String LABEL = "(masked)";

  private Secrets() {}

  /** Returns whether a value of a type can have a secret, at any depth. */
  static boolean areIn(StoredType type) {
    TypeNames names = TypeNames.masking();
    type.describe(names);
    return names.hasSecrets();
  }

  /** Returns whether a class has a masked field at any depth, whatever a converter makes of it. */
  static boolean areInClass(Class<?> type) {
    return reach(type, new HashSet<>());
  }

  private static boolean reach(@Nullable Type type, Set<Type> seen) {
    if (type == null || !seen.add(type)) {
      return false;
    } else if (type instanceof ParameterizedType generic) {
      return reach(generic.getRawType(), seen) || any(generic.getActualTypeArguments(), seen);
    } else if (type instanceof GenericArrayType array) {
      return reach(array.getGenericComponentType(), seen);
    } else if (type instanceof WildcardType wildcard) {
      return any(wildcard.getUpperBounds(), seen);
    }
    Class<?> raw = Declared.erased(type);
    if (raw.isArray()) {
      return reach(raw.getComponentType(), seen);
    } else if (raw.isPrimitive() || raw.getName().startsWith("java.")) {
      return false;
    }
    try {
      return Stream.of(raw.getDeclaredFields()).anyMatch(it -> reach(it, seen))
          || reach(raw.getGenericSuperclass(), seen)
          || (raw.isSealed() && any(raw.getPermittedSubclasses(), seen));
    } catch (LinkageError | TypeNotPresentException e) {
      return false; // Only a class of a library has fields whose optional dependency is absent.
    }
  }

  private static boolean reach(Field field, Set<Type> seen) {
    return !Modifier.isStatic(field.getModifiers())
        && (field.isAnnotationPresent(Masked.class) || reach(field.getGenericType(), seen));
  }

  private static boolean any(Type[] types, Set<Type> seen) {
    return Stream.of(types).anyMatch(it -> reach(it, seen));
  }
}
