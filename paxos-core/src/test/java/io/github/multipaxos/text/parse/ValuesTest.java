package io.github.multipaxos.text.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.RoundingMode;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValuesTest {

  private static Function<String, Object> parser(String kind) {
    return switch (kind) {
      case "duration" -> Values::duration;
      case "size" -> Values::size;
      case "intSize" -> Values::intSize;
      case "integer" -> Values::integer;
      case "decimal" -> Values::decimal;
      case "bool" -> Values::bool;
      case "address" -> text -> Values.address(text).getPort();
      default -> text -> Values.word(text, RoundingMode.class);
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          duration | PT10S    | 10s;10 s;10S;PT10S;pt10s;10 seconds;10000ms;10_000 ms;010s
          duration | PT1H30M  | 90m;90 min;1.5h;1h30m;1 h 30 m;PT1H30M;5400s
          duration | PT0.0005S | 500us;500µs;.5ms;500000ns
          duration | PT48H    | 2d;2 days;P2D
          duration | PT0S     | 0;0s;0.0
          duration | PT277777H46M39S | 999999999s
          size     | 67108864 | 64m;64M;64MB;64mb;64Mi;64MiB;64 MiB;65536k;67108864;67,108,864;67108864 B
          size     | 1610612736 | 1.5GiB;1.5g
          size     | 1099511627776 | 1T
          size     | 1073741822926258176 | 999999999GiB
          integer  | 65536    | 65536;65,536;65_536;65 536;+65536
          decimal  | 0.01     | 0.01;.01;1e-2;1.0E-2
          bool     | true     | true;TRUE;Yes;on;1
          bool     | false    | false;False;no;OFF;0
          word     | HALF_UP  | HALF_UP;half-up;halfUp;Half up
          address  | 7001     | 127.0.0.1:7001;[::1]:7001;0:7001
          address  | 0        | 127.0.0.1;[::];0;2130706433
          """)
  void readsOrdinaryForms(String kind, String value, String forms) {
    for (String form : forms.split(";", -1)) {
      assertThat(parser(kind).apply(form)).as(form).hasToString(value);
      assertThat(parser(kind).apply("\uFEFF " + form + "\u00A0\r\n")).as(form).hasToString(value);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          duration | 500          | add a unit
          duration | 1,500ms      | a comma could mark thousands or a fraction
          duration | -5s          | must not be negative
          duration | PT-5S        | must not be negative
          duration | P1M          | the units are
          duration | 5 months     | the units are
          duration | 1s 1s        | the units are
          duration | 1m30         | the units are
          duration | ''           | was ''
          duration | 36501d       | at most 100 years
          duration | 18446744073709551617ns | at most 100 years
          duration | PT9223372036854775807S | at most 100 years
          size     | 1,5GB        | a comma could mark
          size     | 1.5          | the units are
          size     | 1.500 B      | the units are
          size     | 64Mbit       | the units are
          size     | -1           | must not be negative
          size     | 8388608TiB   | a size below
          intSize  | 4GiB         | below 2GiB
          integer  | 4294967297   | at most 2147483647
          integer  | -4294967297  | at least -2147483648
          integer  | 1,5          | a whole number
          integer  | 65.536       | a whole number
          decimal  | 0,01         | a comma could mark
          decimal  | NaN          | a number such as
          bool     | maybe        | true or false
          word     | half         | half-up or half-down
          address  | fd00::1:7001 | [fd00::1]:7001
          address  | 24201    | write 127.0.0.1:24201 for this machine only, or 0.0.0.0:24201
          address  | 70001    | write 127.0.0.1:7001
          address  | 1:7002   | write 127.0.0.1:7002
          address  | 127.0.0.1:65536 | an address such as
          """)
  void namesTheCauseOfARefusal(String kind, String text, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parser(kind).apply(text))
        .withMessageContaining(cause);
  }

  @Test
  void refusesAnyOtherTextWithItsOwnMessage() {
    Random random = new Random(1);
    String[] parts = "0 1 999999999999 . , _ - + e p t m s k i b \0 € \n".split(" ", -1);
    for (int i = 0; i < 2000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(5), 0, parts.length).forEach(it -> text.append(parts[it]));
      for (String kind : new String[] {"duration", "size", "integer", "decimal"}) {
        try {
          assertThat(parser(kind).apply(text.toString())).isNotNull();
        } catch (IllegalArgumentException e) {
          assertThat(e.getMessage()).startsWith("expected ").doesNotContain("\n", "\0");
        }
      }
    }
  }
}
