package io.github.multipaxos.codec;

import io.github.multipaxos.codec.cbor.Conversion;
import java.util.function.Function;

/**
 * Stores a type that {@link CborCodec} does not support as one that it supports:
 *
 * <pre>{@code
 * CborCodec.of(
 *     Payment.class,
 *     Converter.of(Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance));
 * }</pre>
 *
 * <p>A converter applies wherever exactly its type is declared, also within collections, and takes
 * precedence over the codec's own way to store that type. To store several values, convert to a
 * record.
 *
 * <p>Both functions must be thread-safe and give the same result on every node. The second must
 * accept everything that the first has ever returned.
 *
 * @param <T> the type of the application
 */
public interface Converter<T> {

  /**
   * Creates a converter.
   *
   * @param type the class to convert, which must not be primitive
   * @param storedType a class that the codec supports, or that has a converter itself
   * @param toStored converts a value before it is written
   * @param fromStored converts it back after it was read
   */
  static <T, S> Converter<T> of(
      Class<T> type,
      Class<S> storedType,
      Function<? super T, ? extends S> toStored,
      Function<? super S, ? extends T> fromStored) {
    return Conversion.of(type, storedType, toStored, fromStored);
  }
}
