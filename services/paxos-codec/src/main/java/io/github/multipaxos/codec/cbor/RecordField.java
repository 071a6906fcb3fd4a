package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record.
 *
 * @param place the record and the component, for errors
 * @param index the position of the component in the constructor of the record
 * @param name the stored name
 * @param encodedName the stored name in CBOR
 * @param accessor returns the value
 * @param getter does the same faster, from an {@code Object} to an {@code Object}
 * @param field reads the field in the same way; null if its module does not allow that
 * @param scalar the class of a component that is a scalar, or null
 * @param element the type; of an {@code Optional}, the type of its value
 * @param optional the kind of optional that the component is, or null
 * @param whenMissing the value that is not stored, and that commands without this field have; null
 *     if that is null, or if such commands are refused
 * @param isSecret whether the component is {@link Masked}
 */
record RecordField(
    String place,
    int index,
    String name,
    EncodedName encodedName,
    Method accessor,
    MethodHandle getter,
    @Nullable MethodHandle field,
    @Nullable Class<?> scalar,
    Element element,
    @Nullable OptionalKind optional,
    @Nullable Object whenMissing,
    boolean isSecret) {

  /** Stands for a null that is stored. */
  private static final Object NULL = new Object();

  static boolean isNull(Object stored) {
    return NULL.equals(stored);
  }

  StoredType type() {
    return element.type();
  }

  /** Adds the type to the names, and returns its label. */
  String describe(TypeNames names) {
    return isSecret && names.isMasking() ? names.secret() : type().describe(names);
  }

  /** Returns this component as an element of an {@code Object[]}. */
  RecordField inArrayAt(int position) {
    MethodHandle get =
        MethodHandles.insertArguments(MethodHandles.arrayElementGetter(Object[].class), 1, position)
            .asType(getter.type());
    return new RecordField(
        place,
        position,
        name,
        encodedName,
        accessor,
        get,
        null,
        scalar,
        element,
        optional,
        whenMissing,
        isSecret);
  }

  /** Returns whether the stored record may lack this component. */
  boolean isOptional() {
    return whenMissing != null || element.isDeclared();
  }

  /** Captures the value to be stored. Returns null if it is the one that is not stored. */
  @Nullable Object captureIn(Object record, ValuePath path) {
    return capture(valueIn(record, path), path);
  }

  /** Does the same for a value that the accessor has returned. */
  @Nullable Object capture(@Nullable Object value, ValuePath path) {
    if (value == null) {
      return captureNull(path);
    }
    // An empty collection is captured too, because it may have a comparator.
    boolean isCollection =
        optional == null && (whenMissing instanceof Collection || whenMissing instanceof Map);
    if (!isCollection && value.equals(whenMissing)) {
      return null;
    }
    String outer = path.moveTo(place);
    Object captured = type().capture(optional == null ? value : optional.unwrap(value), path);
    path.moveTo(outer);
    return isCollection && ((Object[]) captured).length == 0 ? null : captured;
  }

  /** Writes the name and the live value, and returns false if it is the one that is not stored. */
  boolean encode(@Nullable Object value, CborWriter out) {
    if (value == null || whenMissing != null) {
      Object captured = capture(value, out.path());
      if (captured != null) {
        write(captured, out);
      }
      return captured != null;
    }
    out.writeName(encodedName);
    if (scalar == Long.class) { // the usual types spare the calls that could go to any type
      out.writeInteger((Long) value);
    } else if (scalar == Integer.class) {
      out.writeInteger((Integer) value);
    } else {
      String outer = out.path().moveTo(place);
      if (scalar == String.class) {
        out.writeText((String) value);
      } else {
        type().encode(value, out);
      }
      out.path().moveTo(outer);
    }
    return true;
  }

  @Nullable Object valueIn(Object record, @Nullable ValuePath path) {
    return call(getter, record, path);
  }

  /** Returns the value of the field; null if that cannot be read. */
  @Nullable Object fieldIn(Object record) {
    return field == null ? null : call(field, record, null);
  }

  /**
   * Returns a plain value as decoding would, so that not even {@code ==} can tell the two apart.
   */
  Object asDecoded(Object value) {
    if (whenMissing != null && value.equals(whenMissing)) {
      return whenMissing;
    } else if (value instanceof String text) {
      return new String(text);
    } else if (value instanceof Enum || accessor.getReturnType().isPrimitive()) {
      return value;
    } else if (value instanceof Long number) {
      return Long.valueOf(number.longValue());
    } else if (value instanceof Integer number) {
      return Integer.valueOf(number.intValue());
    } else if (value instanceof Boolean truth) {
      return Boolean.valueOf(truth.booleanValue());
    } else if (value instanceof UUID id) {
      return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    } else if (value instanceof Instant time) {
      return Instant.ofEpochSecond(time.getEpochSecond(), time.getNano());
    } else if (value instanceof LocalDate day) {
      return LocalDate.of(day.getYear(), day.getMonthValue(), day.getDayOfMonth());
    }
    return Bytes.wrap(((Bytes) value).toArray());
  }

  /**
   * Returns whether a value has another content than the field. A defensive copy does not count,
   * and neither does a default in place of null.
   */
  boolean differsFromField(Object record, @Nullable Object shown) {
    Object own = fieldIn(record);
    if (own == null || Copies.isSame(own, shown)) {
      return false;
    }
    try {
      // Only a leaf is asked, because equals() of a value that contains itself would not end.
      return !(type().isLeaf() && Objects.deepEquals(own, shown))
          && !haveSameElements(own, shown)
          && !Arrays.equals(bytesOf(own), bytesOf(shown));
    } catch (RuntimeException e) {
      Overflows.passOn(e);
      return false; // only a value that could be stored can be lost
    }
  }

  /** Spares the usual copy or wrapper of a collection, which may be large, its encoding. */
  private static boolean haveSameElements(Object one, @Nullable Object other) {
    if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> otherMap) {
      return haveSameElements(map.keySet(), otherMap.keySet())
          && haveSameElements(map.values(), otherMap.values());
    } else if (one instanceof Collection<?> ones && other instanceof Collection<?> others) {
      Iterator<?> each = others.iterator();
      for (Object element : ones) {
        if (!each.hasNext() || !Copies.isSame(element, each.next())) {
          return false;
        }
      }
      return !each.hasNext();
    }
    return false;
  }

  private byte[] bytesOf(@Nullable Object value) {
    CborWriter out =
        new CborWriter(new ValuePath("examine", accessor.getDeclaringClass()).forState());
    Object captured = capture(value, out.path());
    if (captured != null) {
      write(captured, out);
    }
    return out.finish();
  }

  private @Nullable Object call(MethodHandle reader, Object record, @Nullable ValuePath path) {
    try {
      return (Object) reader.invokeExact(record);
    } catch (Throwable e) {
      Overflows.passOn(e);
      throw (path == null ? new ValuePath("examine", record.getClass()) : path)
          .error("the accessor " + place + "() fails: " + e, e);
    }
  }

  /** Returns the live value; of an optional its content, or null. */
  @Nullable Object contentIn(Object record) {
    Object value = valueIn(record, null);
    if (optional == null || value == null) {
      return value;
    }
    return value.equals(whenMissing) ? null : optional.unwrap(value);
  }

  /** Returns the name of this component in Java. */
  String presentName() {
    return step().isEmpty() ? name : accessor.getName();
  }

  /** Returns this component as a part of a path in Java. */
  String step() {
    return accessor.getDeclaringClass() == BareType.Value.class ? "" : "." + accessor.getName();
  }

  /** A null is left out only if that cannot be taken for an empty or default value. */
  private @Nullable Object captureNull(ValuePath path) {
    if (!element.takesNull(path)) {
      throw path.error(
          place
              + " is null; declare it as Optional if it may have no value, or as "
              + ValuePath.NULLABLE);
    }
    String outer = path.moveTo(place);
    path.onNull();
    path.moveTo(outer);
    boolean isImplied = element.nulls() == Element.Nulls.DECLARED || !path.hasNulls();
    return whenMissing == null && isImplied ? null : NULL;
  }

  /** Returns whether a captured value is written. A digest leaves out every null that it can. */
  boolean isWritten(@Nullable Object captured, ValuePath path) {
    return captured != null && !(path.isDigest() && whenMissing == null && isNull(captured));
  }

  /** Returns what {@link #read} would return for the bytes of a captured value. */
  Object readBack(Object captured, ValuePath path) {
    if (isNull(captured)) {
      return captured;
    }
    String outer = path.moveTo(place);
    Object value = type().readBack(captured, path);
    path.moveTo(outer);
    return optional == null ? value : optional.wrap(value);
  }

  /**
   * Returns the word for what decides the meaning of the bytes, beyond their types: the value that
   * is not stored, or the collections that drop equal elements. Empty if there is neither.
   */
  String meaning() {
    if (whenMissing == null || optional != null || type().empty() != null) {
      return type().sets();
    }
    CborWriter out = new CborWriter(new ValuePath("encode", DefaultValue.class).forState());
    type().encode(whenMissing, out);
    return TypeGraph.DEFAULT + HexFormat.of().formatHex(out.finish());
  }

  /** Returns {@link #whenMissing}, but never the same mutable collection twice. */
  @Nullable Object missing() {
    Object empty = optional == null ? type().empty() : null;
    return empty == null ? whenMissing : empty;
  }

  /** Writes the name and the captured value. */
  void write(Object value, CborWriter out) {
    String outer = out.path().moveTo(place);
    out.writeName(encodedName);
    if (isNull(value)) {
      out.writeNull();
    } else {
      type().write(value, out);
    }
    out.path().moveTo(outer);
  }

  /** Reads the value, which follows the name. Returns {@link #NULL} for null. */
  Object read(CborReader in) {
    if (scalar == Long.class || scalar == Integer.class) {
      int small = in.readSmall(MajorType.UNSIGNED);
      if (small != CborReader.OTHER) {
        return scalar == Long.class
            ? (Object) Long.valueOf(small)
            : (Object) Integer.valueOf(small);
      }
    }
    String outer = in.path().moveTo(place);
    Object value =
        scalar == String.class && !element.takesNull(in.path()) ? in.readText() : element.read(in);
    in.path().moveTo(outer);
    return value == null ? NULL : optional == null ? value : optional.wrap(value);
  }
}
