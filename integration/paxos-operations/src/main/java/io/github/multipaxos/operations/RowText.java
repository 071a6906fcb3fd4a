package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.RowSource.Page;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.text.TerminalText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lays out tables and their rows for a terminal. */
final class RowText {
  private static final int MAX_CELL = 48;

  /** The variants of a sealed type can have so many columns that a table is mostly padding. */
  private static final int MAX_CELLS = 20_000;

  /** The most spaces that align the further lines of one text. */
  private static final int MAX_INDENTATION = 256 << 10;

  private static final String GAP = "  ";
  private static final Pattern LINE_END = Pattern.compile("\r?\n|\\z");

  /** Two spaces cannot begin the name of a component, so no column can take this one's place. */
  private static final String KEY = "  ";

  private RowText() {}

  /** Returns a line for each component of the state, and for each index. */
  static String tables(List<Map<String, Object>> tables) {
    List<List<String>> lines = new ArrayList<>();
    for (Map<String, Object> table : tables) {
      lines.add(lineOf("", table));
      for (Object index : (List<?>) table.getOrDefault("indexes", List.of())) {
        lines.add(lineOf("  ", (Map<?, ?>) index));
      }
    }
    return TerminalText.table(List.of("name", "kind", "rows", "bytes", "types"), lines);
  }

  private static List<String> lineOf(String indent, Map<?, ?> table) {
    List<String> types = new ArrayList<>();
    for (String part : List.of("key", "value")) {
      if (table.get(part) instanceof String type) {
        types.add(part.equals("value") && "timers".equals(table.get("kind")) ? "deadline" : type);
      }
    }
    return List.of(
        indent + table.get("name"),
        String.valueOf(table.get("kind")),
        String.format(Locale.ROOT, "%,d", (Long) table.get("rows")),
        String.format(Locale.ROOT, "%,d", (Long) table.get("bytes")),
        String.join(" -> ", types));
  }

  /** Returns a line for each component of the first row, with its whole value. */
  static String row(Page page) {
    Map<String, String> cells = cellsOf(page.rows().get(0), page.hasDeadlines(), page.hasColumns());
    int width = cells.keySet().stream().mapToInt(it -> nameOf(it).length()).max().orElseThrow();
    StringBuilder text = new StringBuilder();
    cells.forEach((column, value) -> appendLines(nameOf(column), width, value, text));
    return text.toString();
  }

  private static String nameOf(String column) {
    return TerminalText.line(column.strip());
  }

  /** Appends one line at a time, because an object for each line could exhaust the heap. */
  private static void appendLines(String name, int width, String value, StringBuilder text) {
    long furtherLines = value.chars().filter(it -> it == '\n').count();
    String indent = furtherLines * width > MAX_INDENTATION ? GAP : " ".repeat(width) + GAP;
    String head = name + " ".repeat(width - name.length()) + GAP;
    Matcher end = LINE_END.matcher(value);
    for (int start = 0; end.find(); start = end.end()) {
      String line = TerminalText.line(value.substring(start, end.start()).replace("\t", "    "));
      text.append((head + line).stripTrailing()).append('\n');
      head = indent;
    }
  }

  /** Returns a line for each row, in which long values are cut. */
  static String rows(Page page) {
    return rows(page, page.hasColumns());
  }

  private static String rows(Page page, boolean hasColumns) {
    List<Map<String, String>> rows =
        page.rows().stream().map(it -> cellsOf(it, page.hasDeadlines(), hasColumns)).toList();
    Set<String> columns = new LinkedHashSet<>();
    rows.forEach(it -> columns.addAll(it.keySet()));
    if (hasColumns && (long) columns.size() * rows.size() > MAX_CELLS) {
      return rows(page, /* hasColumns= */ false);
    }
    return rows.isEmpty()
        ? ""
        : TerminalText.table(
            columns.stream().map(String::strip).toList(),
            rows.stream()
                .map(row -> columns.stream().map(it -> cut(it, row.getOrDefault(it, ""))).toList())
                .toList());
  }

  /** A key stays whole, because it is what a reader copies. */
  private static String cut(String column, String text) {
    return column.startsWith(KEY) || text.codePointCount(0, text.length()) <= MAX_CELL
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CELL - 3)) + "...";
  }

  private static Map<String, String> cellsOf(
      Map<String, @Nullable Object> row, boolean hasDeadlines, boolean hasColumns) {
    Map<String, String> cells = new LinkedHashMap<>();
    if (row.containsKey("key")) {
      cells.put(KEY + "key", textOf(row.get("key")));
    }
    Object value = row.get("value");
    if (hasDeadlines) {
      cells.put("deadline", deadlineOf(value));
    } else if (hasColumns && value instanceof Map<?, ?> parts && !parts.isEmpty()) {
      parts.forEach((name, part) -> cells.put(name.toString(), textOf(part)));
    } else {
      cells.put("value", textOf(value));
    }
    return cells;
  }

  private static String deadlineOf(@Nullable Object value) {
    if (value instanceof Long millis) {
      return Instant.ofEpochMilli(millis).toString();
    }
    return textOf(value).equals(Long.toString(Long.MAX_VALUE)) ? "parked" : textOf(value);
  }

  private static String textOf(@Nullable Object value) {
    if (value instanceof Map<?, ?> marked && marked.size() == 1) {
      for (String mark : List.of("$integer", "$decimal", "$float", "$bytes")) {
        if (marked.get(mark) instanceof String text) {
          return text;
        }
      }
    }
    return value == null
        ? "null"
        : value instanceof String text ? text : Json.of(Json.withExactTexts(value));
  }
}
