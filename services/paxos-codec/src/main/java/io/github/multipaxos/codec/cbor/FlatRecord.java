package io.github.multipaxos.codec.cbor;

import static java.lang.invoke.MethodHandles.dropArguments;
import static java.lang.invoke.MethodHandles.filterArguments;
import static java.lang.invoke.MethodHandles.filterReturnValue;
import static java.lang.invoke.MethodHandles.foldArguments;
import static java.lang.invoke.MethodHandles.permuteArguments;
import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes, reads and copies a record of texts and numbers. The steps for all its components are
 * composed into one method handle, which the compiler turns into straight code without boxes.
 *
 * <p>A step gives up at anything unusual, such as a name from another release or an exception of
 * the application. {@link RecordType} then begins again, and resolves or explains that.
 */
@SuppressWarnings("UnusedMethod") // STEPS finds them by their names
final class FlatRecord {

  private static final class Unusual extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unusual() {
      super(null, null, false, false);
    }
  }

  private static final Map<String, MethodHandle> STEPS =
      Arrays.stream(Steps.class.getDeclaredMethods())
          .filter(it -> Modifier.isStatic(it.getModifiers()) && !it.isSynthetic())
          .collect(Collectors.toMap(Method::getName, FlatRecord::handleOf));

  /** Takes a writer, the start of the map in it, and the record. */
  private final MethodHandle writer;

  /** Takes a reader and its {@link CborReader#dueValues} after the map. */
  private final MethodHandle reader;

  private final MethodHandle copier;

  /**
   * Composes the steps.
   *
   * @param fields in the order in which they are stored, and fewer than {@link MajorType#ONE_BYTE}
   */
  FlatRecord(MethodHandle constructor, RecordField[] fields) {
    Class<?>[] stored = new Class<?>[fields.length];
    Class<?>[] declared = new Class<?>[fields.length];
    int[] places = new int[fields.length];
    for (int i = 0; i < fields.length; i++) {
      int index = fields[i].index();
      boolean isLong =
          constructor.type().parameterType(index) == long.class && !fields[i].isOptional();
      stored[i] = isLong ? long.class : Object.class;
      declared[index] = stored[i];
      places[index] = i;
    }
    MethodHandle create = constructor.asType(methodType(Object.class, declared));
    MethodType ofRead =
        methodType(Object.class, stored).appendParameterTypes(CborReader.class, long.class);
    MethodHandle read =
        foldArguments(permuteArguments(create, ofRead, places), fields.length, step("requireEnd"));
    MethodHandle write =
        MethodHandles.empty(methodType(void.class, CborWriter.class, int.class, Object.class));
    MethodHandle check = dropArguments(MethodHandles.identity(Object.class), 1, Object.class);
    MethodHandle[] copies = new MethodHandle[fields.length];
    for (int i = fields.length - 1; i >= 0; i--) { // Each step goes before those that are there.
      RecordField field = fields[i];
      String kind = stored[i] == long.class ? "Long" : "Object";
      MethodType ofGetter = methodType(stored[i], Object.class);
      MethodHandle shown = field.getter().asType(ofGetter);
      MethodHandle own = Objects.requireNonNullElse(field.field(), field.getter()).asType(ofGetter);
      MethodHandle same = filterArguments(step("same" + kind), 0, shown, own);
      MethodHandle value = permuteArguments(same, ofGetter, 0, 0);
      read = foldArguments(read, i, step("read" + kind).bindTo(field));
      write = foldArguments(write, filterArguments(step("write" + kind).bindTo(field), 2, value));
      check = foldArguments(check, MethodHandles.dropReturn(same));
      copies[field.index()] =
          stored[i] == long.class ? value : filterReturnValue(value, step("copy").bindTo(field));
    }
    MethodHandle copy =
        permuteArguments(
            filterArguments(create, 0, copies),
            MethodType.genericMethodType(1),
            new int[fields.length]);
    writer = write;
    reader = read;
    copier = foldArguments(check, copy);
  }

  private static MethodHandle handleOf(Method step) {
    try {
      return MethodHandles.lookup().unreflect(step);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the steps are in this class", e);
    }
  }

  private static MethodHandle step(String name) {
    return Objects.requireNonNull(STEPS.get(name));
  }

  /** Returns false if it has written nothing. */
  boolean write(Object record, CborWriter out) {
    String outer = out.path().field();
    int start = out.startSmallMap();
    try {
      writer.invokeExact(out, start, record);
      return true;
    } catch (Throwable e) {
      out.path().moveTo(outer);
      out.rewind(start);
      return false;
    } finally {
      out.end();
    }
  }

  /** Returns null if it has read nothing. */
  @Nullable Object read(CborReader in) {
    int start = in.position();
    if (start == CborReader.OTHER) {
      return null;
    }
    String outer = in.path().field();
    long due = in.dueValues();
    in.startMap();
    try {
      return (Object) reader.invokeExact(in, due - 1);
    } catch (Throwable e) {
      in.path().moveTo(outer);
      in.rewind(start, due);
      return null;
    } finally {
      in.end();
    }
  }

  /**
   * Returns what decoding would return for a record that has been encoded. Returns null if only the
   * bytes can tell whether that is the same (rule TB2).
   */
  @Nullable Object copyOf(Object record) {
    try {
      return (Object) copier.invokeExact(record);
    } catch (Throwable e) {
      return null;
    }
  }

  private static final class Steps {

    private static void require(boolean isUsual) {
      if (!isUsual) {
        throw new Unusual();
      }
    }

    static long sameLong(long shown, long own) {
      require(shown == own);
      return own;
    }

    static @Nullable Object sameObject(@Nullable Object shown, @Nullable Object own) {
      require(Objects.equals(shown, own));
      return own;
    }

    static @Nullable Object copy(RecordField field, @Nullable Object value) {
      return value == null ? null : field.asDecoded(value);
    }

    static void writeLong(RecordField field, CborWriter out, int start, long value) {
      out.writeName(field.encodedName());
      out.writeInteger(value);
      out.countEntry(start);
    }

    static void writeObject(RecordField field, CborWriter out, int start, @Nullable Object value) {
      if (field.encode(value, out)) {
        out.countEntry(start);
      }
    }

    static long readLong(RecordField field, CborReader in, long end) {
      require(in.dueValues() > end && in.skipIf(field.encodedName()));
      return in.readInteger();
    }

    static @Nullable Object readObject(RecordField field, CborReader in, long end) {
      if (in.dueValues() > end && in.skipIf(field.encodedName())) {
        Object value = field.read(in);
        return RecordField.isNull(value) ? null : value;
      }
      require(field.isOptional());
      return field.missing();
    }

    static void requireEnd(CborReader in, long end) {
      require(in.dueValues() == end);
    }
  }
}
