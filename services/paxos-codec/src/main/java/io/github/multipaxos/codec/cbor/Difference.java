package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.Versioned;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the first place at which two values of one type differ. */
final class Difference {

  private static final int MAX_CHARS = 80;
  private static final String ABSENT = "absent";

  private record Part(@Nullable Object step, StoredType type, @Nullable Object value) {

    String path() {
      if (step instanceof RecordField field) {
        return field.step();
      } else if (step instanceof Map.Entry<?, ?> entry) {
        return "[" + text(entry.getKey()) + "]";
      }
      return step == null ? "" : "[" + step + "]";
    }
  }

  private Difference() {}

  /** Returns the path below the values and what they have there, or null if they are the same. */
  static @Nullable String of(StoredType type, @Nullable Object one, @Nullable Object other) {
    if (one == null || other == null || type.isLeaf()) {
      return Objects.deepEquals(one, other) ? null : both(text(one), text(other));
    } else if (type instanceof MapType map && one instanceof Versioned) {
      return ofRows(map, (Map<?, ?>) one, (Map<?, ?>) other);
    }
    List<Part> ones = parts(type, one);
    List<Part> others = parts(type, other);
    int common = Math.min(ones.size(), others.size());
    for (int i = 0; i < common; i++) {
      Part part = ones.get(i);
      if (type instanceof VariantType
          && !part.type().equals(others.get(i).type())) { // other variants
        return both(text(one), text(other));
      }
      String below = of(part.type(), part.value(), others.get(i).value());
      if (below != null) {
        boolean isKey = type instanceof SetType || (type instanceof MapType && i % 2 == 0);
        return isKey
            ? ofKeys(one, other, part.value(), others.get(i).value())
            : part.path() + below;
      }
    }
    if (ones.size() == others.size()) {
      return null;
    } else if (type instanceof SetType || type instanceof MapType) {
      return ofKeys(one, other, null, null);
    }
    return ones.size() > common
        ? ones.get(common).path() + both(text(ones.get(common).value()), ABSENT)
        : others.get(common).path() + both(ABSENT, text(others.get(common).value()));
  }

  /** Decodes one row at a time, because the heap may have no room for a copy of a table. */
  private static @Nullable String ofRows(MapType type, Map<?, ?> one, Map<?, ?> other) {
    Iterator<? extends Map.Entry<?, ?>> ones = one.entrySet().iterator();
    Iterator<? extends Map.Entry<?, ?>> others = other.entrySet().iterator();
    while (ones.hasNext() && others.hasNext()) {
      Map.Entry<?, ?> row = ones.next();
      Map.Entry<?, ?> otherRow = others.next();
      if (of(type.key().type(), row.getKey(), otherRow.getKey()) != null) {
        return ofKeys(one, other, row.getKey(), otherRow.getKey());
      }
      String below = of(type.value().type(), row.getValue(), otherRow.getValue());
      if (below != null) {
        return "[" + text(row.getKey()) + "]" + below;
      }
    }
    return one.size() == other.size() ? null : ofKeys(one, other, null, null);
  }

  /** Tells a key that only one of two maps or sets has from a difference of their order. */
  private static String ofKeys(
      Object one, Object other, @Nullable Object oneKey, @Nullable Object otherKey) {
    Set<?> ones = keys(one);
    Set<?> others = keys(other);
    for (Object key : ones) {
      if (!others.contains(key)) {
        return "[" + text(key) + "]" + both(valueAt(one, key), ABSENT);
      }
    }
    for (Object key : others) {
      if (!ones.contains(key)) {
        return "[" + text(key) + "]" + both(ABSENT, valueAt(other, key));
      }
    }
    return " has another order: %s comes first on one side and %s on the other"
        .formatted(text(oneKey), text(otherKey));
  }

  private static Set<?> keys(Object keyed) {
    return new LinkedHashSet<>(keyed instanceof Map<?, ?> map ? map.keySet() : (Set<?>) keyed);
  }

  private static String valueAt(Object keyed, @Nullable Object key) {
    return keyed instanceof Map<?, ?> map ? text(map.get(key)) : "present";
  }

  private static List<Part> parts(StoredType type, Object value) {
    List<Part> parts = new ArrayList<>();
    type.visitParts(value, (step, its, part) -> parts.add(new Part(step, its, part)));
    return parts;
  }

  private static String both(String one, String other) {
    return " is " + one + " on one side and " + other + " on the other";
  }

  static String text(@Nullable Object value) {
    String text = value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
    return text.codePointCount(0, text.length()) <= MAX_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CHARS)) + "...";
  }
}
