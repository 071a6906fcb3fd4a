package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.port.RowSource.Page;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The text for a terminal is about as large as the rows that it shows. */
class RowTextTest {

  private static Page pageOf(List<Map<String, Object>> rows) {
    return new Page("notes", false, true, List.of(), rows, rows.size(), null, null, 1);
  }

  private static Map<String, Object> row(Object key, Object value) {
    return Map.of("key", key, "value", value);
  }

  @Test
  void aLongKeyStaysWholeAndShiftsOnlyItsOwnLine() {
    String key = "z".repeat(101);

    assertThat(RowText.rows(pageOf(List.of(row("a", "1"), row(key, "2"), row("bbbb", "3")))))
        .isEqualTo("key   value\na     1\n" + key + "  2\nbbbb  3\n");
  }

  @Test
  void aLongNameOfATableShiftsOnlyItsOwnLine() {
    List<Map<String, Object>> tables = new ArrayList<>();
    for (String name : List.of("a", "n".repeat(5000))) {
      tables.add(Map.of("name", name, "kind", "cell", "rows", 1L, "bytes", 2L));
    }

    assertThat(RowText.tables(tables)).contains("\na     cell  1     2\n");
  }

  @Test
  void variantsWithManyComponentsShareOneColumn() {
    List<Map<String, Object>> rows = new ArrayList<>();
    for (long key = 0; key < 1000; key++) {
      rows.add(row(key, Map.of("component" + key % 100, "x")));
    }

    assertThat(RowText.rows(pageOf(rows)).lines().limit(2))
        .containsExactly("key  value", "0    {\"component0\":\"x\"}");
  }

  @Test
  void alignsTheLinesOfAText() {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("body", "a\r\n\n\tb\u001b\udb40\udc01\n");
    value.put("empty", "");

    assertThat(RowText.row(pageOf(List.of(row(1L, value)))))
        .isEqualTo("key    1\nbody   a\n\n           b\\u001b\\ue0001\n\nempty\n");
  }

  @Test
  void manyLinesArePaddedNeitherToALongLineNorToALongName() {
    String text = "x".repeat(100_000) + "\ny".repeat(100_000);

    String shown = RowText.row(pageOf(List.of(row(1L, Map.of("n".repeat(60), text)))));

    assertThat(shown.length()).isLessThan(2 * text.length());
    assertThat(shown.lines().filter("  y"::equals).count()).isEqualTo(100_000);
  }
}
