package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.DefaultValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CborViewTest {

  record Inner(Map<Integer, String> names, List<Boolean> flags) {}

  record Point(int x) {}

  record State(Inner inner, Point point, @DefaultValue("7") int limit, List<String> none) {}

  record Stamp(Instant at) {}

  private static final State STATE =
      new State(new Inner(Map.of(1, "a"), List.of(true)), new Point(3), 7, List.of());

  private static byte[] stored() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CborSnapshots.of(State.class).capture(STATE).writeTo(bytes);
    return bytes.toByteArray();
  }

  private static List<String> rows(byte[] stored) throws IOException {
    List<String> rows = new ArrayList<>();
    CborView.of(CborCodec.of(State.class).names())
        .readRows(new ByteArrayInputStream(stored), row -> rows.add(row.toString()));
    return rows;
  }

  @Test
  void splitsRecordsAroundCollectionsAndAddsDefaultValues() throws IOException {
    assertThat(rows(stored()))
        .containsExactly(
            "{table=inner.flags, index=0, value=true}",
            "{table=inner.names, key=1, value=a}",
            "{table=point, value={x=3}}",
            "{table=limit, value=7}");
  }

  @Test
  void refusesEveryTruncatedState() throws IOException {
    byte[] whole = stored();

    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThatIOException().isThrownBy(() -> rows(part)).withMessageContaining("end too early");
    }
  }

  @Test
  void showsTheBareEncodingWithoutNames() {
    Codec<Stamp> codec = CborCodec.of(Stamp.class);
    ByteBuffer bytes = ByteBuffer.wrap(codec.encode(new Stamp(Instant.ofEpochSecond(1, 2))));

    assertThat(CborView.of(codec.names()).read(bytes))
        .hasToString("{$type=Stamp, at=1970-01-01T00:00:01.000000002Z}");
    assertThat(CborView.of(Set.of("another codec")).hasTypes()).isFalse();
    assertThat(CborView.of(Set.of()).read(bytes)).hasToString("{$type=Stamp, at=[1, 2]}");
  }

  @Test
  void refusesValuesThatAreNestedTooDeeply() {
    ByteBuffer deep = ByteBuffer.wrap(HexFormat.of().parseHex("826141" + "81".repeat(100_000)));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> CborView.of(Set.of()).read(deep))
        .withMessageContaining("nested more than 100 levels");
  }

  record Cut(String text, char last, List<Map<String, String>> maps) {}

  @Test
  void marksEveryTextWithHalfASurrogatePair() throws IOException {
    String whole = Character.toString(0x1F600);
    Cut cut =
        new Cut("a" + whole.charAt(0), whole.charAt(1), List.of(Map.of(whole.substring(1), whole)));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CborSnapshots.of(Cut.class).capture(cut).writeTo(bytes);

    List<String> values = new ArrayList<>();
    CborView.of(CborCodec.of(Cut.class).names())
        .readRows(
            new ByteArrayInputStream(bytes.toByteArray()),
            row -> values.add("" + row.get("value")));

    assertThat(values)
        .containsExactlyInAnyOrder("a\ud83d", "\ude00", "{$utf16:de00=" + whole + "}");
  }
}
