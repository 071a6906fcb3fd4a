package io.github.multipaxos.codec;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.cbor.CborValues;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Set;

/**
 * Encodes commands that are records, without code for each command:
 *
 * <pre>{@code
 * sealed interface JobCommand {
 *   record Submit(String job, int priority) implements JobCommand {}
 *   record Cancel(String job) implements JobCommand {}
 * }
 *
 * Codec<JobCommand> codec = CborCodec.of(JobCommand.class);
 * }</pre>
 *
 * <p>It supports records, enums and sealed interfaces of these, also recursive and generic ones,
 * and the following types. Each may be a component, or the whole value:
 *
 * <ul>
 *   <li>the primitive types and their wrappers, {@code String}, {@code BigInteger}, {@code
 *       BigDecimal}, {@code UUID}, {@code URI}, {@code Locale}, {@code BitSet} and {@link
 *       io.github.multipaxos.model.Bytes}
 *   <li>{@code Instant}, {@code Duration}, {@code Period}, {@code LocalDate}, {@code LocalTime},
 *       {@code LocalDateTime}, {@code OffsetTime}, {@code OffsetDateTime}, {@code ZonedDateTime},
 *       {@code ZoneId}, {@code ZoneOffset}, {@code Year}, {@code YearMonth}, {@code MonthDay} and
 *       {@code java.util.Date}
 *   <li>arrays of supported classes; {@code Optional} and its primitive forms
 *   <li>{@code List}, {@code Set} and {@code Map}, which are decoded as unmodifiable
 *   <li>{@code SortedMap}, {@code NavigableMap}, {@code TreeMap} and the corresponding sets, in the
 *       natural order of their keys; one with a comparator is rejected when it is encoded
 *   <li>{@code ArrayList}, {@code LinkedList}, {@code Queue}, {@code Deque}, {@code ArrayDeque};
 *       {@code HashMap}, {@code LinkedHashMap}, {@code EnumMap} and the corresponding sets
 *   <li>{@link io.github.multipaxos.Timers} and {@link io.github.multipaxos.Tokens}, which like
 *       collections are empty if they are not stored
 * </ul>
 *
 * <p>{@link #of(Class)} rejects every other type, unless it has a {@link Converter}. {@link
 * CborSnapshots} stores a state in the same way.
 *
 * <p><b>Nulls.</b> Results, events and states may have nulls anywhere. A command may have one only
 * in a component, or as an element, whose declaration or type has an annotation named {@code
 * Nullable}, such as that of JSpecify, Jakarta or Spring. The annotation must be retained at run
 * time, and be on the class path then. Those of JetBrains, Android and Lombok are not retained: add
 * JSpecify's, or use {@code Optional}.
 *
 * <p><b>Kotlin.</b> A data class with {@code JvmRecord} is a record, and an {@code object} is one
 * without components. A type with a question mark is nullable. A default argument does not apply to
 * stored values: add {@link DefaultValue}.
 *
 * <p><b>Changing the classes.</b> Commands in the log must stay readable. The bytes contain the
 * simple names of records, components and enum constants, so these changes are safe:
 *
 * <ul>
 *   <li>to move classes to another package or another enclosing class, and to reorder anything but
 *       the parts of a key of a table or an index, and the constants that sort a set or a map
 *   <li>to add a command or an enum constant
 *   <li>to add a component with a {@link DefaultValue}, or one that is an optional, a collection or
 *       a map, which is empty in older commands, or another that is nullable, which is null in them
 *   <li>to remove a component and add its name to {@link RemovedComponents}, unless the record is
 *       part of a key or of a set's element in the state
 *   <li>to remove a command or a constant that no log contains any more, and add its name to {@link
 *       RemovedComponents} of its sealed interface or enum
 *   <li>to rename anything and keep its old name as {@link StoredName}
 *   <li>to replace the type {@code int} by {@code long}, {@code float} by {@code double}, or a type
 *       {@code T} by {@code Optional<T>}, unless it is a collection or has a default value
 * </ul>
 *
 * <p>While the members run different releases, a node rejects each command that one of them cannot
 * read, with the code {@link io.github.multipaxos.ErrorCodes#UNREADABLE_COMMAND}. Default and empty
 * values are not stored, so a command that does not use a new component passes. A node whose
 * release has any other change stops at its start, and names the repair.
 *
 * <p>A whole value that is no record is stored as a record {@code Value} with the component {@code
 * value}. So a result {@code Long} can become {@code @StoredName("Value") record Total(long
 * value)}.
 *
 * <p>The default of a {@code float} that becomes a {@code double} must keep its exact value: {@code
 * "0.1"} becomes {@code "0.10000000149011612"}.
 *
 * <p>A record or enum that is no longer used must stay while there may be commands of that type in
 * the log. Bytes that do not fit the classes are never interpreted in part, because nodes would
 * then differ. They cause an exception that names the class, the component and what to do.
 *
 * <p><b>Order.</b> A plain {@code Set} or {@code Map} keeps the order that its class defines, such
 * as that of a {@code LinkedHashMap} or a {@code TreeMap}, in results, events and rows, and in the
 * commands and queries of a {@code Replica}. A hash collection gets the order of its encoded keys,
 * and so does every plain set and map that you pass to {@link #encode} of {@link #of(Class)}.
 *
 * <p><b>Determinism.</b> There, equal values have equal bytes, also if they contain sets or maps.
 * Sets and maps that are decoded are iterated in the same order on every node. {@code Set.copyOf}
 * and {@code Map.copyOf} destroy that order: do not use them in the constructor of a record if
 * {@code apply} iterates over the copy. The declared type decides about the order: a {@code
 * LinkedHashMap} or {@code LinkedHashSet} keeps its present order and is decoded as ordered by
 * insertion, so its bytes depend on that order. A {@code URI} keeps its spelling.
 *
 * <p>A {@code ZonedDateTime} is decoded with its stored time, offset and zone, whatever the time
 * zone database of the node says. Calculations with it, such as {@code plusDays}, use that
 * database, so do them before proposing and not in {@code apply}.
 *
 * <p>Decoding takes memory in proportion to the number of bytes, and values can be nested up to
 * {@value #MAX_DEPTH} levels deep. {@link #encode} rejects everything that {@link #decode} could
 * not read, with the exception of values that the constructor of their own record rejects.
 *
 * <p>In an application with a {@code module-info.java}, the package of the records must be open to
 * {@code io.github.multipaxos.codec}, unless it is exported and the records are public.
 *
 * <p>The format is CBOR (RFC 8949), which tools for many languages can read. Instances are
 * thread-safe.
 *
 * <p><b>Text.</b> Strings must be valid Unicode, and {@code substring} can cut an emoji in the
 * middle. The library refuses a command or a row with such a string. For a result, a remote client
 * gets the error {@code CODEC_FAILED}.
 *
 * <p><b>Secrets.</b> A replica logs the {@code toString()} of a command that causes a fatal error,
 * so override it to leave a secret out. A command, a row or a snapshot is refused if an accessor
 * masks its field, which would be lost. A defensive copy is no mask. In a named module, only the
 * records of a package that is open to the codec are checked.
 *
 * @param <T> the command type
 */
public interface CborCodec<T> extends Codec<T> {

  /** The maximum depth of records, collections and maps within each other. */
  int MAX_DEPTH = 100;

  /**
   * Creates a codec for a supported class. Examines all classes that belong to it, so create it
   * once and keep it.
   *
   * @throws IllegalArgumentException if one of the classes is not supported
   */
  static <T> Codec<T> of(Class<T> type) {
    return CborValues.of(type);
  }

  /**
   * Creates a codec as {@link #of(Class)} does, with converters for further types.
   *
   * @throws IllegalArgumentException if one of the classes is not supported
   */
  static <T> Codec<T> of(Class<T> type, Converter<?>... converters) {
    return CborValues.of(type, converters);
  }

  /**
   * Creates a codec for a type with arguments, such as {@code Result<String>} or {@code List<Job>}.
   * Reflection returns such types, for instance {@code Field.getGenericType()}. The caller must see
   * to it that {@code T} is that type.
   *
   * @throws IllegalArgumentException if one of the classes is not supported
   */
  static <T> Codec<T> ofType(Type type, Converter<?>... converters) {
    return CborValues.ofType(type, converters);
  }

  /**
   * Encodes a command.
   *
   * @throws IllegalArgumentException if the command contains an undeclared null, half of a
   *     surrogate pair, a sorted collection with a comparator, an accessor that masks its field, or
   *     too many levels
   */
  @Override
  byte[] encode(T command);

  /**
   * Decodes a command.
   *
   * @throws IllegalArgumentException if the bytes are damaged or do not fit the classes
   */
  @Override
  T decode(ByteBuffer bytes);

  /**
   * Returns a codec with the same names that carries every null, also in place of the value. It
   * skips the components that its records lack, so a client reads the results of a later release.
   */
  @Override
  Codec<T> withNulls();

  /** Returns the stored names and the types of all records, components and constants. */
  @Override
  Set<String> names();
}
