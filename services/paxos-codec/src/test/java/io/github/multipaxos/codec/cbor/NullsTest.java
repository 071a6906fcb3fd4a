package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"NullOptional", "ArrayRecordComponent"}) // programs have both
class NullsTest {

  record Loose(
      String text,
      Optional<String> note,
      List<String> tags,
      Set<String> marks,
      Map<String, Integer> counts,
      @DefaultValue("5") Integer priority) {}

  record Declared(
      @Nullable String text,
      @Nullable List<@Nullable String> tags,
      Map<String, @Nullable Integer> counts,
      @DefaultValue("5") @Nullable Integer priority) {}

  @StoredName("Declared")
  record Undeclared(
      String text,
      List<String> tags,
      Map<String, Integer> counts,
      @DefaultValue("5") Integer priority) {}

  @StoredName("Declared")
  record Earlier(List<String> tags) {}

  record Words(@Nullable String[] words) {}

  interface OtherLibrary {
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.FIELD)
    @interface Nullable {}
  }

  record OnField(@OtherLibrary.Nullable String text) {}

  private static final List<Loose> LOOSE =
      List.of(
          new Loose(null, null, null, null, null, null),
          new Loose(
              "a",
              Optional.empty(),
              Arrays.asList("b", null),
              Collections.singleton(null),
              Collections.singletonMap(null, null),
              5));

  private static <T> T copy(Codec<T> codec, T value) {
    return codec.decode(ByteBuffer.wrap(codec.encode(value)));
  }

  @Test
  void carriesEveryNullOfAResultUnderTheSameNames() {
    Codec<Loose> plain = CborCodec.of(Loose.class);
    Codec<Loose> codec = plain.withNulls();

    LOOSE.forEach(it -> assertThat(copy(codec, it)).isEqualTo(it));
    assertThat(copy(codec, null)).isNull();
    assertThat(codec.names()).isEqualTo(plain.names());
  }

  @Test
  void carriesEveryNullOfAState() throws IOException {
    CborSnapshots<Loose> snapshots = CborSnapshots.of(Loose.class);
    for (Loose state : LOOSE) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      snapshots.capture(state).writeTo(out);

      assertThat(snapshots.restore(new ByteArrayInputStream(out.toByteArray()))).isEqualTo(state);
    }
  }

  @Test
  void refusesAnUndeclaredNullInACommand() {
    Codec<Loose> codec = CborCodec.of(Loose.class);
    for (Loose command : LOOSE) {
      assertThatThrownBy(() -> codec.encode(command))
          .hasMessageContainingAll("Loose.", "@Nullable", "run time");
      assertThatThrownBy(() -> codec.decode(ByteBuffer.wrap(codec.withNulls().encode(command))))
          .hasMessageContainingAll("Loose.", "found null");
    }
  }

  @Test
  void carriesADeclaredNullInACommand() {
    for (Declared command :
        List.of(
            new Declared(null, null, Map.of(), null),
            new Declared(null, List.of(), Map.of(), 5),
            new Declared("a", Arrays.asList("b", null), Collections.singletonMap("c", null), 1))) {
      assertThat(copy(CborCodec.of(Declared.class), command)).isEqualTo(command);
    }
    assertThat(copy(CborCodec.of(OnField.class), new OnField(null)).text()).isNull();
    assertThat(copy(CborCodec.of(Words.class), new Words(new String[1])).words())
        .containsOnlyNulls();
  }

  @Test
  void tellsWhichMemberCannotReadANull() {
    assertThat(check(new Declared("a", List.of(), Map.of(), 5), Undeclared.class)).isEmpty();
    assertThat(check(new Declared(null, List.of(), Map.of(), 5), Undeclared.class))
        .contains("Undeclared without a value for the component text");
    assertThat(check(new Declared("a", null, Map.of(), 5), Undeclared.class))
        .contains("null in Undeclared.tags");
    Declared within =
        new Declared("a", Arrays.asList("b", null), Collections.singletonMap("c", null), null);
    assertThat(check(within, Undeclared.class)).contains("null in Undeclared.tags");
    assertThat(check(within, Declared.class)).isEmpty();
  }

  @Test
  void countsANewNullableComponentAsOptional() {
    Declared command = new Declared(null, List.of("a"), Map.of(), 5);
    byte[] old = CborCodec.of(Earlier.class).encode(new Earlier(List.of("a")));

    assertThat(CborCodec.of(Declared.class).decode(ByteBuffer.wrap(old))).isEqualTo(command);
    assertThat(check(command, Earlier.class)).isEmpty();
  }

  private static Optional<String> check(Declared command, Class<?> reader) {
    Codec<Declared> codec = CborCodec.of(Declared.class);
    return codec
        .checkAgainst(CborCodec.of(reader).names())
        .apply(ByteBuffer.wrap(codec.encode(command)));
  }
}
