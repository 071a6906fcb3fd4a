package io.github.multipaxos.operations.text;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Prints text that users have chosen, so that it can neither add lines nor control a terminal. */
public final class TerminalText {
  /** A longer cell does not widen its column, or every line would be padded to its length. */
  private static final int MAX_WIDTH = 100;

  private TerminalText() {}

  /** Returns the text on one line, with escapes for the characters that are not visible. */
  public static String line(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints().forEach(it -> appendVisible(it, line));
    return line.toString();
  }

  private static void appendVisible(int character, StringBuilder line) {
    if (isVisible(character)) {
      line.appendCodePoint(character);
    } else if (character == '\n') {
      line.append("\\n");
    } else if (Character.isBmpCodePoint(character)) {
      line.append("\\u").append(HexFormat.of().toHexDigits((char) character));
    } else {
      line.append("\\u").append(Integer.toHexString(character));
    }
  }

  /** Returns whether a terminal shows a character, and does not act on it. */
  public static boolean isVisible(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }

  /**
   * Returns a heading and rows of as many cells, in aligned columns. A cell of more than 100
   * characters shifts the rest of its own line.
   */
  public static String table(List<String> columns, List<List<String>> rows) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(columns.stream().map(TerminalText::line).toList());
    rows.forEach(row -> lines.add(row.stream().map(TerminalText::line).toList()));
    int[] widths = new int[columns.size()];
    for (List<String> cells : lines) {
      for (int i = 0; i < widths.length; i++) {
        int width = cells.get(i).length();
        if (width <= MAX_WIDTH) {
          widths[i] = Math.max(widths[i], width);
        }
      }
    }
    StringBuilder text = new StringBuilder();
    for (List<String> cells : lines) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String cell = cells.get(i);
        line.append(cell).append(" ".repeat(Math.max(0, widths[i] - cell.length()) + 2));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
