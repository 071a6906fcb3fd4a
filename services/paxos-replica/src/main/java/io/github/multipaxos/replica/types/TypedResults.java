package io.github.multipaxos.replica.types;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.github.multipaxos.wrapper.Carried;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The results of a machine each of whose requests declares its own type (rule SV4). */
final class TypedResults implements Results, BoundedCodec<Object> {

  /** A result with its type, since the codec does not see the request. */
  private record Fresh(Object value, Results type) implements Carried, TypedReply {
    @Override
    public Object resultOf(Object request) {
      return value;
    }

    /** Replicas have a type object each, and a simulation compares their replies. */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Fresh it && Objects.deepEquals(value, it.value);
    }

    @Override
    public int hashCode() {
      return Arrays.deepHashCode(new Object[] {value});
    }

    @Override
    public String toString() {
      return String.valueOf(value);
    }
  }

  /** A result that was stored or sent. It is no record, because a hash would then read it. */
  private final class Stored implements TypedReply {
    private final byte[] bytes;

    Stored(ByteBuffer in) {
      bytes = new byte[in.remaining()];
      in.get(bytes);
    }

    @Override
    public Object resultOf(Object request) {
      return typeOf(request).codec().decode(ByteBuffer.wrap(bytes));
    }
  }

  private final Map<Class<?>, Results> byRequest = new HashMap<>();

  TypedResults(Map<Class<?>, Type> types, Converter<?>[] converters) {
    Map<Type, Results> byType = new HashMap<>();
    types.forEach(
        (request, type) ->
            byRequest.put(request, byType.computeIfAbsent(type, it -> Results.of(it, converters))));
  }

  private Results typeOf(Object request) {
    Object inner = Keyed.inner(request);
    Results type =
        byRequest.get(inner instanceof Enum<?> it ? it.getDeclaringClass() : inner.getClass());
    if (type == null) {
      throw new IllegalArgumentException(
          inner.getClass().getName()
              + " is no request of this service; add it to the sealed interface, or use the client of its own service");
    }
    return type;
  }

  @Override
  public Codec<Object> codec() {
    return this;
  }

  @Override
  public Object reply(Object request, Object result) {
    return new Fresh(result, typeOf(request));
  }

  @Override
  public Optional<String> difference(Object one, Object other) {
    return ((Fresh) one).type.difference(((Fresh) one).value, ((Fresh) other).value);
  }

  @Override
  public byte[] encode(Object reply) {
    return reply instanceof Fresh fresh
        ? fresh.type.codec().encode(fresh.value)
        : ((Stored) reply).bytes;
  }

  @Override
  public byte @Nullable [] encodeWithin(Object reply, int maxBytes) {
    return reply instanceof Fresh fresh
        ? BoundedCodec.tryEncode(fresh.type.codec(), fresh.value, maxBytes)
        : encode(reply);
  }

  @Override
  public Object decode(ByteBuffer bytes) {
    return new Stored(bytes);
  }

  @Override
  public Map<Class<?>, Set<String>> namesByRequest() {
    return byRequest.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().codec().names()));
  }

  @Override
  public Set<String> names() {
    return byRequest.values().stream()
        .distinct()
        .flatMap(it -> it.codec().names().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
