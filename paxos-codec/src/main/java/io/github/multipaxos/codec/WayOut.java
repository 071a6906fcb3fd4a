package io.github.multipaxos.codec;

import io.github.multipaxos.Timers;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;

/** Says what to do about a class that cannot be stored. */
final class WayOut {

  private static final String CONVERTER = ", or pass a Converter for it";

  private WayOut() {}

  static String of(Declared declared) {
    Class<?> type = declared.raw();
    if (type == Object.class || type == Record.class || type == Enum.class) {
      return "declare a sealed interface of the records that it can be";
    } else if (Map.class.isAssignableFrom(type)
        || Collection.class.isAssignableFrom(type)
        || type == Iterable.class
        || type == Timers.class) {
      return declared.arguments().isEmpty() && type.getTypeParameters().length > 0
          ? "give it type arguments, as in List<String>; where only a Class fits, put it into a"
              + " record or call CborCodec.ofType"
          : "declare it as List, Set, Map, Deque, SortedSet or SortedMap" + CONVERTER;
    } else if (type.getName().startsWith("java.util.concurrent.atomic.")) {
      return "only one thread uses the state, so declare the plain value and replace its record";
    } else if (type.getName().startsWith("java.") || type.getName().startsWith("kotlin.")) {
      return "use a record or a type that the Javadoc of CborCodec lists" + CONVERTER;
    }
    return ofOwn(type) + CONVERTER;
  }

  /** Returns how the application can change a class of its own. */
  static String ofOwn(Class<?> type) {
    if (type.isInterface()) {
      return "declare it as sealed, with records that implement it";
    } else if (type.isSealed() || Modifier.isAbstract(type.getModifiers())) {
      return "make it a sealed interface, with records that implement it";
    }
    return Kotlin.hasCompiled(type)
        ? "make it a data class with @JvmRecord, or an object without variables"
        : "make it a record";
  }
}
