package io.github.multipaxos.table.store;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the rows of the next commands into the processor's cache (rule ST16). A lookup mostly
 * waits for the memory, and lookups that are made together wait together.
 *
 * <p>Now and then it watches some commands, to learn which of their fields are keys of which table.
 * It runs no code of the application, so a wrong guess costs only time. Used between two calls, by
 * the thread that applies.
 */
public final class LikelyKeys {

  /** A smaller table stays in the cache anyway. */
  private static final int MIN_ROWS = 64;

  /** One of so many groups of commands is watched. */
  private static final int GROUPS_PER_WATCH = 512;

  private static final Set<Class<?>> KEY_TYPES =
      Set.of(long.class, int.class, Long.class, Integer.class, String.class, UUID.class);

  /** A field of a type of command. */
  private static final class Candidate {
    final MethodHandle getter;

    /** The hashes of its values in the watched commands. */
    final List<Integer> hashes = new ArrayList<>();

    final List<Target> keyOf = new ArrayList<>();
    Class<?> type = Void.class;

    Candidate(MethodHandle getter) {
      this.getter = getter.asType(MethodType.genericMethodType(1));
    }

    @Nullable Object valueIn(Object command) {
      try {
        return (Object) getter.invokeExact(command);
      } catch (Throwable e) {
        return null; // Only a lack of memory gets here, and the command will meet it too.
      }
    }
  }

  /** A table, with its keys in the present commands. */
  private record Target(Slot table, List<Object> keys) {}

  private final List<Target> targets;
  private final Map<Class<?>, List<Candidate>> byType = new HashMap<>();
  private int groups;

  LikelyKeys(List<Slot> tables) {
    targets = tables.stream().map(it -> new Target(it, new ArrayList<>())).toList();
  }

  /** Takes the commands that are applied next. */
  public void expect(List<Object> commands) {
    if (groups == 1) {
      learn();
    }
    boolean watches = groups == 0;
    groups = (groups + 1) % GROUPS_PER_WATCH;
    for (Object command : commands) {
      for (Candidate field : byType.computeIfAbsent(command.getClass(), LikelyKeys::fieldsOf)) {
        Object value = watches || !field.keyOf.isEmpty() ? field.valueIn(command) : null;
        if (value != null && watches) {
          field.hashes.add(value.hashCode());
          field.type = value.getClass();
        }
        for (int i = 0; value != null && i < field.keyOf.size(); i++) {
          field.keyOf.get(i).keys.add(value);
        }
      }
    }
    for (Target target : targets) {
      if (watches) {
        target.table.recent().watch();
      }
      if (!target.keys.isEmpty() && target.table.live().size() >= MIN_ROWS) {
        target.table.live().tree().expect(target.keys.toArray());
      }
      target.keys.clear();
    }
  }

  /** A field is a key of each table that was asked for most of its values. */
  private void learn() {
    List<Candidate> seen =
        byType.values().stream().flatMap(List::stream).filter(it -> !it.hashes.isEmpty()).toList();
    seen.forEach(it -> it.keyOf.clear());
    for (Target target : targets) {
      Set<Integer> asked = target.table.recent().endWatch();
      if (!target.table.live().tree().isOnDisk()) {
        seen.stream()
            .filter(it -> it.type == target.table.keys().type())
            .filter(it -> 2 * it.hashes.stream().filter(asked::contains).count() > it.hashes.size())
            .forEach(it -> it.keyOf.add(target));
      }
    }
    seen.forEach(it -> it.hashes.clear());
  }

  /** Returns for each field of a type that may be a key the tables in which it is looked for. */
  List<List<String>> tablesOf(Class<?> type) {
    return byType.getOrDefault(type, List.of()).stream()
        .map(field -> field.keyOf.stream().map(it -> it.table.part().name()).toList())
        .toList();
  }

  private static List<Candidate> fieldsOf(Class<?> type) {
    List<Candidate> fields = new ArrayList<>();
    for (Field field : type.isRecord() ? type.getDeclaredFields() : new Field[0]) {
      if (KEY_TYPES.contains(field.getType())
          && !Modifier.isStatic(field.getModifiers())
          && field.trySetAccessible()) {
        try {
          fields.add(new Candidate(MethodHandles.lookup().unreflectGetter(field)));
        } catch (IllegalAccessException e) {
          throw new IllegalStateException("the access was granted", e);
        }
      }
    }
    return fields;
  }
}
