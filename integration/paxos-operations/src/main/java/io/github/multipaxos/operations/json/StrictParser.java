package io.github.multipaxos.operations.json;

import static io.github.multipaxos.operations.json.PlainJson.MAX_BYTES;
import static io.github.multipaxos.operations.json.PlainJson.MAX_DEPTH;
import static io.github.multipaxos.operations.json.PlainJson.MAX_NUMBER;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parser of {@link PlainJson}. */
final class StrictParser {

  /** The limits of this class apply, because they have messages that quote nothing. */
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNumberLength(MAX_BYTES)
                  .maxNameLength(MAX_BYTES)
                  .build())
          .build();

  private StrictParser() {}

  static @Nullable Object parse(byte[] json) {
    if (json.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "the JSON has more than " + MAX_BYTES + " bytes; send less at a time");
    }
    // Given the bytes, Jackson would guess other encodings, and accept some that are not UTF-8.
    try (JsonParser in = FACTORY.createParser(TextFile.decode(json, "the JSON"))) {
      return whole(in);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static @Nullable Object whole(JsonParser in) {
    try {
      if (in.nextToken() == null) {
        throw new IllegalArgumentException("the JSON is empty; send a value, such as {}");
      }
      Object tree = value(in, 0);
      if (in.nextToken() != null) {
        throw refusal(in, "goes on after its value", "send only one");
      }
      return tree;
    } catch (IOException e) { // its message quotes the text, which may be secret
      throw refusal(
          in.currentLocation(),
          "is malformed or cut off",
          "check its double quotes, commas and brackets near there, and remove comments");
    }
  }

  private static @Nullable Object value(JsonParser in, int depth) throws IOException {
    JsonToken token = in.currentToken();
    if (token.isStructStart() && depth == MAX_DEPTH) {
      throw refusal(in, "is nested more than " + MAX_DEPTH + " deep", "make it flatter");
    }
    return switch (token) {
      case START_OBJECT -> object(in, depth + 1);
      case START_ARRAY -> array(in, depth + 1);
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(in);
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      case VALUE_NULL -> null;
      default -> in.getText();
    };
  }

  private static Object object(JsonParser in, int depth) throws IOException {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    while (in.nextToken() != JsonToken.END_OBJECT) {
      String name = in.getText();
      if (object.containsKey(name)) {
        throw refusal(in, "has a name twice in one object", "send each field once");
      }
      in.nextToken();
      object.put(name, value(in, depth));
    }
    return object;
  }

  private static Object array(JsonParser in, int depth) throws IOException {
    List<@Nullable Object> array = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      array.add(value(in, depth));
    }
    return array;
  }

  private static Number number(JsonParser in) throws IOException {
    if (in.getTextLength() > MAX_NUMBER) {
      throw refusal(
          in, "has a number of more than " + MAX_NUMBER + " characters", "send a shorter one");
    }
    String text = in.getText();
    int mark = Math.max(text.indexOf('e'), text.indexOf('E'));
    if (mark >= 0
        && new BigInteger(text.substring(mark + 1)).abs().compareTo(BigInteger.valueOf(MAX_NUMBER))
            > 0) {
      throw refusal(in, "has an exponent beyond " + MAX_NUMBER, "send a number of ordinary size");
    }
    BigDecimal number = new BigDecimal(text);
    if (number.signum() == 0 && text.startsWith("-")) {
      return new NegativeZero(text);
    } else if (in.currentToken() == JsonToken.VALUE_NUMBER_FLOAT) {
      return number;
    }
    BigInteger integer = number.toBigInteger();
    if (integer.bitLength() < Long.SIZE) {
      return integer.longValue();
    }
    return integer;
  }

  private static IllegalArgumentException refusal(JsonParser in, String problem, String step) {
    return refusal(in.currentTokenLocation(), problem, step);
  }

  private static IllegalArgumentException refusal(JsonLocation at, String problem, String step) {
    return new IllegalArgumentException(
        "the JSON "
            + problem
            + " at line "
            + at.getLineNr()
            + ", column "
            + at.getColumnNr()
            + "; "
            + step);
  }

  /** A double needs its sign and a decimal needs its scale, and no class of the JDK has both. */
  private static final class NegativeZero extends Number {
    private static final long serialVersionUID = 1;

    private final String text;

    NegativeZero(String text) {
      this.text = text;
    }

    @Override
    public int intValue() {
      return 0;
    }

    @Override
    public long longValue() {
      return 0;
    }

    @Override
    public float floatValue() {
      return -0.0f;
    }

    @Override
    public double doubleValue() {
      return -0.0;
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
