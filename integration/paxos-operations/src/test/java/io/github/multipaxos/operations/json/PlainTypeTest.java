package io.github.multipaxos.operations.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.operations.json.EveryType.Circle;
import io.github.multipaxos.operations.json.EveryType.Colour;
import io.github.multipaxos.operations.json.EveryType.Lists;
import io.github.multipaxos.operations.json.EveryType.Maps;
import io.github.multipaxos.operations.json.EveryType.Numbers;
import io.github.multipaxos.operations.json.EveryType.Options;
import io.github.multipaxos.operations.json.EveryType.Own;
import io.github.multipaxos.operations.json.EveryType.Point;
import io.github.multipaxos.operations.json.EveryType.Shape;
import io.github.multipaxos.operations.json.EveryType.Texts;
import io.github.multipaxos.operations.json.EveryType.Times;
import io.github.multipaxos.table.format.PlainSchemas;
import io.github.multipaxos.table.format.PlainType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typed values become plain JSON and come back, and nothing is rounded or guessed on the way. */
class PlainTypeTest {

  private static PlainType plain(Type type) {
    return StateExaminer.plainTypeOf(type, EveryType.CURRENCY);
  }

  private static @Nullable Object read(PlainType type, String json) {
    return type.fromPlain(PlainJson.read(json.getBytes(UTF_8)));
  }

  private static String write(PlainType type, @Nullable Object value) {
    return PlainJson.write(type.toPlain(value));
  }

  /** Returns the type of the component of {@link EveryType} that has this name. */
  private static PlainType typeOf(String component) {
    return plain(
        List.of(
                Numbers.class,
                Texts.class,
                Times.class,
                Lists.class,
                Maps.class,
                Options.class,
                Own.class)
            .stream()
            .flatMap(it -> Arrays.stream(it.getRecordComponents()))
            .filter(it -> it.getName().equals(component))
            .findFirst()
            .orElseThrow()
            .getGenericType());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exact          | 2.50                         | "2.50"
          exact          | "150000.010"                 | "150000.010"
          exact          | 1e-8                         | "0.00000001"
          exact          | "0E-8"                       | "0.00000000"
          exact          | -0.00                        | "0.00"
          exact          | 1e3                          | "1E+3"
          exact          | "1e-01000"                   | "1E-1000"
          medium         | 2.0                          | 2
          medium         | "-2"                         | -2
          year           | "2030"                       | 2030
          large          | 9007199254740993             | 9007199254740993
          large          | "-9223372036854775808"       | -9223372036854775808
          huge           | 18446744073709551617         | "18446744073709551617"
          huge           | "1e3"                        | "1000"
          tokens         | "7"                          | 7
          twice          | "0.1"                        | 0.1
          twice          | "-0"                         | -0.0
          twice          | 0.10000000000000001          | 0.1
          twice          | 5e-324                       | 4.9E-324
          twice          | -0                           | -0.0
          twice          | "-Infinity"                  | "-Infinity"
          single         | 0.10000000149011612          | 0.1
          array          | "+/8"                        | "+/8="
          instant        | "2030-01-31T10:30:00+01:00"  | "2030-01-31T09:30:00Z"
          offsetDateTime | "2030-01-31T10:30+01:00"     | "2030-01-31T10:30:00+01:00"
          duration       | "P1DT0.5S"                   | "PT24H0.5S"
          enumSet        | ["GREEN","RED"]              | ["RED","GREEN"]
          byNumber       | {"-7":"a"}                   | {"-7":"a"}
          byConverted    | {"EUR":2.50}                 | {"EUR":"2.50"}
          byDecimal      | [{"value":true,"key":1.0}]   | [{"key":"1.0","value":true}]
          point          | null                         | null
          point          | {"y":2,"x":1}                | {"x":1,"y":2}
          nothing        | null                         | null
          shape          | {"value":"RED","@class":"Colour"} | {"@class":"Colour","value":"RED"}
          shape          | {"@class":"Empty"}            | {"@class":"Empty"}
          tree           | {"value":1,"others":[]}      | {"value":1,"left":null,"others":[]}
          """)
  void readsAndWrites(String component, String sent, String written) {
    PlainType type = typeOf(component);

    assertThat(write(type, read(type, sent))).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          flag        | "true"                  | $: found a string; send true or false
          medium      | 2.5                     | $: the number has a fraction; send an integer
          medium      | "2.5"                   | $: the number has a fraction; send an integer
          medium      | true                    | $: found a boolean; send an integer
          large       | "9223372036854775808"   | $: the number does not fit
          large       | "0x10"                  | $: the string is no number of JSON; send an integer without
          twice       | "9007199254740993"      | $: a double would round the number
          twice       | "1d"                    | $: the string is no number
          exact       | "1,50"                  | $: the string is no number of JSON; send a number without
          exact       | ""                      | $: the string is no number
          exact       | " 1"                    | $: the string is no number
          exact       | "1\\n"                  | $: the string is no number
          exact       | "+1"                    | $: the string is no number
          exact       | "01"                    | $: the string is no number
          exact       | ".5"                    | $: the string is no number
          exact       | "\\u0661"               | $: the string is no number
          exact       | "1e1001"                | $: the exponent is too large
          huge        | "1e99999999999999999999" | $: the exponent is too large
          medium      | 2147483648              | $: the number does not fit; send an integer from -2147483648 to
          medium      | null                    | $: found null; send a value
          tiny        | -129                    | $: the number does not fit
          large       | 18446744073709551617    | $: the number does not fit
          huge        | 1e-1000                 | $: the number has a fraction
          twice       | 9007199254740993        | $: a double would round the number
          twice       | 1e-400                  | $: a double would round the number
          twice       | 1e309                   | $: the number is too large for a double
          single      | 0.123456789             | $: a float would round the number
          exact       | "NaN"                   | $: the string is no number
          text        | 7                       | $: found a number; send a string
          text        | "\\ud83d"               | $: the string has half of a surrogate pair
          letter      | "ab"                    | $: the string is not valid here; send one character
          id          | "1-2-3-4-5"             | $: the string is not valid here; send a UUID
          language    | "en_GB"                 | $: the string is not valid here
          link        | "a b"                   | $: the string is not valid here
          array       | "AR=="                  | $: the string is not valid here; send standard Base64
          array       | "-_8="                  | $: the string is not valid here
          instant     | "2030-01-31T09:30:00"   | $: the string is not valid here; send an ISO time with an offset
          instant     | "2016-12-31T23:59:60Z"  | $: the string is not valid here
          instant     | "2030-01-31T09:30:00.1234567891Z" | $: the string is not valid here
          instant     | 1700000000              | $: found a number
          legacy      | "2030-01-31T09:30:00.0001Z" | $: the string is not valid here
          day         | "2030-02-30"            | $: the string is not valid here
          zoned       | "2030-01-31T09:30:00+05:00[Europe/Paris]" | $: the string is not valid here
          zone        | "Europe/Atlantis"       | $: the string is not valid here
          colour      | "CRIMSON"               | $: Colour has no such constant; send one of the strings RED, GREEN
          colour      | 0                       | $: found a number
          point       | {"x":1}                 | $.y: the field is missing; add it
          point       | {"horizontal":1,"y":2}  | $.horizontal: there is no such field; send only x, y
          tree        | {"value":1}             | $.others: the field is missing
          tree        | {"value":1,"others":[{"value":[]}]} | $.others[0].value: found an array
          primitives  | [1,null]                | $[1]: found null
          sortedSet   | [1.0,1.00]              | $[1]: the element equals an earlier one
          byNumber    | {"01":"a"}              | $['01']: the name is no integer
          byTime      | {"2030-01-31T09:30:00Z":[],"2030-01-31T10:30:00+01:00":[]} | $['2030-01-31T10:30:00+01:0...']: the key equals
          byRecord    | [{"key":{"x":1,"y":2}}] | $[0].value: the field is missing
          byRecord    | {}                      | $: found an object; send an array
          shape       | {"type":"Empty"}        | $.@class: the field is missing; send one of Circle, Colour, Empty, Group
          shape       | {"@class":"Round"}       | $.@class: there is no such type
          shape       | {"@class":"Colour"}      | $.value: the field is missing
          alone       | {"@class":"Circle"}      | $['@class']: there is no such field
          currency    | "euro"                  | $: the converter of Currency refuses the value
          """)
  void refuses(String component, String sent, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(typeOf(component), sent))
        .withMessageStartingWith(message);
  }

  @Test
  void aNumberInQuotesHasTheLimitOfOneWithout() {
    String longest = '"' + "7".repeat(PlainJson.MAX_NUMBER) + '"';

    assertThat(write(typeOf("huge"), read(typeOf("huge"), longest))).isEqualTo(longest);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(typeOf("huge"), longest.replaceFirst("7", "77")))
        .withMessageStartingWith("$: the number has more than 1000 characters");
  }

  record Amounts(
      @DefaultValue("7") long id,
      BigInteger huge,
      @DefaultValue("2.50") BigDecimal exact,
      @DefaultValue("NaN") double score) {}

  @Test
  void theSchemaOfANumberOfAnySizeIsAString() {
    PlainSchemas named = new PlainSchemas(List.of());
    var _ = plain(Amounts.class).schema(named);

    assertThat(PlainJson.write(named.byName()).replace('"', '\''))
        .contains(
            "'id':{'type':'integer','format':'int64','default':7}",
            "'huge':{'type':'string','description':'An integer of any size.'}",
            "'exact':{'type':'string','description':'A decimal number, such as 2.50.','default':'2.50'}")
        .doesNotContain("'default':'NaN'");
  }

  @Test
  void aFieldMayBeLeftOutOnlyIfItsRecordSaysWhatThatMeans() {
    PlainType type = plain(Options.class);

    assertThat(write(type, read(type, "{}")))
        .endsWith("\"colour\":null,\"nothing\":null,\"priority\":5,\"note\":\"none\"}")
        .startsWith("{\"point\":null,\"list\":null,\"anInt\":null,");
    assertThat(write(type, read(type, "{\"note\":null}"))).endsWith("\"note\":null}");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(type, "{\"priority\":null}"))
        .withMessageStartingWith("$.priority: found null");
  }

  record Positive(int amount) {
    Positive {
      if (amount == 0) {
        throw new AssertionError("x".repeat(1000));
      } else if (amount < 0) {
        throw new IllegalStateException("an amount is positive");
      }
    }
  }

  record Order(Map<String, Positive> byKey) {}

  @Test
  void aConstructorsFailureIsARefusalThatQuotesLittle() {
    String secret = "sk_" + "s".repeat(40);
    PlainType type = plain(Order.class);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(type, "{\"byKey\":{\"a\":{\"amount\":-1}}}"))
        .withMessageStartingWith(
            "$.byKey.a: the constructor of Positive refuses the value: an amount is positive;");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(type, "{\"byKey\":{\"" + secret + "\":{\"amount\":0}}}"))
        .withMessageStartingWith("$.byKey['sk_")
        .withMessageNotContaining("s".repeat(24))
        .withMessageNotContaining("x".repeat(201));
  }

  record Countdown(long from) {
    Countdown {
      from = stepsOf(from);
    }

    private static long stepsOf(long left) {
      return left == 0 ? 0 : 1 + stepsOf(left - 1);
    }
  }

  @Test
  void aConstructorThatOverflowsTheStackRefusesTheValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(plain(Countdown.class), "{\"from\":-1}"))
        .withMessageStartingWith("$: the constructor of Countdown overflows the stack");
  }

  @Test
  void aResultMayHaveNullsThatItDoesNotDeclare() {
    assertThat(write(plain(Point.class), null)).isEqualTo("null");
    assertThat(write(typeOf("hashSet"), Collections.singleton(null))).isEqualTo("[null]");
    assertThat(write(typeOf("byNumber"), Collections.singletonMap(null, "a")))
        .isEqualTo("[{\"key\":null,\"value\":\"a\"}]");
  }

  @Test
  void refusesToWriteAValueThatContainsItself() {
    List<Shape> members = new ArrayList<>();
    members.add(new EveryType.Group(members));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> plain(Shape.class).toPlain(members.get(0)))
        .withMessageContaining("contains itself");
  }

  sealed interface Chain {}

  record Link(Optional<Chain> next, BigDecimal weight) implements Chain {}

  @Test
  void theCodecStoresTheDeepestJsonThatIsRead() {
    int outer = PlainJson.MAX_DEPTH - 1;
    String link = "{\"@class\":\"Link\",\"weight\":1";
    String json = (link + ",\"next\":").repeat(outer) + link + "}".repeat(outer + 1);

    Chain chain = (Chain) Objects.requireNonNull(read(plain(Chain.class), json));

    assertThat(CborCodec.of(Chain.class).encode(chain)).isNotEmpty();
  }

  sealed interface Reply {}

  interface Left {
    record Done() implements Reply {}
  }

  interface Right {
    @StoredName("Finished")
    record Done() implements Reply {}
  }

  @Test
  void namesakesInASealedInterfaceGetTheirOuterNames() {
    PlainType type = plain(Reply.class);

    assertThat(write(type, new Right.Done()))
        .isEqualTo("{\"@class\":\"PlainTypeTest.Right.Done\"}");
    assertThat(read(type, write(type, new Left.Done()))).isEqualTo(new Left.Done());
  }

  @Test
  void anExampleCanBeRead() {
    for (Class<?> each :
        List.of(Numbers.class, Texts.class, Times.class, Lists.class, Options.class, Chain.class)) {
      PlainType type = plain(each);

      assertThat(read(type, PlainJson.write(type.example()))).isInstanceOf(each);
    }
    assertThat(PlainJson.write(plain(Circle.class).example()))
        .isEqualTo("{\"type\":\"text\",\"radius\":\"2.50\"}");
  }

  @Test
  void eachTypeHasOneSchemaWithANameOfItsOwn() {
    PlainSchemas named = new PlainSchemas(List.of("Problem"));
    named.endResults();

    assertThat(plain(Point.class).schema(named))
        .isEqualTo(Map.of("$ref", "#/components/schemas/Point"));
    assertThat(plain(Own.class).schema(named)).containsKey("$ref");
    assertThat(plain(Colour.class).schema(named)).containsKey("$ref");

    assertThat(named.byName().keySet())
        .containsExactly(
            "Circle",
            "Colour",
            "ElsewherePoint",
            "EveryTypeProblem",
            "Own",
            "PageOfPoint",
            "PageOfString",
            "Point",
            "Shape",
            "ShapeCircle",
            "ShapeColour",
            "ShapeEmpty",
            "ShapeGroup",
            "Tree");
    assertThat(PlainJson.write(named.byName().get("Tree")).replace('"', '\''))
        .isEqualTo(
            "{'type':'object','properties':{'value':{'type':'integer','format':'int32'},"
                + "'left':{'anyOf':[{'$ref':'#/components/schemas/Tree'},{'type':'null'}]},"
                + "'others':{'type':'array','items':{'$ref':'#/components/schemas/Tree'}}},"
                + "'required':['value','others'],'additionalProperties':false}");
  }
}
