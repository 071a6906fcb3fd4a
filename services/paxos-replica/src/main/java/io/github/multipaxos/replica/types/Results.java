package io.github.multipaxos.replica.types;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.wrapper.AnswerSchema;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Encodes and compares the results of a state machine. Thread-safe. */
public interface Results {

  /** Returns the codec of what {@link #reply} returns. */
  Codec<Object> codec();

  /** Returns the reply that carries the result of a request. */
  default Object reply(Object request, Object result) {
    return result;
  }

  /** Returns the names of each request's result; empty if the requests share one type. */
  default Map<Class<?>, Set<String>> namesByRequest() {
    return Map.of();
  }

  /** Returns the names of the results, as {@link AnswerSchema} has them. */
  default Map<String, Set<String>> namesByStoredName() {
    Map<String, Set<String>> names = new TreeMap<>();
    namesByRequest().forEach((request, its) -> names.put(MachineTypes.storedNameOf(request), its));
    return names.isEmpty() ? Map.of(AnswerSchema.ALL_REQUESTS, codec().names()) : names;
  }

  /** Describes the first difference of two replies to the same request. */
  Optional<String> difference(Object one, Object other);

  /** Returns the results of one type. */
  static Results of(Type type, Converter<?>[] converters) {
    record OfType(Codec<Object> codec, CborState<Object> values) implements Results {
      @Override
      public Optional<String> difference(Object one, Object other) {
        return values.difference(one, other);
      }
    }
    return new OfType(
        CborCodec.ofType(type, converters).withNulls(), CborState.of(type, converters));
  }
}
