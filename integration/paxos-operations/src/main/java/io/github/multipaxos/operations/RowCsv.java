package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.RowSource.Page;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.json.PlainJson;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes rows as CSV (RFC 4180) for a spreadsheet. */
final class RowCsv {
  static final String TYPE = "text/csv; charset=utf-8";

  /** Without it, Excel reads the file in the charset of its locale. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The signs that begin a formula, also in their wide forms. */
  private static final String SIGN = "[=+\\-@\\uFF1D\\uFF0B\\uFF0D\\uFF20]";

  /**
   * The start of a text that a spreadsheet may run as a formula. A text that has an apostrophe
   * there gets one more, so that a program can remove it.
   */
  private static final Pattern FORMULA = Pattern.compile("[\t\r\n']|[\\p{Z}\\p{C}]*+" + SIGN);

  private static final String LATER_SIGN = "[\\p{Z}\\p{C}\"&&[^\t\r\n]]*+" + SIGN;

  /**
   * The same within a text. A spreadsheet that splits only at semicolons, as is usual in much of
   * Europe, or only at tabs, ignores quotes that follow a comma, and so begins a cell here.
   */
  private static final Pattern INNER_FORMULA = Pattern.compile("[;\t\r\n](?='|" + LATER_SIGN + ")");

  /** JSON has a semicolon only within a string, where an escape keeps the value. */
  private static final Pattern FORMULA_IN_JSON = Pattern.compile(";(?=" + LATER_SIGN + ")");

  /** Some spreadsheets also split a line at a semicolon or a tab, or trim a cell. */
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\t\r\n]|^ | \\z|^\\z");

  /** A spreadsheet keeps only 15 digits of a number, and drops the zeros before it. */
  private static final Pattern LOSES_DIGITS = Pattern.compile("-?[0-9]{16,}|0[0-9]+");

  /** Excel takes no longer text within a formula. */
  private static final int MAX_CONSTANT = 255;

  private RowCsv() {}

  /** Returns the lines of a page. Only the first has the header, so that pages can be joined. */
  static String of(Page page, boolean isFirst) {
    StringBuilder csv = new StringBuilder();
    if (isFirst) {
      csv.append(BYTE_ORDER_MARK);
      csv.append(lineOf(page.columns().stream().map(it -> cellOf(nameOf(it, page)))));
    }
    for (Map<String, @Nullable Object> row : page.rows()) {
      csv.append(lineOf(page.columns().stream().map(it -> cellOf(partOf(row, it)))));
    }
    return csv.toString();
  }

  /** Readers skip an empty line, which would lose its row. */
  private static String lineOf(Stream<String> cells) {
    String line = cells.collect(Collectors.joining(","));
    return (line.isEmpty() ? "\"\"" : line) + "\r\n";
  }

  private static String nameOf(List<String> path, Page page) {
    return path.get(0).equals("value") && page.hasDeadlines() ? "deadline" : nameOf(path);
  }

  /** A component has its own name, unless that could be taken for another column or a formula. */
  static String nameOf(List<String> path) {
    boolean isValue = path.get(0).equals("value");
    String first = path.stream().dropWhile("value"::equals).findFirst().orElse("");
    boolean isShort = isValue && path.size() > 1 && !first.matches("key|@.*");
    return String.join(".", path.subList(isShort ? 1 : 0, path.size()));
  }

  private static @Nullable Object partOf(Map<String, @Nullable Object> row, List<String> path) {
    Object part = row;
    for (String name : path) {
      part = part instanceof Map<?, ?> fields ? fields.get(name) : null;
    }
    return part;
  }

  static String cellOf(@Nullable Object value) {
    if (value == null) {
      return "";
    } else if (losesDigits(value)) {
      // Quotes alone do not make a text of digits, and an apostrophe would stay in the cell.
      String digits = value.toString();
      return digits.length() > MAX_CONSTANT ? "'" + digits : quoted("=\"" + digits + '"');
    } else if (value instanceof String text && !Json.hasHalves(text)) {
      String guarded = INNER_FORMULA.matcher(text).replaceAll("$0'");
      return quoted(FORMULA.matcher(text).lookingAt() ? "'" + guarded : guarded);
    }
    return quoted(FORMULA_IN_JSON.matcher(PlainJson.write(value)).replaceAll("\\\\u003b"));
  }

  /** A decimal is an amount, with which a spreadsheet must be able to calculate. */
  private static boolean losesDigits(Object value) {
    return (value instanceof Long || value instanceof BigInteger || value instanceof String)
        && LOSES_DIGITS.matcher(value.toString()).matches();
  }

  private static String quoted(String text) {
    return NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
  }
}
