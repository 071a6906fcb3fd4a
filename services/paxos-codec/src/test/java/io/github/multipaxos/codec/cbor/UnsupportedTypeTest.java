package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that classes which cannot be stored are rejected when the codec is created. */
class UnsupportedTypeTest {

  record Priced(Currency in) {}

  record Outer(List<Priced> prices) {}

  record Ints(Set<int[]> values) {}

  record Unordered(SortedSet<Samples.Point> points) {}

  record Anything(Object value) {}

  record Generic<T>(T value) {}

  record Wildcard(List<? extends Number> values) {}

  @SuppressWarnings("rawtypes") // the mistake that is tested
  record Raw(List values) {}

  record OptionalInList(List<Optional<String>> values) {}

  record Arrays(Set<byte[]> values) {}

  record SameName(int a, @StoredName("a") int b) {}

  @RemovedComponents("a")
  record ReusedName(int a) {}

  record EmptyName(@StoredName("") int a) {}

  record BadDefault(@DefaultValue("five") int a) {}

  record BadFlag(@DefaultValue("yes") boolean a) {}

  record BadConstant(@DefaultValue("BLUE") Samples.Color a) {}

  record NeedlessDefault(@DefaultValue("a") Optional<String> a) {}

  record DefaultRecord(@DefaultValue("a") Samples.Point a) {}

  record Some(Collection<String> values) {}

  record Counted(AtomicLong count) {}

  interface Open {}

  sealed interface WithClass {}

  static final class NoRecord implements WithClass {}

  sealed interface Twins {}

  record Twin() implements Twins {}

  static final class Elsewhere {
    record Twin() implements Twins {}
  }

  enum Constants {
    A,
    @StoredName("A")
    B
  }

  static List<Arguments> unsupported() {
    return List.of(
        Arguments.of(Priced.class, "Priced.in: the type java.util.Currency is not supported"),
        Arguments.of(Outer.class, "or pass a Converter for it"),
        Arguments.of(Ints.class, "Ints.values: arrays with the same content are not equal"),
        Arguments.of(Unordered.class, "Unordered.points: a comparator cannot be stored, so Point"),
        Arguments.of(Anything.class, "Anything.value: the type java.lang.Object is not supported"),
        Arguments.of(Generic.class, "Generic.value: the type T is not a definite class"),
        Arguments.of(Wildcard.class, "Wildcard.values: the type java.lang.Number is not"),
        Arguments.of(Raw.class, "Raw.values: the type java.util.List is not supported"),
        Arguments.of(
            OptionalInList.class, "OptionalInList.values: an Optional must be a component"),
        Arguments.of(Arrays.class, "Arrays.values: arrays with the same content are not equal"),
        Arguments.of(SameName.class, "SameName.b: the stored name 'a' is in use"),
        Arguments.of(
            ReusedName.class, "ReusedName.a: the stored name 'a' is in use, or was before"),
        Arguments.of(EmptyName.class, "a: its @StoredName is empty"),
        Arguments.of(
            BadDefault.class, "BadDefault.a: @DefaultValue(\"five\"): not a valid Integer"),
        Arguments.of(BadFlag.class, "BadFlag.a: @DefaultValue(\"yes\"): not a valid Boolean"),
        Arguments.of(BadConstant.class, "@DefaultValue(\"BLUE\"): Color has no constant 'BLUE'"),
        Arguments.of(NeedlessDefault.class, "NeedlessDefault.a: it is empty in older commands"),
        Arguments.of(DefaultRecord.class, "DefaultRecord.a: @DefaultValue(\"a\"): its type cannot"),
        Arguments.of(Open.class, "Open: it is not a record, an enum or a sealed interface"),
        Arguments.of(Object.class, "declare a sealed interface of the records"),
        Arguments.of(Open.class, "declare it as sealed"),
        Arguments.of(
            WithClass.class, "make it a record, or make it a final class and pass a Converter"),
        Arguments.of(NoRecord.class, "make it a record, or pass a Converter"),
        Arguments.of(Raw.class, "give it type arguments"),
        Arguments.of(Generic.class, "as in Result<String>"),
        Arguments.of(Some.class, "declare it as List, Set"),
        Arguments.of(Counted.class, "declare the plain value"),
        Arguments.of(Unordered.class, "or declare a LinkedHashMap"),
        Arguments.of(OptionalInList.class, "put the Optional into a record"),
        Arguments.of(WithClass.class, "NoRecord: it is not a record"),
        Arguments.of(Twins.class, "it has the same stored name as"),
        Arguments.of(Constants.class, "Constants.B: the stored name 'A' is in use"));
  }

  @ParameterizedTest
  @MethodSource("unsupported")
  void isRejectedWhenTheCodecIsCreated(Class<?> type, String message) {
    assertThatThrownBy(() -> CborCodec.of(type))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("CborCodec cannot store ")
        .hasMessageContaining(message);
  }
}
