package io.github.multipaxos.testkit.exhaustive;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A 128-bit hash of the entire content of an object, including all objects that it refers to. Equal
 * content has equal hashes; different content has equal hashes with a probability of 10^-30.
 */
final class Fingerprint {

  /**
   * The fields that only determine when a node campaigns by itself. In an exploration a node may
   * campaign at any time, so states that differ only in these fields can do the same.
   */
  private static final Set<String> WHEN =
      Set.of("Jitter.state", "ElectionTimer.campaignTick", "ElectionTimer.failures");

  private static final Map<Class<?>, List<Field>> FIELDS = new HashMap<>();

  private final Map<Object, Integer> seen = new IdentityHashMap<>();
  private long high = 0x243F6A8885A308D3L;
  private long low = 0x13198A2E03707344L;

  private Fingerprint() {}

  /** The two halves of the hash. */
  record Value(long high, long low) {}

  static Value of(Object... objects) {
    Fingerprint print = new Fingerprint();
    for (Object object : objects) {
      print.add(object);
    }
    return new Value(print.high, print.low);
  }

  private void mix(long value) {
    high = Long.rotateLeft((high ^ value) * 0x9E3779B97F4A7C15L, 31);
    low = Long.rotateLeft((low + value) * 0xC2B2AE3D27D4EB4FL, 29) ^ high;
  }

  private void add(@Nullable Object object) {
    if (object == null) {
      mix(1);
    } else if (object instanceof String || object instanceof Enum || object instanceof Class) {
      mix(object.toString().hashCode());
      mix(object.toString().length());
    } else if (object instanceof Number number) {
      mix(number.longValue());
    } else if (object instanceof Boolean truth) {
      mix(truth ? 3 : 2);
    } else if (object instanceof Character letter) {
      mix(letter);
    } else if (object instanceof Bytes bytes) { // by content, whatever array it is a view of
      addArray(bytes.toArray());
    } else if (object instanceof CommandRun run) {
      add(CommandList.join(List.of(run)));
    } else if (!object.getClass().isHidden()) { // a lambda has no state
      addOnce(object);
    }
  }

  private void addOnce(Object object) {
    Integer before = seen.putIfAbsent(object, seen.size());
    if (before != null && !object.getClass().isRecord()) {
      mix(5 + before);
    } else if (object instanceof Optional<?> optional) {
      add(optional.orElse(null));
    } else if (object instanceof OptionalInt number) {
      add(number.isPresent() ? number.getAsInt() : null);
    } else if (object instanceof Map<?, ?> map) {
      mix(map.size());
      map.forEach(
          (key, value) -> {
            add(key);
            add(value);
          });
    } else if (object instanceof Collection<?> collection) {
      mix(collection.size());
      collection.forEach(this::add);
    } else if (object.getClass().isArray()) {
      addArray(object);
    } else {
      addFields(object);
    }
  }

  private void addArray(Object array) {
    int length = Array.getLength(array);
    mix(length);
    for (int i = 0; i < length; i++) {
      add(Array.get(array, i));
    }
  }

  private void addFields(Object object) {
    mix(object.getClass().getSimpleName().hashCode());
    try {
      for (Field field : fields(object.getClass())) {
        add(field.get(object));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read the fields of " + object.getClass(), e);
    }
  }

  private static synchronized List<Field> fields(Class<?> type) {
    return FIELDS.computeIfAbsent(
        type,
        of -> {
          List<Field> fields = new ArrayList<>();
          for (Class<?> at = of; at != null && at != Object.class; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
              boolean matters = !WHEN.contains(at.getSimpleName() + "." + field.getName());
              if (matters && !Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                fields.add(field);
              }
            }
          }
          return fields;
        });
  }
}
