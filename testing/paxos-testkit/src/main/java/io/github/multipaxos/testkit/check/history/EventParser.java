package io.github.multipaxos.testkit.check.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.github.multipaxos.testkit.check.history.HistoryEvent.Type;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses an event from a line of JSON. Values that differ in JSON become objects that are not
 * equal, because checkers compare them, and a false equality would hide a violation.
 */
final class EventParser {

  private static final String EXAMPLE =
      "; a valid line is {\"process\":3,\"type\":\"invoke\",\"op\":\"write\",\"key\":\"k\","
          + "\"value\":1,\"time\":12}";

  /** The largest number of digits of a 64-bit integer. */
  private static final int LONG_DIGITS = 19;

  private final JsonFactory json =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  /** Thrown if a line is not a valid event. The message says why, but does not name the line. */
  static final class InvalidEventException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidEventException(String what) {
      super(what + EXAMPLE);
    }
  }

  /** Parses a line, and adds the names of its fields to {@code names}. */
  HistoryEvent parse(String text, List<String> names) throws IOException, InvalidEventException {
    try (JsonParser parser = json.createParser(text)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new InvalidEventException("the line is not a JSON object");
      }
      Fields fields = new Fields();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        names.add(name);
        parser.nextToken();
        fields.take(name, parser);
      }
      if (parser.nextToken() != null) {
        throw new InvalidEventException(
            "unexpected text after the JSON object; end each event with LF or CRLF");
      }
      String misspelling = FieldNames.misspellingIn(names);
      if (misspelling != null) {
        throw new InvalidEventException(misspelling);
      }
      return fields.event();
    } catch (JsonProcessingException e) {
      throw new InvalidEventException(e.getOriginalMessage());
    } catch (NumberFormatException e) { // an exponent that a BigDecimal cannot represent
      throw new InvalidEventException("a number is too large or too small");
    }
  }

  private static @Nullable Object value(String field, JsonParser parser)
      throws IOException, InvalidEventException {
    return switch (parser.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      case START_ARRAY -> list(field, parser);
      default ->
          throw new InvalidEventException(
              "\"" + field + "\" must not contain an object; write the object as a string");
    };
  }

  /** Returns equal objects for equal numbers, whatever their notation. */
  private static Object number(JsonParser parser) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
      return parser.getLongValue();
    }
    BigDecimal exact = parser.getDecimalValue().stripTrailingZeros();
    long digits = (long) exact.precision() - exact.scale();
    boolean isShort = exact.signum() == 0 || (exact.scale() <= 0 && digits <= LONG_DIGITS);
    if (isShort && exact.toBigInteger().bitLength() < Long.SIZE) {
      return exact.longValue();
    }
    return exact;
  }

  private static List<@Nullable Object> list(String field, JsonParser parser)
      throws IOException, InvalidEventException {
    List<@Nullable Object> list = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      list.add(value(field, parser));
    }
    return Collections.unmodifiableList(list);
  }

  /** The fields of one line. */
  private static final class Fields {
    private @Nullable Object process;
    private @Nullable Object type;
    private @Nullable Object op;
    private @Nullable Object key;
    private @Nullable Object value;
    private @Nullable Object time;

    void take(String name, JsonParser parser) throws IOException, InvalidEventException {
      switch (name) {
        case "process" -> process = value(name, parser);
        case "type" -> type = value(name, parser);
        case "op" -> op = value(name, parser);
        case "key" -> key = value(name, parser);
        case "value" -> value = value(name, parser);
        case "time" -> time = value(name, parser);
        default -> parser.skipChildren();
      }
    }

    HistoryEvent event() throws InvalidEventException {
      return new HistoryEvent(
          process(), type(), text("op", op), key(), value, number("time", time));
    }

    private int process() throws InvalidEventException {
      long number = number("process", process);
      if (number != (int) number) {
        throw new InvalidEventException("\"process\" must be a 32-bit integer, was " + number);
      }
      return (int) number;
    }

    /** Accepts integers too, because many recorders number their keys. */
    private String key() throws InvalidEventException {
      if (key == null || key instanceof Long) {
        return key == null ? "" : key.toString();
      }
      return text("key", key);
    }

    private static long number(String name, @Nullable Object is) throws InvalidEventException {
      if (is instanceof Long number) {
        return number;
      }
      throw new InvalidEventException("\"" + name + "\" must be a 64-bit integer");
    }

    private static String text(String name, @Nullable Object is) throws InvalidEventException {
      if (is instanceof String text) {
        return text;
      }
      throw new InvalidEventException("\"" + name + "\" must be a string");
    }

    private Type type() throws InvalidEventException {
      String name = text("type", type);
      for (Type one : Type.values()) {
        if (one.name().toLowerCase(Locale.ROOT).equals(name)) {
          return one;
        }
      }
      throw new InvalidEventException(
          "\"type\" must be invoke, ok, fail or info, was \"" + Texts.brief(name) + "\"");
    }
  }
}
