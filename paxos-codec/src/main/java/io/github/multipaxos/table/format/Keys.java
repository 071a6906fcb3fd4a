package io.github.multipaxos.table.format;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The order of the keys of one table, and of the places between them that bound its ranges. */
public final class Keys implements Comparator<Object> {

  /**
   * A component of a key that is a record.
   *
   * @param getter returns the component of a key
   */
  public record Part(UnaryOperator<Object> getter, Keys order) {}

  /**
   * The place just before or after all keys that begin with some components. A key that is no
   * record counts as its only component. No key equals a cut.
   */
  public record Cut(List<Object> prefix, boolean isAfter) {}

  private final Class<?> type;
  private final boolean isRecord;
  private final Part[] parts;

  /** Creates the natural order of a class. */
  public Keys(Class<?> type) {
    this.type = type;
    this.isRecord = false;
    this.parts = new Part[] {new Part(key -> key, this)};
  }

  /** Creates the order of a record, by its components. */
  public Keys(Class<?> type, List<Part> parts) {
    this.type = type;
    this.isRecord = true;
    this.parts = parts.toArray(Part[]::new);
  }

  public boolean isNatural() {
    return !isRecord;
  }

  /** Returns the key. An empty tree compares nothing, so it would not notice a wrong one. */
  public Object checked(@Nullable Object key) {
    if (key == null) {
      throw new NullPointerException(
          "a key of the type " + type.getSimpleName() + " is null; a table has no nulls");
    } else if (!type.isInstance(key)) {
      throw new ClassCastException(
          "the keys are of %s, but this one is of %s; convert it"
              .formatted(type.getName(), key.getClass().getName()));
    }
    for (int i = 0; isRecord && i < parts.length; i++) {
      parts[i].order.checked(parts[i].getter.apply(key));
    }
    return key;
  }

  @Override
  @SuppressWarnings("unchecked") // the keys are checked before they are compared
  public int compare(Object one, Object other) {
    if (one instanceof String text && other instanceof String otherText) {
      return text.compareTo(otherText);
    } else if (one instanceof Long number && other instanceof Long otherNumber) {
      return Long.compare(number, otherNumber);
    } else if (one instanceof Cut cut) {
      return compareCuts(cut, other instanceof Cut its ? its : cut(other, !cut.isAfter));
    } else if (other instanceof Cut cut) {
      return compareCuts(cut(one, !cut.isAfter), cut);
    } else if (!isRecord) {
      return ((Comparable<Object>) one).compareTo(other);
    }
    for (Part part : parts) {
      int order = part.order.compare(part.getter.apply(one), part.getter.apply(other));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private int compareCuts(Cut one, Cut other) {
    int common = Math.min(one.prefix.size(), other.prefix.size());
    for (int i = 0; i < common; i++) {
      int order = parts[i].order.compare(one.prefix.get(i), other.prefix.get(i));
      if (order != 0) {
        return order;
      }
    }
    if (one.prefix.size() == other.prefix.size()) {
      return Boolean.compare(one.isAfter, other.isAfter);
    }
    // The cut with the shorter prefix lies outside all keys that have the longer one.
    boolean isAfter = one.prefix.size() == common ? one.isAfter : !other.isAfter;
    return isAfter ? 1 : -1;
  }

  /** Returns the place just before or after a key. */
  public Cut cut(Object key, boolean isAfter) {
    Object[] components = new Object[parts.length];
    for (int i = 0; i < parts.length; i++) {
      components[i] = parts[i].getter.apply(key);
    }
    return new Cut(Arrays.asList(components), isAfter);
  }

  /** Returns the place before or after all keys. */
  public static Cut end(boolean isAfter) {
    return new Cut(List.of(), isAfter);
  }

  /** Returns the place just before or after the keys of {@code Table.startingWith}. */
  public Cut cutAround(Object[] prefix, boolean isAfter) {
    if (type == String.class && prefix.length == 1 && prefix[0] instanceof String text) {
      return isAfter ? afterTextsWith(text) : cut(text, /* isAfter= */ false);
    } else if (!isRecord || prefix.length > parts.length) {
      throw wrongPrefix();
    }
    Object[] components = new Object[prefix.length];
    for (int i = 0; i < prefix.length; i++) {
      Keys order = parts[i].order;
      Object given =
          order.type == Long.class && prefix[i] instanceof Integer narrow
              ? Long.valueOf(narrow.longValue())
              : prefix[i];
      if (given != null && !order.type.isInstance(given)) {
        throw wrongPrefix();
      }
      components[i] = order.checked(given);
    }
    return new Cut(Arrays.asList(components), isAfter);
  }

  private Cut afterTextsWith(String prefix) {
    for (int last = prefix.length() - 1; last >= 0; last--) {
      if (prefix.charAt(last) != Character.MAX_VALUE) {
        String next = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
        return cut(next, /* isAfter= */ false);
      }
    }
    return end(/* isAfter= */ true);
  }

  private IllegalArgumentException wrongPrefix() {
    List<String> types = Arrays.stream(parts).map(it -> it.order.type.getSimpleName()).toList();
    String wayOut;
    if (isRecord) {
      wayOut = "pass its first components, which are of " + types;
    } else {
      wayOut = type == String.class ? "pass one String" : "use subMap, or make the key a record";
    }
    return new IllegalArgumentException(
        "a key of " + type.getSimpleName() + " cannot start with these arguments; " + wayOut);
  }
}
