package io.github.multipaxos.node.state.hash;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a class of the application has in common with a record (rule L10). It must call itself a
 * value by overriding {@code equals}. Only the final fields that a caller can read count, since any
 * other may be a cache.
 *
 * @param fields the fields that count
 * @param isWhole whether the class has no other field that may hold a part of its value
 */
record ValueClass(List<Field> fields, boolean isWhole) {

  /** Examines a class that is no record, collection or value of the JDK. */
  static Optional<ValueClass> of(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    boolean hasEquals = false;
    boolean isWhole = !Modifier.isAbstract(type.getModifiers());
    for (Class<?> it = type;
        it != null && !it.getName().startsWith("java.");
        it = it.getSuperclass()) {
      hasEquals |= Stream.of(it.getDeclaredMethods()).anyMatch(ValueClass::isEquals);
      for (Field field : it.getDeclaredFields()) {
        if (!isBesideTheValue(field)) {
          boolean counts =
              Modifier.isFinal(field.getModifiers())
                  && isReadable(field)
                  && field.trySetAccessible();
          isWhole &= counts;
          if (counts) {
            fields.add(field);
          }
        }
      }
    }
    return hasEquals
        ? Optional.of(new ValueClass(List.copyOf(fields), isWhole && !fields.isEmpty()))
        : Optional.empty();
  }

  private static boolean isEquals(Method method) {
    return method.getName().equals("equals")
        && List.of(method.getParameterTypes()).equals(List.of(Object.class));
  }

  /** A stored hash code may cover an identity. */
  private static boolean isBesideTheValue(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0
        || field.isSynthetic()
        || (field.getType() == int.class
            && field.getName().toLowerCase(Locale.ROOT).contains("hash"));
  }

  private static boolean isReadable(Field field) {
    return Modifier.isPublic(field.getModifiers())
        || Stream.of(field.getDeclaringClass().getDeclaredMethods())
            .filter(it -> it.getParameterCount() == 0 && !Modifier.isPrivate(it.getModifiers()))
            .filter(it -> it.getReturnType() == field.getType())
            .anyMatch(
                it ->
                    Stream.of("", "get", "is")
                        .anyMatch(verb -> it.getName().equalsIgnoreCase(verb + field.getName())));
  }
}
