package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowingConsumer;

/** A format under a number that this release writes, and how to write and read its examples. */
public final class Format {

  final String name;
  final String number;
  final Map<String, Callable<byte[]>> writers = new TreeMap<>();
  final Map<String, ThrowingConsumer<byte[]>> readers = new TreeMap<>();
  final Kinds kinds = new Kinds();
  boolean mayGrow;

  /**
   * Creates a format without examples.
   *
   * @param numbers its number, and those of the formats inside it; none if it can never change
   */
  public Format(String name, int... numbers) {
    this.name = name;
    this.number =
        Arrays.stream(numbers).mapToObj(Integer::toString).collect(Collectors.joining("."));
  }

  /** Returns the value of a constant of the product, which may be private. */
  public static int number(Class<?> owner, String constant) {
    try {
      Field field = owner.getDeclaredField(constant);
      field.setAccessible(true);
      return field.getInt(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(
          owner.getName() + " has no " + constant + "; name the constant with the format's number",
          e);
    }
  }

  /** Returns a class that is not public, in the package of one that is. */
  public static Class<?> beside(Class<?> neighbour, String simpleName) {
    try {
      return Class.forName(neighbour.getPackageName() + "." + simpleName);
    } catch (ClassNotFoundException e) {
      throw new LinkageError(simpleName + " has moved; name the class that has its place", e);
    }
  }

  /** Adds an example whose reader asserts what the bytes mean. */
  public Format example(String example, Callable<byte[]> writer, ThrowingConsumer<byte[]> reader) {
    return computed(example, writer).read(example, reader);
  }

  /** Adds an example that is only read, because it belongs to an earlier number. */
  public Format read(String example, ThrowingConsumer<byte[]> reader) {
    assertThat(readers.put(example, reader)).as("another example named " + example).isNull();
    return this;
  }

  /** Keeps only the readers of examples whose form an earlier release writes, and this one not. */
  public Format onlyRead(String... examples) {
    for (String example : examples) {
      assertThat(writers.remove(example)).as("the example " + example).isNotNull();
    }
    return this;
  }

  /** Adds an example that a codec writes and reads. */
  public <T> Format value(String example, Codec<T> codec, T value) {
    kinds.see(value);
    return example(
        example,
        () -> codec.encode(value),
        bytes -> assertThat(codec.decode(ByteBuffer.wrap(bytes))).isEqualTo(value));
  }

  /** Adds examples that are named after their classes, which must differ. */
  @SafeVarargs
  public final <T> Format values(Codec<T> codec, T... values) {
    for (T value : values) {
      value(value.getClass().getSimpleName(), codec, value);
    }
    return this;
  }

  /** Adds an example that nodes compute and compare, such as a hash, and never read. */
  public Format computed(String example, Callable<byte[]> writer) {
    assertThat(writers.put(example, writer)).as("another example named " + example).isNull();
    return this;
  }

  /** Demands an example of each record and enum constant that a value of this type can contain. */
  public Format covering(Class<?> type, Class<?>... neverWritten) {
    kinds.demand(type, neverWritten);
    return this;
  }

  /** Notes that an example contains this value, although it was not given to {@link #value}. */
  public Format containing(Object value) {
    kinds.see(value);
    return this;
  }

  /** Allows new examples under the same number: a command version says when they may be used. */
  public Format mayGrow() {
    mayGrow = true;
    return this;
  }

  boolean has(String example) {
    return writers.containsKey(example) || readers.containsKey(example);
  }

  /** Returns the name and the number, as in the name of the sample's file. */
  @Override
  public String toString() {
    return number.isEmpty() ? name : name + "-" + number;
  }
}
