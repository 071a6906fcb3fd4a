package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.cbor.Samples.Color;
import io.github.multipaxos.codec.cbor.Samples.Command;
import io.github.multipaxos.codec.cbor.Samples.Point;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

class CborCodecTest {

  private static final List<Command> COMMANDS = Samples.COMMANDS;

  private final Codec<Command> codec = CborCodec.of(Command.class);

  record Tags(Set<String> names, Map<String, Integer> counts) {}

  record Array(byte[] content) {}

  record Measurement(double value) {}

  record Nest(List<Nest> list, Set<Nest> set, Map<Nest, Nest> keys, Map<String, Nest> values) {}

  record Note(String text) {}

  record Notes(List<String> texts) {}

  record ByArray(Set<Array> arrays) {}

  private static <T> T copy(Codec<T> codec, T value) {
    return codec.decode(ByteBuffer.wrap(codec.encode(value)).asReadOnlyBuffer());
  }

  @ParameterizedTest
  @FieldSource("COMMANDS")
  void decodesWhatItEncodes(Command command) {
    assertThat(copy(codec, command)).isEqualTo(command);
  }

  @Test
  void readsTheRemainingBytesInAnyByteOrder() {
    byte[] encoded = codec.encode(COMMANDS.get(0));
    ByteBuffer buffer = ByteBuffer.allocate(encoded.length + 5).order(ByteOrder.LITTLE_ENDIAN);
    buffer.put(3, encoded).position(3).limit(3 + encoded.length);

    assertThat(codec.decode(buffer)).isEqualTo(COMMANDS.get(0));
    assertThat(buffer.hasRemaining()).isFalse();
  }

  @Test
  void copiesByteArrays() {
    Codec<Array> arrays = CborCodec.of(Array.class);

    assertThat(copy(arrays, new Array(new byte[] {1, -1})).content()).containsExactly(1, -1);
  }

  /** Logs contain these bytes. If this test fails, old logs can no longer be read. */
  @Test
  void keepsItsFormat() {
    Command command =
        new Samples.Collections(
            List.of("a"),
            Set.of(Color.RED),
            Map.of(),
            Optional.of(new Point(1, 500)),
            Optional.empty());

    assertThat(HexFormat.of().formatHex(codec.encode(command)))
        .isEqualTo(
            "82" // array of two
                + "6b436f6c6c656374696f6e73" // "Collections"
                + "a3" // map of three; empty components are not stored
                + "637365748163524544" // "set": ["RED"]
                + "646c697374816161" // "list": ["a"]
                + "6770726573656e74a261780161791901f4"); // "present": {"x": 1, "y": 500}
  }

  @Test
  void givesEqualValuesEqualBytes() {
    Codec<Tags> tags = CborCodec.of(Tags.class);
    List<String> names = new ArrayList<>();
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (int i = 0; i < 50; i++) {
      names.add("name" + i * i);
      counts.put("count" + i * i, i);
    }
    List<String> reversed = new ArrayList<>(names);
    Collections.reverse(reversed);

    byte[] encoded = tags.encode(new Tags(new LinkedHashSet<>(names), counts));

    assertThat(tags.encode(new Tags(new LinkedHashSet<>(reversed), Map.copyOf(counts))))
        .isEqualTo(encoded);
    Tags decoded = tags.decode(ByteBuffer.wrap(encoded));
    assertThat(decoded.names()).startsWith("name0", "name1", "name4", "name9", "name16");
    assertThat(decoded.counts().keySet()).startsWith("count0", "count1", "count4", "count9");
  }

  @Test
  void givesAllNansTheSameBytes() {
    Codec<Measurement> measurements = CborCodec.of(Measurement.class);
    double otherNan = Double.longBitsToDouble(0xFFF8_0000_0000_0001L);

    assertThat(measurements.encode(new Measurement(otherNan)))
        .isEqualTo(measurements.encode(new Measurement(Double.NaN)));
  }

  @Test
  void returnsImmutableCollections() {
    Tags tags = copy(CborCodec.of(Tags.class), new Tags(Set.of("a"), Map.of("a", 1)));

    assertThatThrownBy(() -> tags.names().add("b"))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> tags.counts().put("b", 1))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void refusesToEncodeWhatItCouldNotDecode() {
    assertThatThrownBy(() -> CborCodec.of(Note.class).encode(new Note(null)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "cannot encode Note: Note.text is null; declare it as Optional if it may have no"
                + " value, or as "
                + ValuePath.NULLABLE);
    assertThatThrownBy(() -> CborCodec.of(Note.class).encode(new Note("\uD83D")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("field Note.text: the text contains half of a surrogate pair");
    assertThatThrownBy(() -> CborCodec.of(Notes.class).encode(new Notes(Arrays.asList("a", null))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("field Notes.texts: the collection contains null");
    ByArray twice = new ByArray(Set.of(new Array(new byte[1]), new Array(new byte[1])));
    assertThatThrownBy(() -> CborCodec.of(ByArray.class).encode(twice))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("two elements with the same content");
  }

  static List<UnaryOperator<Nest>> nestings() {
    Nest empty = new Nest(List.of(), Set.of(), Map.of(), Map.of());
    return List.of(
        nest -> new Nest(List.of(nest), Set.of(), Map.of(), Map.of()),
        nest -> new Nest(List.of(), Set.of(nest), Map.of(), Map.of()),
        nest -> new Nest(List.of(), Set.of(), Map.of(nest, empty), Map.of()),
        nest -> new Nest(List.of(), Set.of(), Map.of(), Map.of("a", nest)));
  }

  @ParameterizedTest
  @MethodSource("nestings")
  void encodesNothingThatIsTooDeepToDecode(UnaryOperator<Nest> nesting) {
    Codec<Nest> nests = CborCodec.of(Nest.class);
    Nest nest = new Nest(List.of(), Set.of(), Map.of(), Map.of());
    for (int i = 1; i < CborCodec.MAX_DEPTH / 2; i++) {
      nest = nesting.apply(nest);
    }
    Nest deepest = nest;
    Nest tooDeep = nesting.apply(nest);

    assertThat(copy(nests, deepest)).isEqualTo(deepest);
    assertThatThrownBy(() -> nests.encode(tooDeep))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("nested more than 100 levels deep");
  }
}
