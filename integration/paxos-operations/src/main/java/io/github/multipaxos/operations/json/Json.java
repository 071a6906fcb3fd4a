package io.github.multipaxos.operations.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes maps, lists, strings, finite numbers, booleans and nulls as JSON. Characters that are not
 * visible become escapes, so that no text can control a terminal.
 */
public final class Json {

  private static final int REPLACEMENT = 0xFFFD;

  /** Up to so many decimal places, a number is written without an exponent. */
  private static final int MAX_PLAIN_SCALE = 100;

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder().characterEscapes(new InvisibleEscapes()).build();

  private Json() {}

  /**
   * Returns the JSON text of a value.
   *
   * @throws IllegalArgumentException if the value contains an object of another type
   */
  public static String of(Object value) {
    return of(value, Json::withoutHalves);
  }

  /** Returns the JSON text of a value whose names and strings pass through a function. */
  static String of(@Nullable Object value, UnaryOperator<String> texts) {
    StringWriter json = new StringWriter();
    try (JsonGenerator to = FACTORY.createGenerator(json)) {
      write(value, texts, to);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot write as JSON: " + e.getMessage(), e);
    }
    return json.toString();
  }

  private static void write(@Nullable Object value, UnaryOperator<String> texts, JsonGenerator to)
      throws IOException {
    if (value instanceof Map<?, ?> map) {
      to.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        to.writeFieldName(texts.apply(entry.getKey().toString()));
        write(entry.getValue(), texts, to);
      }
      to.writeEndObject();
    } else if (value instanceof Iterable<?> items) {
      to.writeStartArray();
      for (Object item : items) {
        write(item, texts, to);
      }
      to.writeEndArray();
    } else if (value instanceof Supplier<?> lazy) {
      write(lazy.get(), texts, to);
    } else if (value instanceof String text) {
      to.writeString(texts.apply(text));
    } else if (value instanceof BigDecimal number) {
      // A negative scale survives only in an exponent.
      boolean isPlain = number.scale() >= 0 && number.scale() <= MAX_PLAIN_SCALE;
      to.writeNumber(isPlain ? number.toPlainString() : number.toString());
    } else if (value == null
        || value instanceof Boolean
        || value instanceof BigInteger
        || (value instanceof Number number && Double.isFinite(number.doubleValue()))) {
      to.writeRawValue(String.valueOf(value));
    } else {
      throw new IllegalArgumentException("cannot write as JSON: " + value.getClass());
    }
  }

  /** Replaces each half of a surrogate pair, which readers such as jq refuse (RFC 7493). */
  private static String withoutHalves(String text) {
    return hasHalves(text)
        ? text.codePoints()
            .map(it -> isHalf(it) ? REPLACEMENT : it)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString()
        : text;
  }

  /** Returns whether a text has half of a surrogate pair, which UTF-8 cannot encode. */
  public static boolean hasHalves(String text) {
    return text.codePoints().anyMatch(Json::isHalf);
  }

  private static boolean isHalf(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }

  /** Returns a value in which each text that would be written with replacements is an object. */
  public static Object withExactTexts(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> exact = new LinkedHashMap<>();
      map.forEach((key, part) -> exact.put(key, part == null ? null : withExactTexts(part)));
      return exact;
    } else if (value instanceof Iterable<?> items) {
      List<@Nullable Object> exact = new ArrayList<>();
      items.forEach(it -> exact.add(it == null ? null : withExactTexts(it)));
      return exact;
    } else if (value instanceof String text && hasHalves(text)) {
      StringBuilder units = new StringBuilder();
      text.chars().forEach(it -> units.append(HexFormat.of().toHexDigits((char) it)));
      return Map.of("$utf16", units.toString());
    }
    return value;
  }

  /** Escapes each character that is not visible, which includes each surrogate. */
  private static final class InvisibleEscapes extends CharacterEscapes {
    private static final long serialVersionUID = 1;

    private final int[] ascii = standardAsciiEscapesForJSON();

    InvisibleEscapes() {
      Arrays.fill(ascii, 0, ' ', ESCAPE_CUSTOM);
      ascii[0x7F] = ESCAPE_CUSTOM;
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return ascii;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int unit) {
      return TerminalText.isVisible(unit)
          ? null
          : new SerializedString("\\u" + HexFormat.of().toHexDigits((char) unit));
    }
  }
}
