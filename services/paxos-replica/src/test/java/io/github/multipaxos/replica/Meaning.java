package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.Cell;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a value means to an application, whatever its classes are. It does not use the codec. */
final class Meaning {

  private record Fields(Map<String, Object> byName) {}

  private Meaning() {}

  /** Returns lists in the order of iteration, components by their stored names, and texts. */
  static Object of(Object value) {
    if (value instanceof Optional<?> optional) {
      return of(optional.orElse(null));
    } else if (value instanceof Cell<?> cell) {
      return of(cell.get());
    } else if (value instanceof Map<?, ?> map) {
      List<Object> entries = new ArrayList<>();
      map.forEach((key, it) -> entries.add(List.of(of(key), of(it))));
      return entries;
    } else if (value instanceof Collection<?> elements) {
      return elements.stream().map(Meaning::of).toList();
    } else if (value != null && value.getClass().isArray()) {
      return IntStream.range(0, Array.getLength(value))
          .mapToObj(i -> of(Array.get(value, i)))
          .toList();
    }
    try {
      if (value instanceof Enum<?> constant) {
        return name(constant.getDeclaringClass().getField(constant.name()), constant.name());
      } else if (value instanceof Record) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent it : value.getClass().getRecordComponents()) {
          var accessor = it.getAccessor();
          accessor.setAccessible(true);
          fields.put(name(it, it.getName()), of(accessor.invoke(value)));
        }
        return new Fields(fields);
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.toString(), e);
    }
    return String.valueOf(value instanceof Float real ? (Object) real.doubleValue() : value);
  }

  private static String name(AnnotatedElement element, String inJava) {
    StoredName stored = element.getAnnotation(StoredName.class);
    return stored == null ? inJava : stored.value();
  }

  /** Compares two meanings, without the components that only one release has. */
  static void assertKept(Object before, Object after, String path) {
    if (before instanceof Fields one && after instanceof Fields other) {
      one.byName.forEach(
          (name, it) -> assertKept(it, other.byName.getOrDefault(name, it), path + "." + name));
    } else if (before instanceof List<?> one && after instanceof List<?> other) {
      assertThat(other).as(path).hasSameSizeAs(one);
      for (int i = 0; i < one.size(); i++) {
        assertKept(one.get(i), other.get(i), path + "[" + i + "]");
      }
    } else {
      assertThat(after).as(path).isEqualTo(before);
    }
  }
}
