package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.node.state.hash.ResultHash.Hasher;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages of the application's protobuf-java by reflection (rule L10). Neither their
 * bytes, their text nor their hash code will do: these depend on the order of maps, on unknown
 * fields or on the process.
 */
final class Protobuf {

  private static final String PACKAGE = "com.google.protobuf.";
  private static final String MESSAGE = "AbstractMessage";
  private static final String BYTES = "ByteString";

  private Protobuf() {}

  private static @Nullable Class<?> superclass(Class<?> type, String name) {
    Class<?> it = type;
    while (it != null && !it.getName().equals(PACKAGE + name)) {
      it = it.getSuperclass();
    }
    return it;
  }

  /** Returns whether a class comes from protobuf-java, or was generated for it. */
  static boolean owns(Class<?> type) {
    return superclass(type, "AbstractMessageLite") != null || type.getName().startsWith(PACKAGE);
  }

  /**
   * Adds the descriptors of a generated message and of all messages in it, and their facts.
   *
   * @return false if the class cannot be hashed, like a message of the lite runtime
   */
  static boolean describe(Class<?> type, Set<Object> descriptors, Set<String> facts) {
    if (superclass(type, MESSAGE) == null) {
      return superclass(type, BYTES) != null;
    }
    try {
      Method descriptor = type.getMethod("getDescriptor");
      add(Objects.requireNonNull(descriptor.invoke(null)), descriptors, facts);
      return true;
    } catch (ReflectiveOperationException e) { // It is not generated, or its module hides it.
      return false;
    }
  }

  private static void add(Object descriptor, Set<Object> descriptors, Set<String> facts)
      throws ReflectiveOperationException {
    if (descriptors.add(descriptor)) {
      for (Object field : (List<?>) call(descriptor, "getFields")) {
        facts.add(
            call(descriptor, "getName") + " " + call(field, "hasPresence") + " " + checksum(field));
        switch (call(field, "getJavaType").toString()) {
          case "MESSAGE" -> add(call(field, "getMessageType"), descriptors, facts);
          case "ENUM" -> facts.add("enum " + checksum(call(field, "getEnumType")));
          default -> {}
        }
      }
    }
  }

  private static long checksum(Object descriptor) throws ReflectiveOperationException {
    return ValueHashes.of(
        ByteBuffer.wrap((byte[]) call(call(descriptor, "toProto"), "toByteArray")));
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return Objects.requireNonNull(target.getClass().getMethod(method).invoke(target));
  }

  /**
   * Returns the hasher of a message, or of a value in its fields.
   *
   * @param descriptors the messages that count
   */
  static Optional<Hasher> hasherOf(Class<?> type, Set<Object> descriptors, ResultHash parts)
      throws ReflectiveOperationException {
    Class<?> bytes = superclass(type, BYTES);
    Class<?> message = superclass(type, MESSAGE);
    if (bytes != null) {
      Method content = bytes.getMethod("asReadOnlyByteBuffer");
      return Optional.of(
          (value, levels, elements) -> ValueHashes.of((ByteBuffer) content.invoke(value)));
    } else if (superclass(type, "Descriptors$EnumValueDescriptor") != null) {
      Method number = type.getMethod("getNumber");
      return Optional.of((value, levels, elements) -> (int) number.invoke(value));
    } else if (message == null) {
      return Optional.empty();
    }
    Method descriptor = message.getMethod("getDescriptorForType");
    Method fields = message.getMethod("getAllFields");
    Class<?> field =
        Class.forName(PACKAGE + "Descriptors$FieldDescriptor", false, message.getClassLoader());
    Method number = field.getMethod("getNumber");
    Method isMap = field.getMethod("isMapField");
    Method isExtension = field.getMethod("isExtension");
    return Optional.of(
        (value, levels, elements) -> {
          if (!descriptors.contains(descriptor.invoke(value))) {
            return 0;
          }
          long hash = 1;
          for (var each : ((Map<?, ?>) fields.invoke(value)).entrySet()) {
            if (!(boolean) isExtension.invoke(each.getKey())) { // Another release may not know it.
              long content =
                  each.getValue() instanceof Collection<?> entries
                          && (boolean) isMap.invoke(each.getKey())
                      ? parts.hashInAnyOrder(entries, levels - 1, elements)
                      : parts.hash(each.getValue(), levels - 1, elements);
              hash += RollingHash.mix(31 * content + (int) number.invoke(each.getKey()));
            }
          }
          return hash;
        });
  }
}
