package io.github.multipaxos.replica.transaction;

import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineBase;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import java.io.InputStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Refuses a machine with a field that can hold state, which no snapshot would have (rule TB13). */
public final class MachineFields {

  /** Matches the classes of the read-only collections of the JDK, Kotlin, Guava and others. */
  private static final Pattern READ_ONLY =
      Pattern.compile(
          "Immutable|^java\\.util\\.Collections\\$(Empty|Singleton|Unmodifiable)"
              + "|^kotlin\\.collections\\.Empty");

  private MachineFields() {}

  /** Checks a machine without tables, unless it restores itself and so looks after its fields. */
  public static void checkRecords(MachineBase<?, ?, ?> machine) {
    if (ownClassesOf(machine).noneMatch(MachineFields::declaresRestore)) {
      check(MachineAccess.of(machine).machine(), List.of());
    }
  }

  /**
   * Checks a machine that is no proxy.
   *
   * @param components those of its state that stay the same objects, so that a field may have them
   */
  static void check(MachineBase<?, ?, ?> machine, List<?> components) {
    List<String> refused =
        ownClassesOf(machine)
            .flatMap(it -> Stream.of(it.getDeclaredFields()))
            .filter(it -> canHoldState(it, machine, components))
            .map(it -> it.getDeclaringClass().getName() + "." + it.getName())
            .toList();
    if (!refused.isEmpty()) {
      throw new IllegalArgumentException(
          "a restart would lose what commands write to these fields, because they are not final, or"
              + " their content can change: "
              + String.join(", ", refused)
              + ". Move each into the record of the state. If a field has no effect on the state or"
              + " on results, or never changes, mark it as transient (@Transient in Kotlin)");
    }
  }

  /** Leaves out the classes of the library, and the subclass that a framework has generated. */
  private static Stream<Class<?>> ownClassesOf(Object machine) {
    return Stream.<Class<?>>iterate(
            machine.getClass(), it -> !MachineAccess.isOfLibrary(it), Class::getSuperclass)
        .filter(it -> !isGenerated(it));
  }

  /** The proxies of Spring are not synthetic, and have only their names to show what they are. */
  private static boolean isGenerated(Class<?> type) {
    return type.isSynthetic() || type.getName().contains("$$");
  }

  private static boolean declaresRestore(Class<?> type) {
    try {
      return type.getMethod("restore", InputStream.class).getDeclaringClass() == type;
    } catch (NoSuchMethodException | LinkageError e) { // Another method may name a missing class.
      return false;
    }
  }

  @SuppressWarnings("ReferenceEquality") // unused tokens are equal
  private static boolean canHoldState(Field field, Object machine, List<?> components) {
    int modifiers = field.getModifiers();
    // A static field belongs to the program, whose main method is often in the same class. Nobody
    // can mark the field that a compiler or an agent has added.
    if (Modifier.isStatic(modifiers)
        || Modifier.isTransient(modifiers)
        || field.isSynthetic()
        || field.getName().contains("$")) {
      return false;
    } else if (!Modifier.isFinal(modifiers)) {
      return true;
    }
    Object value;
    try {
      var _ = field.trySetAccessible();
      value = field.get(machine);
    } catch (IllegalAccessException e) { // Its module is closed, so only the type can tell.
      Class<?> type = field.getType();
      return type != Table.class && isContainer(type);
    }
    return components.stream().noneMatch(it -> it == value) && canChange(value);
  }

  private static boolean canChange(@Nullable Object value) {
    if (value == null || !isContainer(value.getClass())) {
      return false;
    } else if (value.getClass().isArray()) {
      return Array.getLength(value) > 0;
    } else if (value.getClass().getPackageName().equals(Store.class.getPackageName())) {
      return false; // It is a view of a table or of an index.
    }
    Object content = value instanceof Map<?, ?> map ? map.values() : value;
    if (!(content instanceof Collection<?> elements)) {
      return true;
    }
    boolean isConstant = READ_ONLY.matcher(value.getClass().getName()).find();
    return !isConstant || elements.stream().anyMatch(MachineFields::canChange);
  }

  private static boolean isContainer(Class<?> type) {
    return type.isArray()
        || type.getPackageName().equals(AtomicLong.class.getPackageName())
        || Stream.of(Collection.class, Map.class, Timers.class, Tokens.class, BitSet.class)
            .anyMatch(it -> it.isAssignableFrom(type));
  }
}
