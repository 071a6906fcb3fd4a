package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.model.Bytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Commands with components of every supported type. */
final class Samples {

  private Samples() {}

  sealed interface Command {}

  record Numbers(
      byte int8,
      short int16,
      int int32,
      long int64,
      char letter,
      float float32,
      double float64,
      boolean flag,
      BigInteger big,
      BigDecimal decimal)
      implements Command {}

  record Boxed(
      Byte int8,
      Short int16,
      Integer int32,
      Long int64,
      Character letter,
      Float float32,
      Double float64,
      Boolean flag)
      implements Command {}

  record Times(
      Instant instant, Duration duration, LocalDate date, LocalTime time, LocalDateTime dateTime)
      implements Command {}

  record Texts(String text, UUID id, Bytes bytes, Color color) implements Command {}

  record Collections(
      List<String> list,
      Set<Color> set,
      Map<UUID, List<Point>> map,
      Optional<Point> present,
      Optional<String> absent)
      implements Command {}

  record Batch(List<Command> commands) implements Command {}

  record Nothing() implements Command {}

  enum Control implements Command {
    PAUSE,
    RESUME {
      @Override
      public String toString() {
        return "a constant with a class of its own";
      }
    }
  }

  record Point(int x, int y) {}

  enum Color {
    RED,
    GREEN
  }

  private static final UUID ID = UUID.fromString("01234567-89ab-cdef-fedc-ba9876543210");

  static final List<Command> COMMANDS =
      List.of(
          new Numbers(
              Byte.MIN_VALUE,
              Short.MIN_VALUE,
              Integer.MIN_VALUE,
              Long.MIN_VALUE,
              Character.MIN_VALUE,
              Float.NaN,
              Double.NEGATIVE_INFINITY,
              true,
              BigInteger.TWO.pow(200).negate(),
              new BigDecimal("-1.50")),
          new Numbers(
              Byte.MAX_VALUE,
              Short.MAX_VALUE,
              Integer.MAX_VALUE,
              Long.MAX_VALUE,
              Character.MAX_VALUE,
              Float.MIN_VALUE,
              -0.0,
              false,
              BigInteger.ZERO,
              new BigDecimal("1E+30")),
          new Boxed((byte) 1, (short) 2, 3, 4L, 'e', 6.5f, 7.5, true),
          new Times(
              Instant.MIN,
              Duration.ofSeconds(Long.MIN_VALUE, 999_999_999),
              LocalDate.MIN,
              LocalTime.MAX,
              LocalDateTime.MAX),
          new Times(
              Instant.parse("2026-12-21T06:00:00.000000001Z"),
              Duration.ofMillis(1500),
              LocalDate.of(2026, 12, 21),
              LocalTime.of(6, 0),
              LocalDateTime.of(2026, 12, 21, 6, 0)),
          new Texts("", ID, Bytes.EMPTY, Color.RED),
          new Texts("Grüße, 世界 \uD83D\uDE00 \uFFFD?", ID, Bytes.utf8("bytes"), Color.GREEN),
          new Collections(List.of(), Set.of(), Map.of(), Optional.empty(), Optional.empty()),
          new Collections(
              List.of("a", "b", "a"),
              Set.of(Color.GREEN, Color.RED),
              Map.of(ID, List.of(new Point(1, -1)), new UUID(0, 0), List.of()),
              Optional.of(new Point(0, 0)),
              Optional.empty()),
          new Batch(List.of(new Nothing(), new Batch(List.of(Control.PAUSE)), Control.RESUME)),
          new Nothing(),
          Control.RESUME);
}
