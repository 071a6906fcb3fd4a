package io.github.multipaxos.operations.json;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parser takes strict JSON within its limits, and its refusals quote nothing. */
class PlainJsonTest {

  private static @Nullable Object read(String json) {
    return PlainJson.read(json.getBytes(UTF_8));
  }

  private static void assertRefused(byte[] json, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PlainJson.read(json))
        .withMessageContaining(problem)
        .withMessageNotContaining("secret");
  }

  @Test
  void readsNumbersExactly() {
    assertThat(read("\uFEFF [1, 9223372036854775808, 2.50]\n"))
        .isEqualTo(List.of(1L, BigInteger.ONE.shiftLeft(63), new BigDecimal("2.50")));
  }

  @Test
  void writesWhatItHasRead() {
    String json = "{\"b\":[true,null,-0.00,{}],\"\":\"\\u001b\\\"\\ud800\",\"a\":1E+1000}";

    assertThat(PlainJson.write(read(json))).isEqualTo(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ` `                           | is empty
          {"secret":null,"secret":null} | has a name twice in one object at line 1, column 16
          {} {}                         | goes on after its value
          {} secret                     | is malformed
          {"a":secret}                  | is malformed
          {'secret':1}                  | is malformed
          {"secret":1,}                 | is malformed
          {"secret":                    | is malformed
          ["secret"                     | is malformed
          ["secret"}                    | is malformed
          "secret                       | is malformed
          [01]                          | is malformed
          [NaN]                         | is malformed
          /**/1                         | is malformed
          1e1001                        | has an exponent beyond 1000
          1e999999999                   | has an exponent beyond 1000
          0E-99999999999999999999       | has an exponent beyond 1000
          """)
  void refuses(String json, String problem) {
    assertRefused(json.getBytes(UTF_8), problem);
  }

  /** These are a stray byte, an overlong slash, a surrogate, and a character that is cut off. */
  @ParameterizedTest
  @ValueSource(strings = {"22ff22", "22c0af22", "22eda08022", "22e282"})
  void refusesWhatIsNotUtf8(String hex) {
    assertRefused(HexFormat.of().parseHex(hex), "is not text in UTF-8");
  }

  @Test
  void guessesNoOtherEncoding() {
    assertRefused("[1]".getBytes(UTF_16LE), "is not text in UTF-8");
  }

  @Test
  void readsUpToItsLimits() {
    String deep = "[".repeat(PlainJson.MAX_DEPTH) + "]".repeat(PlainJson.MAX_DEPTH);
    String number = "7".repeat(PlainJson.MAX_NUMBER);
    String large = '"' + "a".repeat(PlainJson.MAX_BYTES - 2) + '"';

    for (String json : List.of(deep, number, large)) {
      assertThat(PlainJson.write(read(json))).isEqualTo(json);
    }
    assertRefused(("[" + deep + "]").getBytes(UTF_8), "is nested more than 48 deep");
    assertRefused((number + "7").getBytes(UTF_8), "a number of more than 1000 characters");
    assertRefused(number.repeat(1000).getBytes(UTF_8), "a number of more than 1000 characters");
    assertRefused((large + " ").getBytes(UTF_8), "has more than 1048576 bytes");
  }
}
