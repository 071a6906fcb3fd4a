package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.model.Bytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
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
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The value classes that count in the hash of a result from level 15 on (rule L10). No function
 * calls a {@code hashCode()} that the JDK leaves unspecified. Zero and empty bytes have the hash 0,
 * so that a record may gain them as a component.
 */
final class ValueHashes {

  private record Rule<T>(Class<T> type, ToLongFunction<? super T> function) {
    long hash(Object value) {
      return function.applyAsLong(type.cast(value));
    }
  }

  private static final List<Rule<?>> RULES = rules();

  private ValueHashes() {}

  private static List<Rule<?>> rules() {
    List<Rule<?>> all = new ArrayList<>();
    all.add(
        new Rule<>(
            UUID.class, it -> of(it.getMostSignificantBits(), it.getLeastSignificantBits())));
    all.add(new Rule<>(BigInteger.class, ValueHashes::of));
    all.add(new Rule<>(BigDecimal.class, ValueHashes::of));
    all.add(new Rule<>(Instant.class, it -> of(it.getEpochSecond(), it.getNano())));
    all.add(new Rule<>(Duration.class, it -> of(it.getSeconds(), it.getNano())));
    all.add(new Rule<>(Date.class, Date::getTime));
    all.add(new Rule<>(ByteBuffer.class, ValueHashes::of));
    all.add(new Rule<>(Bytes.class, it -> of(it.buffer())));
    all.add(new Rule<>(BitSet.class, it -> of(ByteBuffer.wrap(it.toByteArray()))));
    all.add(new Rule<>(OptionalInt.class, it -> it.isPresent() ? of(1, it.getAsInt()) : 0));
    all.add(new Rule<>(OptionalLong.class, it -> it.isPresent() ? of(1, it.getAsLong()) : 0));
    all.add(
        new Rule<>(
            OptionalDouble.class,
            it -> it.isPresent() ? of(1, Double.hashCode(it.getAsDouble())) : 0));
    all.add(new Rule<>(Locale.class, it -> it.toLanguageTag().hashCode()));
    Stream.of(
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            ZoneId.class,
            Period.class,
            Year.class,
            YearMonth.class,
            MonthDay.class,
            URI.class,
            Currency.class,
            StringBuilder.class,
            AtomicBoolean.class,
            AtomicInteger.class,
            AtomicLong.class)
        .forEach(
            type -> all.add(new Rule<>(type, it -> it.toString().hashCode()))); // a specified text
    return List.copyOf(all);
  }

  /** Returns the hash function of a class; empty if it is none of these. */
  static Optional<ToLongFunction<Object>> functionOf(Class<?> type) {
    return RULES.stream()
        .filter(it -> it.type.isAssignableFrom(type))
        .findFirst()
        .map(it -> it::hash);
  }

  private static long of(long high, long low) {
    return high * 0x9E37_79B9_7F4A_7C15L + low;
  }

  private static long of(BigInteger number) {
    return number.bitLength() < Long.SIZE
        ? number.longValue()
        : of(ByteBuffer.wrap(number.toByteArray()));
  }

  /** A restored state may well have the same amount with another scale. */
  private static long of(BigDecimal number) {
    BigDecimal shortest = number.stripTrailingZeros();
    return of(shortest.scale(), of(shortest.unscaledValue()));
  }

  /** Hashes the remaining bytes, and leaves them to the caller. */
  static long of(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return crc.getValue();
  }
}
