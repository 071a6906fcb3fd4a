package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cells and the names of columns that a spreadsheet could misread. */
class RowCsvTest {

  @Test
  void noFormulaBeginsWhereAnotherSeparatorWouldSplitAText() {
    assertThat(RowCsv.cellOf("x;=1+1;")).isEqualTo("\"x;'=1+1;\"");
    assertThat(RowCsv.cellOf("x\r\n =1\t@a")).isEqualTo("\"x\r\n' =1\t'@a\"");
    assertThat(RowCsv.cellOf("x;\"=1")).isEqualTo("\"x;'\"\"=1\"");
    assertThat(RowCsv.cellOf("x;'y")).isEqualTo("\"x;''y\"");
    assertThat(RowCsv.cellOf("a; b=1\nc-d")).isEqualTo("\"a; b=1\nc-d\"");
  }

  @Test
  void digitsThatASpreadsheetWouldChangeBecomeAText() {
    assertThat(RowCsv.cellOf(1_799_424_000_000_001L)).isEqualTo("\"=\"\"1799424000000001\"\"\"");
    assertThat(RowCsv.cellOf(BigInteger.TEN.pow(15).negate())).contains("=\"\"-1000");
    assertThat(RowCsv.cellOf("007")).isEqualTo("\"=\"\"007\"\"\"");
    assertThat(RowCsv.cellOf("1".repeat(256))).isEqualTo("'" + "1".repeat(256));
    assertThat(RowCsv.cellOf(-999_999_999_999_999L)).isEqualTo("-999999999999999");
    assertThat(RowCsv.cellOf("0")).isEqualTo("0");
    assertThat(RowCsv.cellOf("007\"&A1")).isEqualTo("\"007\"\"&A1\"");
  }

  @Test
  void aCellWithJsonKeepsItsValue() {
    assertThat(RowCsv.cellOf(List.of("a;=1;b"))).isEqualTo("\"[\"\"a\\u003b=1;b\"\"]\"");
  }

  @Test
  void noTwoColumnsHaveOneName() {
    List<String> paths =
        List.of("value.key", "value.value.key", "value.value.value.key", "value.value.@class");

    for (String path : paths) {
      assertThat(RowCsv.nameOf(List.of(path.split("\\.", -1)))).isEqualTo(path);
    }
    assertThat(RowCsv.nameOf(List.of("value", "value", "city"))).isEqualTo("value.city");
    assertThat(RowCsv.nameOf(List.of("value", "value"))).isEqualTo("value");
  }
}
