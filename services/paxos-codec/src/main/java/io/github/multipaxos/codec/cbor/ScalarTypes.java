package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.model.Bytes;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Date;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All scalar types. A type is here only if a value always has the same bytes, and if reading them
 * depends on nothing else: not on the time zone database, for instance, which a JDK update changes.
 */
final class ScalarTypes {

  private static final Map<Class<?>, ScalarType<?>> ALL = new HashMap<>();

  private static final Map<String, ScalarType<?>> BY_LABEL = new HashMap<>();

  private static final int UUID_BYTES = 16;

  static {
    addInteger(Byte.class, Byte.MIN_VALUE, Byte.MAX_VALUE, value -> (byte) value, Byte::valueOf);
    addInteger(
        Short.class, Short.MIN_VALUE, Short.MAX_VALUE, value -> (short) value, Short::valueOf);
    addInteger(
        Integer.class,
        Integer.MIN_VALUE,
        Integer.MAX_VALUE,
        value -> (int) value,
        Integer::valueOf);
    addInteger(Long.class, Long.MIN_VALUE, Long.MAX_VALUE, value -> value, Long::valueOf);
    add(
        Character.class,
        (out, value) -> out.writeInteger(value),
        in -> (char) readInteger(in, Character.MIN_VALUE, Character.MAX_VALUE),
        ScalarTypes::parseCharacter);
    add(
        Boolean.class,
        CborWriter::writeBoolean,
        CborReader::readBoolean,
        ScalarTypes::parseBoolean);
    add(Double.class, CborWriter::writeDouble, CborReader::readDouble, Double::valueOf);
    add(
        Float.class,
        (out, value) -> out.writeDouble(value),
        ScalarTypes::readFloat,
        Float::valueOf);
    add(String.class, CborWriter::writeText, CborReader::readText, text -> text);
    addMutable(byte[].class, CborWriter::writeBytes, CborReader::readBytes, byte[]::clone);
    addMutable(
        BitSet.class,
        (out, value) -> out.writeBytes(value.toByteArray()),
        in -> BitSet.valueOf(in.readBytes()),
        value -> (BitSet) value.clone());
    addMutable(
        Date.class, ScalarTypes::writeDate, ScalarTypes::readDate, value -> (Date) value.clone());
    add(
        Bytes.class,
        (out, value) -> out.writeBytes(value.toArray()),
        in -> Bytes.wrap(in.readBytes()),
        null);
    add(
        BigInteger.class,
        (out, value) -> out.writeBytes(value.toByteArray()),
        in -> new BigInteger(in.readBytes()),
        BigInteger::new);
    add(BigDecimal.class, ScalarTypes::writeDecimal, ScalarTypes::readDecimal, BigDecimal::new);
    add(UUID.class, ScalarTypes::writeUuid, ScalarTypes::readUuid, UUID::fromString);
    add(
        Instant.class,
        (out, value) -> writePair(out, value.getEpochSecond(), value.getNano()),
        in -> readPair(in, Instant::ofEpochSecond),
        Instant::parse);
    add(
        Duration.class,
        (out, value) -> writePair(out, value.getSeconds(), value.getNano()),
        in -> readPair(in, Duration::ofSeconds),
        Duration::parse);
    addText(LocalDate.class, LocalDate::parse);
    addText(LocalTime.class, LocalTime::parse);
    addText(LocalDateTime.class, LocalDateTime::parse);
    addText(OffsetDateTime.class, OffsetDateTime::parse);
    addText(OffsetTime.class, OffsetTime::parse);
    addText(ZonedDateTime.class, Zones::parseTime);
    addText(ZoneId.class, Zones::parseZone);
    addText(ZoneOffset.class, ZoneOffset::of);
    addText(Period.class, Period::parse);
    addText(MonthDay.class, MonthDay::parse);
    // These two cannot parse their own text if the year has five digits.
    add(
        Year.class,
        (out, value) -> out.writeInteger(value.getValue()),
        in -> Year.of(Math.toIntExact(in.readInteger())),
        text -> Year.of(Integer.parseInt(text)));
    add(
        YearMonth.class,
        (out, value) -> writePair(out, value.getYear(), value.getMonthValue()),
        in ->
            readPair(
                in, (year, month) -> YearMonth.of(Math.toIntExact(year), Math.toIntExact(month))),
        YearMonth::parse);
    add(
        URI.class,
        (out, value) -> out.writeText(value.toString()),
        ScalarTypes::readUri,
        URI::create);
    add(Locale.class, ScalarTypes::writeLocale, in -> Locale.forLanguageTag(in.readText()), null);
    add(
        Void.class,
        (out, value) -> out.writeNull(),
        in -> {
          throw in.path().error("a Void has no value; restore the type that it had before");
        },
        null);
    ALL.values().forEach(type -> BY_LABEL.put(type.label(), type));
  }

  private ScalarTypes() {}

  /** Returns the scalar type for a class, primitive or not, or null if there is none. */
  static @Nullable ScalarType<?> of(Class<?> type) {
    return ALL.get(MethodType.methodType(type).wrap().returnType());
  }

  /** Returns the scalar type that has a label of {@link TypeNames}, or null if there is none. */
  static @Nullable ScalarType<?> labelled(String label) {
    return BY_LABEL.get(label);
  }

  private static <T> void add(
      Class<T> type,
      BiConsumer<CborWriter, T> writer,
      Function<CborReader, T> reader,
      @Nullable Function<String, T> parser) {
    ALL.put(type, new ScalarType<>(type, writer, reader, parser, null));
  }

  private static <T> void addMutable(
      Class<T> type,
      BiConsumer<CborWriter, T> writer,
      Function<CborReader, T> reader,
      UnaryOperator<T> copy) {
    ALL.put(type, new ScalarType<>(type, writer, reader, null, copy));
  }

  private static <T extends Number> void addInteger(
      Class<T> type, long min, long max, LongFunction<T> fromLong, Function<String, T> parser) {
    add(
        type,
        (out, value) -> out.writeInteger(value.longValue()),
        in -> fromLong.apply(readInteger(in, min, max)),
        parser);
  }

  private static <T> void addText(Class<T> type, Function<String, T> parser) {
    add(
        type,
        (out, value) -> out.writeText(value.toString()),
        in -> parser.apply(in.readText()),
        parser);
  }

  private static long readInteger(CborReader in, long min, long max) {
    long value = in.readInteger();
    if (value < min || value > max) {
      throw in.path()
          .error(
              "the number is not between "
                  + min
                  + " and "
                  + max
                  + "; if the component had a larger type before, restore that type");
    }
    return value;
  }

  private static float readFloat(CborReader in) {
    double value = in.readDouble();
    if (Double.compare((float) value, value) != 0) {
      throw in.path()
          .error(
              "the number does not fit into a float; if the component was a double before, restore"
                  + " that type");
    }
    return (float) value;
  }

  private static void writeDecimal(CborWriter out, BigDecimal value) {
    out.startArray(2);
    out.writeInteger(value.scale());
    out.writeBytes(value.unscaledValue().toByteArray());
    out.end();
  }

  private static BigDecimal readDecimal(CborReader in) {
    startPair(in);
    int scale = (int) readInteger(in, Integer.MIN_VALUE, Integer.MAX_VALUE);
    BigInteger unscaled = new BigInteger(in.readBytes());
    in.end();
    return new BigDecimal(unscaled, scale);
  }

  private static void writeUuid(CborWriter out, UUID value) {
    out.writeBytes(
        ByteBuffer.allocate(UUID_BYTES)
            .putLong(value.getMostSignificantBits())
            .putLong(value.getLeastSignificantBits())
            .array());
  }

  private static UUID readUuid(CborReader in) {
    ByteBuffer bytes = ByteBuffer.wrap(in.readBytes());
    if (bytes.remaining() != UUID_BYTES) {
      throw in.path().error("a UUID has 16 bytes, found " + bytes.remaining());
    }
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  private static URI readUri(CborReader in) {
    try {
      return new URI(in.readText());
    } catch (URISyntaxException e) {
      throw in.path().error("not a valid URI: " + e.getReason());
    }
  }

  private static void writeLocale(CborWriter out, Locale value) {
    String tag = value.toLanguageTag();
    if (!Locale.forLanguageTag(tag).equals(value)) {
      throw out.path()
          .error("the locale " + value + " has no language tag; use Locale.forLanguageTag");
    }
    out.writeText(tag);
  }

  private static void writeDate(CborWriter out, Date value) {
    if (value.getClass() != Date.class) {
      throw out.path()
          .error("a " + value.getClass().getName() + " would be read as a Date; use Instant");
    }
    out.writeInteger(value.getTime());
  }

  private static Date readDate(CborReader in) {
    return new Date(in.readInteger());
  }

  /** Creates a time from two numbers, such as seconds and nanoseconds. */
  private interface FromSeconds<T> {
    T apply(long seconds, long nanos);
  }

  private static void writePair(CborWriter out, long seconds, int nanos) {
    out.startArray(2);
    out.writeInteger(seconds);
    out.writeInteger(nanos);
    out.end();
  }

  private static <T> T readPair(CborReader in, FromSeconds<T> constructor) {
    startPair(in);
    T value = constructor.apply(in.readInteger(), in.readInteger());
    in.end();
    return value;
  }

  private static void startPair(CborReader in) {
    int count = in.startArray();
    if (count != 2) {
      throw in.path().error("expected an array of two numbers, found one of " + count);
    }
  }

  private static boolean parseBoolean(String text) {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException(text);
    };
  }

  private static char parseCharacter(String text) {
    if (text.length() != 1) {
      throw new IllegalArgumentException(text);
    }
    return text.charAt(0);
  }
}
