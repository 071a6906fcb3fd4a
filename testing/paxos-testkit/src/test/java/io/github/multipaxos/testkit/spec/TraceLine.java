package io.github.multipaxos.testkit.spec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One event of a trace, as a line of JSON. Its fields are numbers, words, or lists of words. */
final class TraceLine {

  private static final JsonFactory JSON = new JsonFactory();

  private final Map<String, Object> fields = new LinkedHashMap<>();

  private TraceLine() {}

  TraceLine(String event) {
    fields.put("event", event);
  }

  static TraceLine of(String event, NodeId node) {
    return new TraceLine(event).with("node", node.value());
  }

  TraceLine with(String name, Object value) {
    fields.put(name, value);
    return this;
  }

  String event() {
    return word("event");
  }

  boolean has(String name) {
    return fields.containsKey(name);
  }

  String word(String name) {
    return field(name, String.class);
  }

  long number(String name) {
    return field(name, Number.class).longValue();
  }

  List<String> words(String name) {
    List<String> words = new ArrayList<>();
    for (Object word : field(name, List.class)) {
      words.add((String) word);
    }
    return words;
  }

  private <T> T field(String name, Class<T> type) {
    Object value = fields.get(name);
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException("field \"" + name + "\" is missing or has the wrong type");
    }
    return type.cast(value);
  }

  /** Parses a line. Returns nothing if it is not an event. */
  static Optional<TraceLine> parse(String text) {
    TraceLine line = new TraceLine();
    try (JsonParser json = JSON.createParser(text)) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        line.fields.put(name, value(json));
      }
      return json.nextToken() == null && line.has("event") ? Optional.of(line) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Object value(JsonParser json) throws IOException {
    if (!json.isExpectedStartArrayToken()) {
      return json.hasToken(JsonToken.VALUE_STRING) ? json.getText() : json.getLongValue();
    }
    List<String> words = new ArrayList<>();
    while (json.nextToken() == JsonToken.VALUE_STRING) {
      words.add(json.getText());
    }
    return words;
  }

  @Override
  public String toString() {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      for (String name : fields.keySet()) {
        json.writeFieldName(name);
        if (fields.get(name) instanceof List<?> words) {
          json.writeArray(words.toArray(new String[0]), 0, words.size());
        } else if (fields.get(name) instanceof Number number) {
          json.writeNumber(number.longValue());
        } else {
          json.writeString(fields.get(name).toString());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
