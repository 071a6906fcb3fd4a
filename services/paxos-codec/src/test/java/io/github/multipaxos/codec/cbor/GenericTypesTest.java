package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.StoredName;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks generic types, and whole values that are no records. */
class GenericTypesTest {

  sealed interface Result<T> {}

  record Ok<V>(V value) implements Result<V> {}

  record Many<V>(List<? extends V> values, Optional<Result<V>> next) implements Result<V> {}

  record Failed<V>(String why) implements Result<V> {}

  record Pair<A, B>(A first, B second) {}

  @SuppressWarnings("UnusedTypeParameter") // it only marks the type
  record Id<T>(long number) {}

  record Marked(Id<String> one, Id<Long> other) {}

  record Growing<T>(T value, Optional<Growing<List<T>>> next) {}

  /** Its components provide the types. */
  record Types(
      Result<BigDecimal> result,
      Pair<Result<String>, Pair<Result<Long>, Optional<Long>>> pair,
      Result<Void> done,
      List<String> list,
      Optional<String> optional,
      Set<String> set,
      Growing<String> growing) {}

  @StoredName("Value")
  record Grown(long value, List<String> notes) {}

  static Type type(Class<?> holder, String component) {
    return Arrays.stream(holder.getRecordComponents())
        .filter(it -> it.getName().equals(component))
        .findFirst()
        .orElseThrow()
        .getGenericType();
  }

  private static Codec<Object> codec(String component) {
    return CborCodec.ofType(type(Types.class, component));
  }

  private static <T> T copy(Codec<T> codec, T value) {
    return codec.decode(ByteBuffer.wrap(codec.encode(value)));
  }

  private static <T> void assertCopies(Codec<T> codec, T value) {
    assertThat(copy(codec, value)).isEqualTo(value);
    assertThat(codec.checkAgainst(codec.names()).apply(ByteBuffer.wrap(codec.encode(value))))
        .isEmpty();
  }

  @Test
  void passesArgumentsOnToComponentsAndVariants() {
    assertCopies(codec("result"), new Ok<>(BigDecimal.TEN));
    assertCopies(
        codec("result"),
        new Many<>(List.of(BigDecimal.ONE), Optional.of(new Failed<BigDecimal>("no"))));
    assertCopies(
        codec("pair"), new Pair<>(new Ok<>("a"), new Pair<>(new Ok<>(2L), Optional.of(1L))));
    assertCopies(codec("done"), new Ok<Void>(null));
  }

  @Test
  void storesBareValues() {
    assertCopies(CborCodec.of(Boolean.class), true);
    assertCopies(CborCodec.of(long.class), 5L);
    assertCopies(CborCodec.of(String.class), "");
    assertCopies(CborCodec.of(BigDecimal.class), new BigDecimal("1.50"));
    assertCopies(CborCodec.of(Void.class), null);
    assertCopies(codec("list"), List.of());
    assertCopies(codec("list"), List.of("a"));
    assertCopies(codec("optional"), Optional.empty());
    assertCopies(codec("optional"), Optional.of("a"));
    assertThat(copy(codec("optional").withNulls(), null)).isNull();
  }

  @Test
  void letsABareValueBecomeARecordAndNoticesAnotherType() {
    Codec<Long> longs = CborCodec.of(Long.class);
    ByteBuffer bytes = ByteBuffer.wrap(longs.encode(7L));

    assertThat(longs.checkAgainst(CborCodec.of(String.class).names()).apply(bytes)).isPresent();
    assertThat(CborCodec.of(Grown.class).decode(bytes)).isEqualTo(new Grown(7, List.of()));
  }

  @Test
  void decodesASetInOneOrderWhateverOrderItWasGivenIn() {
    assertThat(copy(codec("set"), new LinkedHashSet<>(List.of("b", "c", "a"))))
        .hasToString("[a, b, c]");
  }

  @Test
  void givesATypeOneNameIfItsArgumentsAreNotStored() {
    assertThat(CborCodec.of(Marked.class).names())
        .filteredOn(it -> it.startsWith("record Id"))
        .containsExactly("record Id");
  }

  @Test
  void refusesArgumentsThatGrowWithoutEnd() {
    assertThatThrownBy(() -> codec("growing")).hasMessageContaining("grow without end");
  }
}
