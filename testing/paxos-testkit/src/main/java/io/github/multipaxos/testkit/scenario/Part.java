package io.github.multipaxos.testkit.scenario;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A part of a scenario's text. The parts contain the whole text, so it can be written back
 * unchanged.
 */
sealed interface Part {

  /** Separates directives from their output. */
  String SEPARATOR = "----";

  /** Returns the lines of this part. */
  List<String> lines();

  /** A comment or a blank line. */
  record Comment(String line) implements Part {
    @Override
    public List<String> lines() {
      return List.of(line);
    }
  }

  /**
   * Directives and their expected output.
   *
   * @param line the line number of the first directive, from 1
   */
  record Block(int line, List<String> directives, List<String> expected) implements Part {

    /** Returns the line number at which the expected output begins. */
    int expectedLine() {
      return line + directives.size() + 1;
    }

    /** Returns the expected lines, each spaced like an actual line that has the same words. */
    List<String> expectedSpacedLike(List<String> actual) {
      if (expected.equals(actual)) {
        return expected;
      }
      Map<String, String> byWords = new HashMap<>();
      actual.forEach(it -> byWords.put(it.replaceAll("\\s+", " "), it));
      return expected.stream()
          .map(it -> byWords.getOrDefault(it.replaceAll("\\s+", " "), it))
          .toList();
    }

    Block with(List<String> actual) {
      return new Block(line, directives, actual);
    }

    @Override
    public List<String> lines() {
      List<String> lines = new ArrayList<>(directives);
      lines.add(SEPARATOR);
      lines.addAll(expected);
      return lines;
    }
  }

  /** Splits a text into its parts. */
  static List<Part> parse(String name, String text) {
    List<String> lines = split(text);
    List<Part> parts = new ArrayList<>();
    int at = 0;
    while (at < lines.size()) {
      String line = lines.get(at);
      Part part =
          line.isEmpty() || line.startsWith("#") ? new Comment(line) : block(name, lines, at);
      parts.add(part);
      at += part.lines().size();
    }
    return parts;
  }

  /**
   * Returns the lines, without byte order marks and the white space around them. Browsers lack
   * {@code String.lines}.
   */
  private static List<String> split(String text) {
    String plain = text.replace("\uFEFF", "").replace('\u00A0', ' ');
    List<String> lines = new ArrayList<>(List.of(plain.split("\r*\n|\r", -1)));
    if (lines.get(lines.size() - 1).isEmpty()) {
      lines.remove(lines.size() - 1);
    }
    lines.replaceAll(String::strip);
    return lines;
  }

  private static Block block(String name, List<String> lines, int first) {
    int separator = first;
    while (separator < lines.size() && !lines.get(separator).equals(SEPARATOR)) {
      if (lines.get(separator).isEmpty()) {
        break;
      }
      separator++;
    }
    if (separator == lines.size() || lines.get(separator).isEmpty()) {
      throw new ScenarioException(
          name
              + ":"
              + (separator + 1)
              + ": expected a line "
              + SEPARATOR
              + " after the directives");
    }
    if (separator == first) {
      throw new ScenarioException(
          name + ":" + (first + 1) + ": expected a directive before " + SEPARATOR);
    }
    int end = separator + 1;
    while (end < lines.size() && !lines.get(end).isEmpty()) {
      end++;
    }
    return new Block(first + 1, lines.subList(first, separator), lines.subList(separator + 1, end));
  }
}
