package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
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

/** What the library's codecs make of the commands of an application. */
final class CodecFormats {

  private sealed interface Stored {}

  private enum Colour implements Stored {
    RED,
    @StoredName("GREY")
    GRAY
  }

  private record Primitives(
      byte tiny,
      short small,
      int medium,
      long large,
      char letter,
      boolean flag,
      float single,
      double wide)
      implements Stored {}

  private record Scalars(String text, Bytes bytes, UUID id, BigInteger whole, BigDecimal decimal)
      implements Stored {}

  private record Times(
      Instant instant, Duration duration, LocalDate date, LocalTime time, LocalDateTime both)
      implements Stored {}

  private record Containers(
      List<Long> list, Set<String> set, Map<String, Colour> map, Optional<Stored> inner)
      implements Stored {}

  @StoredName("Before")
  private record Renamed(@StoredName("old") @DefaultValue("5") int count) implements Stored {}

  @SuppressWarnings("ArrayRecordComponent") // applications may have such records
  private record Raw(byte[] array) {}

  private CodecFormats() {}

  static List<Format> all() {
    byte[] bytes = Values.pattern(30);
    return List.of(
        cbor(bytes),
        states(),
        new Format("codec")
            .mayGrow()
            .values(Codec.longs(), Values.INCARNATION)
            .values(Codec.strings(), "grüße 🙂")
            .example(
                "bytes",
                () -> Codec.bytes().encode(bytes),
                it -> assertThat(Codec.bytes().decode(ByteBuffer.wrap(it))).isEqualTo(bytes)));
  }

  /** What level 9 has added to the states and the names. */
  private static Format states() {
    CborSnapshots<String> texts = CborSnapshots.of(String.class);
    String half = "grüße 🙂".substring(0, 7);
    Set<String> names = CborCodec.of(Stored.class).names();
    return new Format("cbor-state", 9)
        .example(
            "half-pair",
            () -> {
              ByteArrayOutputStream out = new ByteArrayOutputStream();
              texts.capture(half).writeTo(out);
              return out.toByteArray();
            },
            it -> assertThat(texts.restore(new ByteArrayInputStream(it))).isEqualTo(half))
        .computed(
            "meanings",
            () ->
                Codec.strings()
                    .encode(
                        names.stream()
                            .filter(it -> it.matches("meanings?( .*)?"))
                            .toList()
                            .toString()));
  }

  private static Format cbor(byte[] bytes) {
    Codec<Stored> codec = CborCodec.of(Stored.class);
    Codec<Raw> raw = CborCodec.of(Raw.class);
    LocalDateTime time = LocalDateTime.of(2024, 2, 29, 13, 14, 15, 16_000_000);
    return new Format("cbor")
        .mayGrow()
        .values(
            codec,
            Colour.GRAY,
            new Primitives((byte) -3, (short) 300, 70_000, Long.MIN_VALUE, 'ß', true, 1.5f, -0.1),
            new Scalars(
                "grüße 🙂",
                Bytes.wrap(bytes),
                new UUID(Values.INCARNATION, 42),
                new BigInteger("-123456789012345678901234567890"),
                new BigDecimal("-12.340")),
            new Times(
                Instant.ofEpochMilli(Values.TIME_MILLIS),
                Duration.ofMillis(-1_500),
                time.toLocalDate(),
                time.toLocalTime(),
                time),
            new Containers(
                List.of(23L, 24L, -24L, -25L, 255L, 256L, 65_535L, 65_536L, 1L << 32),
                Set.of("b", "aa", "a"),
                Map.of("z", Colour.RED, "yy", Colour.GRAY),
                Optional.of(new Renamed(7))),
            new Renamed(6))
        .value("bare", CborCodec.of(BigDecimal.class), new BigDecimal("1.50"))
        .value("default", codec, new Renamed(5))
        .value("empty", codec, new Containers(List.of(), Set.of(), Map.of(), Optional.empty()))
        .example(
            "Raw",
            () -> raw.encode(new Raw(bytes)),
            it -> assertThat(raw.decode(ByteBuffer.wrap(it)).array()).isEqualTo(bytes));
  }
}
