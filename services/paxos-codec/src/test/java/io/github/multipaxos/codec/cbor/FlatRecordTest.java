package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.DefaultValue;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FlatRecordTest {

  record Flat(
      String text,
      long number,
      @DefaultValue("7") long seven,
      int small,
      @Nullable String z,
      DayOfWeek day,
      UUID id,
      Instant time) {}

  /** Its second name may be missing from {@link Inner}, and then follows that record directly. */
  record Outer(Inner a, String z) {}

  record Inner(long b, @Nullable String z) {}

  private final Random random = new Random(1);

  private long anyNumber() {
    return random.nextLong() >> random.nextInt(Long.SIZE);
  }

  private static <T> T copyOf(T value, Codec<T> codec) {
    return codec.decode(ByteBuffer.wrap(codec.encode(value)));
  }

  @Test
  void writesWhatACaptureDoesAndReadsAndCopiesIt() {
    RecordType type =
        recordTypeOf(new Flat("", 0, 0, 0, null, DayOfWeek.MONDAY, new UUID(0, 0), Instant.EPOCH));
    for (int i = 0; i < 2000; i++) {
      Flat value =
          new Flat(
              List.of("a", "ä", "?", "😀").get(i % 4).repeat(random.nextInt(90)),
              anyNumber(),
              random.nextBoolean() ? 7 : anyNumber(),
              (int) anyNumber(),
              random.nextBoolean() ? null : "z",
              DayOfWeek.of(1 + i % 7),
              new UUID(anyNumber(), i),
              Instant.ofEpochMilli(random.nextInt()));
      CborWriter direct = new CborWriter(new ValuePath("encode", Flat.class));
      CborWriter captured = new CborWriter(new ValuePath("encode", Flat.class));

      type.encode(value, direct);
      type.write(type.capture(value, captured.path()), captured);

      assertThat(direct.toByteArray()).isEqualTo(captured.toByteArray());
      assertThat(type.read(new CborReader(direct.toByteArray(), direct.path()))).isEqualTo(value);
      assertThat(type.flatCopyOf(value)).isEqualTo(value).isNotSameAs(value);
    }
  }

  private static RecordType recordTypeOf(Object value) {
    List<StoredType> parts = new ArrayList<>();
    TypeResolver.command(value.getClass(), new Converter<?>[0])
        .visitParts(value, (step, type, part) -> parts.add(type));
    return (RecordType) parts.getFirst();
  }

  @Test
  void takesNoComponentOfTheRecordAroundIt() {
    Outer value = new Outer(new Inner(1, null), "outer");

    assertThat(copyOf(value, CborCodec.of(Outer.class))).isEqualTo(value);
  }

  record Doubling(long number) {
    Doubling {
      number *= 2;
    }
  }

  @Test
  void copiesNoRecordThatItsConstructorAlters() {
    assertThat(recordTypeOf(new Doubling(1)).flatCopyOf(new Doubling(1))).isNull();
  }

  record Late(long a, String b) {}

  @Test
  void aFailureNamesItsComponent() {
    assertThatThrownBy(() -> CborCodec.of(Late.class).encode(new Late(1, "\uD83D")))
        .hasMessageContaining("field Late.b: the text contains half");
  }
}
