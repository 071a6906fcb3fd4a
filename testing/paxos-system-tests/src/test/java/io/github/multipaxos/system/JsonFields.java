package io.github.multipaxos.system;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes JSON by the path and the type of each value, such as {@code .members[].node integer}.
 */
final class JsonFields {

  private JsonFields() {}

  /** Returns the fields of any number of JSON values. */
  static Set<String> of(String json) throws IOException {
    Set<String> lines = new TreeSet<>();
    try (JsonParser parser = new JsonFactory().createParser(json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue() || token.isStructStart()) {
          JsonStreamContext context = parser.getParsingContext();
          String path = path(token.isStructStart() ? context.getParent() : context);
          lines.add((path.isEmpty() ? "." : path) + " " + type(token));
        }
      }
    }
    return lines;
  }

  private static String path(JsonStreamContext context) {
    if (context.inRoot()) {
      return "";
    }
    String parent = path(context.getParent());
    if (context.inArray()) {
      return parent + "[]";
    }
    return parent + "." + context.getCurrentName();
  }

  private static String type(JsonToken token) {
    return switch (token) {
      case START_OBJECT -> "object";
      case START_ARRAY -> "array";
      case VALUE_STRING -> "string";
      case VALUE_NUMBER_INT -> "integer";
      case VALUE_NUMBER_FLOAT -> "decimal";
      case VALUE_TRUE, VALUE_FALSE -> "boolean";
      default -> "null";
    };
  }
}
