package io.github.multipaxos.node.state;

import io.github.multipaxos.DiskState;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the optional methods that a wrapper forgets, which the compiler does not report. */
final class StoreWrappers {

  private StoreWrappers() {}

  /** Returns the methods that a store in a field of this one implements, but this one does not. */
  static SortedSet<String> droppedBy(DiskState store) {
    SortedSet<String> dropped = new TreeSet<>();
    try {
      for (Class<?> type = store.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (DiskState.class.isAssignableFrom(field.getType())
              && !Modifier.isStatic(field.getModifiers())) {
            Object inner = field.trySetAccessible() ? field.get(store) : null;
            dropped.addAll(optionalsOf(inner == null ? field.getType() : inner.getClass()));
          }
        }
      }
      dropped.removeAll(optionalsOf(store.getClass()));
      return dropped;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return new TreeSet<>(); // as in a native image; only a warning is lost
    }
  }

  private static SortedSet<String> optionalsOf(Class<?> type) throws NoSuchMethodException {
    SortedSet<String> names = new TreeSet<>();
    for (Method method : DiskState.class.getMethods()) {
      if (method.isDefault()
          && type.getMethod(method.getName(), method.getParameterTypes()).getDeclaringClass()
              != DiskState.class) {
        names.add(method.getName());
      }
    }
    return names;
  }
}
