package io.github.multipaxos.table.schema;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.table.format.PlainType;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.StoredRows;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks the codec about the type of a state. A public method in the codec's exported package would
 * become part of the API, so a class there registers this access when it is initialized.
 */
public abstract class CodecAccess {

  private static volatile @Nullable CodecAccess registered;

  protected CodecAccess() {}

  public static void register(CodecAccess access) {
    registered = access;
  }

  /** Returns the access, and initializes the class that registers it if need be. */
  public static CodecAccess get() {
    if (registered == null) {
      try {
        Class.forName("io.github.multipaxos.codec.StateExaminer");
      } catch (ClassNotFoundException e) {
        throw new IllegalStateException("the class is in this module", e);
      }
    }
    return Objects.requireNonNull(registered);
  }

  /**
   * Examines the type of a state.
   *
   * @param hidden the records with the components that the library adds
   * @param empty creates the empty rows of a component, and thereby chooses the store
   * @throws IllegalArgumentException if it breaks one of the rules TB1 to TB3
   */
  public abstract <S> Schema<S> schemaOf(
      Type type,
      List<Class<?>> hidden,
      Function<RowFormat, StoredRows> empty,
      Converter<?>... converters);

  /**
   * Returns the plain JSON of a type. Examines all classes that belong to it, so keep the result.
   *
   * @throws IllegalArgumentException if the codec does not support the type
   */
  public abstract PlainType plainTypeOf(Type type, Converter<?>... converters);

  /**
   * Returns a codec for commands and queries that keeps the order of their plain sets and maps.
   *
   * @throws IllegalArgumentException if the codec does not support the type
   */
  public abstract <C> Codec<C> requestsOf(Type type, Converter<?>... converters);

  /** Returns an encoded request without that order, so that equal ones have equal bytes. */
  public abstract byte[] withoutOrder(byte[] request);

  /** Returns the path of an array or the like that an earlier part of a state has too. */
  public abstract <S> Optional<String> sharedArrayIn(CborState<S> type, S state);
}
