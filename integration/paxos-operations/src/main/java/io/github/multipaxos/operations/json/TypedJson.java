package io.github.multipaxos.operations.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the JSON of a key that a person has typed. */
public final class TypedJson {
  private static final int MAX_DEPTH = 32;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  private TypedJson() {}

  /**
   * Returns maps, lists, texts and nulls, with each number and boolean as its text. Returns null if
   * the text is not one value of JSON, has a name twice, or is nested more than 32 deep.
   */
  public static @Nullable Object read(String text) {
    try (JsonParser in = FACTORY.createParser(text)) {
      Object value = valueAt(in.nextToken(), in, 0);
      return in.nextToken() == null ? value : null;
    } catch (IOException e) {
      return null;
    }
  }

  private static @Nullable Object valueAt(@Nullable JsonToken token, JsonParser in, int depth)
      throws IOException {
    if (token == null || depth > MAX_DEPTH) {
      throw new IOException("the value is cut off, or nested too deeply");
    } else if (token == JsonToken.START_ARRAY) {
      List<@Nullable Object> elements = new ArrayList<>();
      for (JsonToken next = in.nextToken(); next != JsonToken.END_ARRAY; next = in.nextToken()) {
        elements.add(valueAt(next, in, depth + 1));
      }
      return elements;
    } else if (token == JsonToken.START_OBJECT) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        if (fields.containsKey(name)) {
          throw new IOException("a name is there twice");
        }
        fields.put(name, valueAt(in.nextToken(), in, depth + 1));
      }
      return fields;
    }
    return token == JsonToken.VALUE_NULL ? null : in.getText();
  }
}
