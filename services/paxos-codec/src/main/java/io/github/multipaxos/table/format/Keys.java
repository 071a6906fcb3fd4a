package io.github.multipaxos.table.format;

import io.github.multipaxos.table.index.Indexed;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The order of the keys of one table, and the ranges of those keys. */
public final class Keys implements Comparator<Object> {

  /**
   * A component of a key that is a record.
   *
   * @param getter returns the component of a key
   * @param orNull does the same, but returns a null for which the getter would throw
   */
  public record Part(
      Function<Object, @Nullable Object> getter,
      Keys order,
      Function<Object, @Nullable Object> orNull) {

    public Part(Function<Object, @Nullable Object> getter, Keys order) {
      this(getter, order, getter);
    }
  }

  /**
   * Stands for a part of a key of which only the sort bytes are known. Such a key can find a row.
   */
  @SuppressWarnings("ArrayRecordComponent") // only an order compares these
  public record Sorted(byte[] bytes) {}

  /** Removing the zeros of a decimal takes quadratic time. These are about 1,000 digits. */
  private static final int MAX_DECIMAL_BITS = 3322;

  private static final int MAX_FIXED_SCALE = 18;

  private final Class<?> type;
  private final boolean isRecord;
  private final Part[] parts;

  /** For a component of an indexed value, how many records enclose it. It is 0 for all else. */
  private final int depth;

  /** Creates a record from its components, if any of them has a decimal. */
  private final @Nullable Function<Object[], Object> rebuild;

  /** Creates the natural order of a class. */
  public Keys(Class<?> type) {
    this(type, 0);
  }

  private Keys(Class<?> type, int depth) {
    this.depth = depth;
    this.type = type;
    this.isRecord = false;
    this.rebuild = null;
    this.parts = new Part[] {new Part(key -> key, this)};
  }

  /** Creates the order of a record, by its components. */
  public Keys(Class<?> type, List<Part> parts) {
    this(type, parts, null);
  }

  /** Creates the order of a record whose decimals {@link #checked} can replace. */
  public Keys(Class<?> type, List<Part> parts, @Nullable Function<Object[], Object> create) {
    this(type, parts, create, 0);
  }

  private Keys(
      Class<?> type, List<Part> parts, @Nullable Function<Object[], Object> create, int depth) {
    this.depth = depth;
    this.rebuild =
        parts.stream().anyMatch(it -> it.order.type == BigDecimal.class || it.order.rebuild != null)
            ? create
            : null;
    this.type = type;
    this.isRecord = true;
    this.parts = parts.toArray(Part[]::new);
  }

  /**
   * Returns this order for the values of an index, in which a null component sorts first (rule
   * IX3). The sort bytes are the same whether or not it takes such values.
   */
  public Keys forIndex(boolean takesNulls) {
    return forIndex(takesNulls, 0);
  }

  private Keys forIndex(boolean takesNulls, int within) {
    if (!isRecord) {
      return new Keys(type, within);
    }
    List<Part> inner = new ArrayList<>();
    for (Part part : parts) {
      Keys order = part.order.forIndex(takesNulls, within + 1);
      inner.add(new Part(takesNulls ? part.orNull : part.getter, order));
    }
    return new Keys(type, inner, rebuild, within);
  }

  /** Returns whether a component of an indexed value is null, at any depth. */
  public boolean hasNull(Object value) {
    for (int i = 0; isRecord && i < parts.length; i++) {
      Object part = partOf(value, i);
      if (part == null || parts[i].order.hasNull(part)) {
        return true;
      }
    }
    return false;
  }

  public Class<?> type() {
    return type;
  }

  /** Returns the order of a component of a record, by its position. */
  public Keys part(int index) {
    return parts[index].order;
  }

  /** Returns the number of components of a record, and 1 for another key. */
  public int partCount() {
    return parts.length;
  }

  /** Returns a component of a record by its position, or another key itself. */
  public @Nullable Object partOf(Object key, int index) {
    return parts[index].getter.apply(key);
  }

  public boolean isNatural() {
    return !isRecord;
  }

  /**
   * Returns the key, with its decimals free of trailing zeros, so that equal keys have equal bytes
   * (rule SV12). An empty tree compares nothing, so it would not notice a wrong one.
   */
  public Object checked(@Nullable Object key) {
    if (key == null) {
      throw new NullPointerException(
          "a key of the type " + type.getSimpleName() + " is null; a table has no nulls");
    } else if (!type.isInstance(key)) {
      throw new ClassCastException(
          "the keys are of %s, but this one is of %s; convert it"
                  .formatted(type.getName(), key.getClass().getName())
              + (type == Indexed.class ? ", or look a value up with by(index, value)" : ""));
    }
    if (key instanceof BigDecimal decimal) {
      if (decimal.unscaledValue().bitLength() > MAX_DECIMAL_BITS) {
        throw new IllegalArgumentException(
            "a BigDecimal in a key has more than 1,000 digits; round it");
      }
      return decimal.stripTrailingZeros();
    } else if (rebuild != null) {
      Object[] components = new Object[parts.length];
      for (int i = 0; i < parts.length; i++) {
        components[i] = parts[i].order.checkedPart(parts[i].getter.apply(key));
      }
      return withFewestZeros(rebuild, components);
    }
    for (int i = 0; isRecord && i < parts.length; i++) {
      parts[i].order.checkedPart(parts[i].getter.apply(key));
    }
    return key;
  }

  private @Nullable Object checkedPart(@Nullable Object part) {
    return part == null && depth > 0 ? null : checked(part);
  }

  /** A record of money often insists on a scale. The result depends only on the numbers. */
  private Object withFewestZeros(Function<Object[], Object> create, Object[] components) {
    for (int scale = 0; ; scale++) {
      try {
        return create.apply(components);
      } catch (RuntimeException e) {
        if (e.getCause() instanceof Error) {
          throw e;
        } else if (scale > MAX_FIXED_SCALE) {
          throw new IllegalArgumentException(
              "the constructor of the key "
                  + type.getSimpleName()
                  + " rejects its decimals without their trailing zeros; let it call setScale()",
              e);
        }
      }
      for (int i = 0; i < components.length; i++) {
        if (components[i] instanceof BigDecimal it
            && it.scale() < scale
            && it.scale() > -100) { // A huge exponent would become as many digits.
          components[i] = it.setScale(scale);
        }
      }
    }
  }

  @Override
  @SuppressWarnings("unchecked") // the keys are checked before they are compared
  public int compare(Object one, Object other) {
    if (one instanceof String text && other instanceof String otherText) {
      return text.compareTo(otherText);
    } else if (one instanceof Long number && other instanceof Long otherNumber) {
      return Long.compare(number, otherNumber);
    } else if (one instanceof Sorted || other instanceof Sorted) {
      return Arrays.compareUnsigned(sortBytes(one), sortBytes(other));
    } else if (!isRecord) {
      return ((Comparable<Object>) one).compareTo(other);
    }
    for (Part part : parts) {
      Object own = part.getter.apply(one);
      Object its = part.getter.apply(other);
      int order =
          own == null || its == null
              ? Boolean.compare(own != null, its != null)
              : part.order.compare(own, its);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  /** Returns bytes whose unsigned order is that of {@link #compare}, for a checked key. */
  public byte[] sortBytes(Object key) {
    SortBytes out = new SortBytes(SortBytes.guessLength(key));
    write(key, out);
    return out.finish();
  }

  private void write(@Nullable Object key, SortBytes out) {
    if (key == null || (depth > 0 && "".equals(key))) {
      // Only the empty text begins with a zero, so it makes room for the nulls, outer ones first.
      out.addBytes(new byte[] {0, (byte) (key == null ? depth : Byte.MAX_VALUE)});
    } else if (key instanceof Sorted known) {
      out.addBytes(known.bytes);
    } else if (isRecord) {
      for (Part part : parts) {
        part.order.write(part.getter.apply(key), out);
      }
    } else {
      out.add(key);
    }
  }

  /** Estimates the heap of a restored key, rather too low than too high. */
  public long heapBytes(@Nullable Object key) {
    if (key == null) {
      return 0;
    } else if (key instanceof String text) {
      return 40L + text.length();
    } else if (!isRecord) {
      return key instanceof Enum || key instanceof Boolean ? 0 : key instanceof Integer ? 16 : 24;
    }
    long sum = 12;
    for (Part part : parts) {
      Class<?> its = part.order.type; // Numbers are usually primitive components.
      sum +=
          its == Long.class
              ? 8
              : its == Integer.class ? 4 : 4 + part.order.heapBytes(part.getter.apply(key));
    }
    return sum;
  }

  /** Returns the range that has only this key, and any longer key that has it as its first part. */
  public KeyRange only(Object key) {
    return KeyRange.startingWith(sortBytes(checked(key)));
  }

  /** Returns the range of {@code Table.by}, if these are the indexed values. */
  public KeyRange matching(Object... prefix) {
    if (prefix.length == 0) {
      return KeyRange.ALL;
    } else if (prefix.length == 1 && type.isInstance(widened(prefix[0]))) {
      return only(widened(prefix[0]));
    } else if (isRecord) {
      return startingWith(prefix);
    }
    throw new IllegalArgumentException(
        "the indexed values are of "
            + type.getSimpleName()
            + "; pass one of that type, or none for all rows");
  }

  /** A literal without an L arrives as an Integer. */
  private Object widened(Object given) {
    return type == Long.class && given instanceof Integer narrow
        ? Long.valueOf(narrow.longValue())
        : given;
  }

  /** Returns the range of {@code Table.startingWith}. */
  public KeyRange startingWith(Object... prefix) {
    SortBytes out = new SortBytes(SortBytes.guessLength(prefix));
    if (type == String.class && prefix.length == 1 && prefix[0] instanceof String text) {
      out.addUnits(text);
      return KeyRange.startingWith(out.finish());
    } else if (!isRecord || prefix.length > parts.length) {
      throw wrongPrefix();
    }
    for (int i = 0; i < prefix.length; i++) {
      Keys order = parts[i].order;
      Object given = order.widened(prefix[i]);
      if (given != null && !order.type.isInstance(given)) {
        throw wrongPrefix();
      }
      order.write(order.checkedPart(given), out);
    }
    return KeyRange.startingWith(out.finish());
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
