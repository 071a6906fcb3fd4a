package io.github.multipaxos.codec.cbor;

import static io.github.multipaxos.codec.cbor.TypeResolver.rejected;

import io.github.multipaxos.Timers;
import io.github.multipaxos.failure.UnstorableTypeException.Remedy;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;

/** Says what to do about a class that cannot be stored. */
final class WayOut {

  private WayOut() {}

  /** Returns the rejection of a type, whose message continues {@code problem} with the advice. */
  static IllegalArgumentException of(Declared declared, String place, String problem) {
    Class<?> type = declared.raw();
    if (type == Object.class || type == Record.class || type == Enum.class) {
      return rejected(place, problem + "declare a sealed interface of the records that it can be");
    } else if (Map.class.isAssignableFrom(type)
        || Collection.class.isAssignableFrom(type)
        || type == Iterable.class
        || type == Timers.class) {
      return declared.arguments().isEmpty() && type.getTypeParameters().length > 0
          ? rejected(
              place,
              problem
                  + "give it type arguments, as in List<String>; where only a Class fits, put it"
                  + " into a record or call CborCodec.ofType",
              Remedy.TYPE_ARGUMENTS)
          : orConverter(
              place, problem + "declare it as List, Set, Map, Deque, SortedSet or SortedMap");
    } else if (type.getName().startsWith("java.util.concurrent.atomic.")) {
      return rejected(
          place,
          problem
              + "only one thread uses the state, so declare the plain value and replace its"
              + " record");
    } else if (type.getName().startsWith("java.") || type.getName().startsWith("kotlin.")) {
      return orConverter(
          place, problem + "use a record or a type that the Javadoc of CborCodec lists");
    }
    return orConverter(place, problem + ofOwn(type));
  }

  static IllegalArgumentException orConverter(String place, String problem) {
    return rejected(place, problem + ", or pass a Converter for it", Remedy.CONVERTER);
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
