package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.github.multipaxos.wrapper.LossyCodec;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link CborCodec} of one type. */
public final class CborValues<T> implements CborCodec<T> {

  private static final int MAX_EXPECTED_BYTES = 4 << 10;

  private final Class<?> type;
  private final StoredType stored;
  private final boolean hasNulls;
  private final ValuePath.Order order;

  /** Only a guess of the next size, so threads need not see each other's. */
  private int expectedBytes = 64;

  private CborValues(Class<?> type, StoredType stored, boolean hasNulls, ValuePath.Order order) {
    this.type = type;
    this.stored = stored;
    this.hasNulls = hasNulls;
    this.order = order;
  }

  public static <T> Codec<T> of(Class<T> type) {
    return of(type, new Converter<?>[0]);
  }

  public static <T> Codec<T> of(Class<T> type, Converter<?>... converters) {
    return ofType(type, converters);
  }

  public static <T> Codec<T> ofType(Type type, Converter<?>... converters) {
    return inOrder(ValuePath.Order.CANONICAL, type, converters);
  }

  static <T> Codec<T> inOrder(ValuePath.Order order, Type type, Converter<?>[] converters) {
    return new CborValues<>(
        Declared.erased(type),
        TypeResolver.command(type, converters),
        /* hasNulls= */ false,
        order);
  }

  @Override
  public byte[] encode(T command) {
    return write(command, new ValuePath("encode", type));
  }

  private byte[] write(T command, ValuePath path) {
    if (!LossyCodec.isOn()) {
      path.inOrder(order).checkingAccessors(!hasNulls); // An answer may mask a value on purpose.
    }
    CborWriter out =
        new CborWriter(path.withNulls(hasNulls), Math.min(expectedBytes, path.budget()));
    if (hasNulls && command == null) {
      out.writeNull();
    } else {
      stored.encode(command, out);
    }
    path.requireUnmasked();
    byte[] bytes = out.finish();
    int size = Math.min(bytes.length, MAX_EXPECTED_BYTES);
    if (size > expectedBytes
        || size < expectedBytes / 2) { // seldom written, since threads share it
      expectedBytes = size;
    }
    return bytes;
  }

  @Override
  public T decode(ByteBuffer bytes) {
    return read(bytes, /* isSkipping= */ false);
  }

  // The stored form is that of T, and returns null only for the null that it was given.
  @SuppressWarnings({"unchecked", "NullAway"})
  private T read(ByteBuffer bytes, boolean isSkipping) {
    CborReader in =
        new CborReader(
            bytes, new ValuePath("decode", type).withNulls(hasNulls).skipping(isSkipping));
    Object command = hasNulls && in.skipNull() ? null : stored.read(in);
    in.finish();
    bytes.position(bytes.limit());
    return (T) command;
  }

  @Override
  public Codec<T> withNulls() {
    return new OfAnswers<>(
        new CborValues<>(type, stored, /* hasNulls= */ true, ValuePath.Order.KEPT));
  }

  @Override
  public Set<String> names() {
    return TypeNames.of(stored, TypeNames.Subject.COMMANDS);
  }

  @Override
  public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
    return new ForeignTypes(type, names)::unreadable;
  }

  /** The codec of results and events. It is a class of its own, because its budget is no API. */
  private record OfAnswers<T>(CborValues<T> codec) implements BoundedCodec<T> {
    @Override
    public byte @Nullable [] encodeWithin(T value, int maxBytes) {
      try {
        return codec.write(value, new ValuePath("encode", codec.type).withBudget(maxBytes));
      } catch (ValuePath.OverBudget e) {
        return null;
      }
    }

    @Override
    public byte[] encode(T value) {
      return codec.encode(value);
    }

    @Override
    public T decode(ByteBuffer bytes) {
      return codec.read(bytes, /* isSkipping= */ true);
    }

    @Override
    public T decodeWhole(ByteBuffer bytes) {
      return codec.decode(bytes);
    }

    @Override
    public Set<String> names() {
      return codec.names();
    }

    @Override
    public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
      return codec.checkAgainst(names);
    }
  }
}
