package io.github.multipaxos.testkit.check.history;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history file line by line. Keeps only one line in memory. Ignores unknown fields, so that
 * recorders may add their own, unless they seem to be misspelt. Not thread-safe.
 */
public final class HistoryReader {

  /** The maximum length of a line in characters. */
  public static final int LINE_CHARS = 16 << 20;

  private static final int BUFFER_CHARS = 1 << 16;
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private final EventParser parser = new EventParser();
  private final FieldNames fieldNames = new FieldNames();
  private final Reader reader;
  private final String source;
  private final char[] buffer = new char[BUFFER_CHARS];
  private int position;
  private int limit;
  private long line;

  /**
   * Creates a reader of the given input.
   *
   * @param source the name of the input, for messages
   */
  public HistoryReader(Reader reader, String source) {
    this.reader = reader;
    this.source = source;
  }

  /** Returns the number of the last line read; the first line has number 1. */
  public long line() {
    return line;
  }

  /**
   * Returns the next event, or null at the end of the input. Skips empty lines.
   *
   * @throws MalformedHistoryException if the line is not a valid event
   */
  public @Nullable HistoryEvent next() throws IOException {
    String text = readLine();
    while (text != null && text.isBlank()) {
      text = readLine();
    }
    if (text == null) {
      return null;
    }
    try {
      List<String> names = new ArrayList<>();
      HistoryEvent event = parser.parse(text, names);
      fieldNames.add(event, names, line);
      return event;
    } catch (EventParser.InvalidEventException e) {
      throw malformed(e.getMessage());
    }
  }

  /** Returns the next line without its line break, or null at the end of the input. */
  private @Nullable String readLine() throws IOException {
    line++;
    StringBuilder text = new StringBuilder();
    while (fill()) {
      int first = position;
      while (position < limit && buffer[position] != '\n') {
        position++;
      }
      text.append(buffer, first, position - first);
      if (text.length() > LINE_CHARS) {
        throw malformed("the line has more than " + LINE_CHARS + " characters");
      }
      if (position < limit) {
        position++;
        return withoutMark(text);
      }
    }
    return text.length() == 0 ? null : withoutMark(text);
  }

  /**
   * Removes the byte order mark that some editors write before the first line of a file. Files may
   * have been joined.
   */
  private String withoutMark(StringBuilder text) {
    boolean isMarked = text.length() > 0 && text.charAt(0) == BYTE_ORDER_MARK;
    return text.substring(isMarked ? 1 : 0);
  }

  private boolean fill() throws IOException {
    if (position < limit) {
      return true;
    }
    position = 0;
    try {
      limit = Math.max(0, reader.read(buffer));
    } catch (CharacterCodingException e) {
      throw malformed("this line, or one soon after it, is not UTF-8; write the history in UTF-8");
    }
    return limit > 0;
  }

  /** Refuses a whole input whose values seem to be in a field with another name. */
  void requireValues() throws MalformedHistoryException {
    fieldNames.requireValues(source);
  }

  MalformedHistoryException malformed(String what) {
    return new MalformedHistoryException(source, line, what);
  }
}
