package io.github.multipaxos.codec.cbor;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the Kotlin compiler says about a class, read without Kotlin's libraries. */
final class Kotlin {

  // The numbers of fields in Kotlin's metadata.proto.
  private static final int CLASS_CONSTRUCTOR = 8;
  private static final int CONSTRUCTOR_FLAGS = 1;
  private static final int CONSTRUCTOR_PARAMETER = 2;
  private static final int PARAMETER_TYPE = 3;
  private static final int TYPE_ARGUMENT = 2;
  private static final int TYPE_NULLABLE = 3;
  private static final int ARGUMENT_TYPE = 2;

  private static final int IS_SECONDARY = 1 << 4;

  private Kotlin() {}

  static boolean hasCompiled(Class<?> type) {
    return metadata(type) != null;
  }

  /** Returns the field with the only instance of an {@code object} without variables, or null. */
  static @Nullable Field instance(Class<?> type) {
    if (!hasCompiled(type)) {
      return null;
    }
    List<Field> fields = List.of(type.getDeclaredFields());
    int constant = Modifier.STATIC | Modifier.FINAL;
    return fields.stream()
            .allMatch(it -> it.isSynthetic() || (it.getModifiers() & constant) == constant)
        ? fields.stream()
            .filter(it -> it.getName().equals("INSTANCE") && it.getType() == type)
            .findAny()
            .orElse(null)
        : null;
  }

  /**
   * Returns the type of a record's component with Kotlin's question marks, which are not in any
   * annotation that reflection shows. Metadata of an unknown form adds none.
   */
  static Declared withNulls(Class<?> record, int index, Declared type) {
    Annotation metadata = metadata(record);
    if (metadata == null) {
      return type;
    }
    try {
      String[] texts = (String[]) metadata.annotationType().getMethod("d1").invoke(metadata);
      ByteBuffer in = ByteBuffer.wrap(String.join("", texts).getBytes(StandardCharsets.ISO_8859_1));
      if (in.get() != 0) { // announces one byte for each character
        return type;
      }
      delimited(in); // the table of strings
      for (ByteBuffer constructor : fields(in, CLASS_CONSTRUCTOR)) {
        if ((number(constructor, CONSTRUCTOR_FLAGS) & IS_SECONDARY) == 0) {
          return marked(
              type, fields(constructor, CONSTRUCTOR_PARAMETER).get(index), PARAMETER_TYPE);
        }
      }
      return type;
    } catch (ReflectiveOperationException | RuntimeException e) {
      return type;
    }
  }

  private static Declared marked(Declared type, ByteBuffer holder, int field) {
    List<ByteBuffer> found = fields(holder, field);
    if (found.isEmpty()) { // a star
      return type;
    }
    List<ByteBuffer> stated = fields(found.get(0), TYPE_ARGUMENT);
    List<Declared> arguments = new ArrayList<>(type.arguments());
    if (stated.size() == arguments.size()) { // not for a value class, which Java does not see
      for (int i = 0; i < stated.size(); i++) {
        arguments.set(i, marked(arguments.get(i), stated.get(i), ARGUMENT_TYPE));
      }
    }
    boolean isNullable = type.isNullable() || number(found.get(0), TYPE_NULLABLE) != 0;
    return new Declared(type.raw(), arguments, isNullable, type.indefinite());
  }

  private static @Nullable Annotation metadata(Class<?> type) {
    return Arrays.stream(type.getDeclaredAnnotations())
        .filter(it -> it.annotationType().getName().equals("kotlin.Metadata"))
        .findAny()
        .orElse(null);
  }

  /** Returns the values of a field of a protobuf message, whose fields are numbers or messages. */
  private static List<ByteBuffer> fields(ByteBuffer message, int field) {
    List<ByteBuffer> values = new ArrayList<>();
    for (ByteBuffer in = message.slice(); in.hasRemaining(); ) {
      long tag = varint(in);
      ByteBuffer value = in.slice();
      switch ((int) tag & 7) {
        case 0 -> varint(in);
        case 2 -> value = delimited(in);
        default -> throw new IllegalArgumentException("unknown wire type");
      }
      if (tag >>> 3 == field) {
        values.add(value);
      }
    }
    return values;
  }

  private static long number(ByteBuffer message, int field) {
    List<ByteBuffer> values = fields(message, field);
    return values.isEmpty() ? 0 : varint(values.get(0));
  }

  private static ByteBuffer delimited(ByteBuffer in) {
    int length = (int) varint(in);
    ByteBuffer content = in.slice(in.position(), length);
    in.position(in.position() + length);
    return content;
  }

  private static long varint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }
}
