package io.github.multipaxos.system.formats;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the members of sealed types, the records and the enum constants that no example has. */
final class Kinds {

  private final Set<String> demanded = new TreeSet<>();
  private final Set<String> seen = new HashSet<>();

  void demand(Class<?> type, Class<?>... except) {
    demand(type, new HashSet<>(Arrays.asList(except)));
  }

  private void demand(Type type, Set<Class<?>> visited) {
    if (type instanceof ParameterizedType generic) {
      demand(generic.getRawType(), visited);
      Arrays.stream(generic.getActualTypeArguments()).forEach(it -> demand(it, visited));
    } else if (type instanceof Class<?> kind && isOurs(kind) && visited.add(kind)) {
      if (kind.isEnum()) {
        Arrays.stream(kind.getEnumConstants()).forEach(it -> demanded.add(nameOf(it)));
      } else if (kind.isSealed()) {
        Arrays.stream(kind.getPermittedSubclasses()).forEach(it -> demand(it, visited));
      } else {
        demanded.add(kind.getName());
        componentsOf(kind).forEach(it -> demand(it.getGenericType(), visited));
      }
    }
  }

  void see(@Nullable Object value) {
    if (value instanceof Collection<?> elements) {
      elements.forEach(this::see);
    } else if (value instanceof Map<?, ?> map) {
      see(map.keySet());
      see(map.values());
    } else if (value != null) {
      seen.add(nameOf(value));
      for (RecordComponent component : componentsOf(value.getClass())) {
        see(valueOf(component, value));
      }
    }
  }

  List<String> missing() {
    return demanded.stream().filter(it -> !seen.contains(it)).toList();
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("io.github.multipaxos.");
  }

  private static List<RecordComponent> componentsOf(Class<?> type) {
    return type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
  }

  private static String nameOf(Object value) {
    return value instanceof Enum<?> constant
        ? constant.getDeclaringClass().getName() + "." + constant.name()
        : value.getClass().getName();
  }

  private static @Nullable Object valueOf(RecordComponent component, Object record) {
    try {
      var accessor = component.getAccessor();
      accessor.setAccessible(true);
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }
}
