package io.github.multipaxos.examples.kv.resp;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Splits an inline command, as typed in a terminal, into words. Words are separated by blanks.
 * Quotes group words. Double quotes may contain escapes such as {@code \n} and {@code \x41}. Each
 * character of the line and of the words stands for one byte.
 */
final class InlineCommandParser {

  private final String line;
  private int at;

  private InlineCommandParser(String line) {
    this.line = line;
  }

  static List<String> split(String line) throws BadRequestException {
    InlineCommandParser rest = new InlineCommandParser(line);
    List<String> words = new ArrayList<>();
    while (rest.skipBlanks()) {
      words.add(rest.word());
    }
    return words;
  }

  private boolean skipBlanks() {
    while (at < line.length() && isBlank(line.charAt(at))) {
      at++;
    }
    return at < line.length();
  }

  private String word() throws BadRequestException {
    StringBuilder word = new StringBuilder();
    while (at < line.length() && !isBlank(line.charAt(at))) {
      char next = line.charAt(at++);
      if (next == '"' || next == '\'') {
        quoted(next, word);
      } else {
        word.append(next);
      }
    }
    return word.toString();
  }

  private void quoted(char quote, StringBuilder word) throws BadRequestException {
    while (at < line.length()) {
      char next = line.charAt(at++);
      if (next == quote) {
        if (at < line.length() && !isBlank(line.charAt(at))) {
          break;
        }
        return;
      }
      boolean escapes =
          next == '\\' && at < line.length() && (quote == '"' || line.charAt(at) == quote);
      word.append(escapes ? escaped() : next);
    }
    throw new BadRequestException("Protocol error: unbalanced quotes in request");
  }

  private char escaped() {
    char next = line.charAt(at++);
    if (next == 'x' && isHexDigit(at) && isHexDigit(at + 1)) {
      at += 2;
      return (char) HexFormat.fromHexDigits(line, at - 2, at);
    }
    return switch (next) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'a' -> '\7';
      default -> next;
    };
  }

  private boolean isHexDigit(int index) {
    return index < line.length() && HexFormat.isHexDigit(line.charAt(index));
  }

  private static boolean isBlank(char character) {
    return character == ' ' || character == '\t' || character == '\r';
  }
}
