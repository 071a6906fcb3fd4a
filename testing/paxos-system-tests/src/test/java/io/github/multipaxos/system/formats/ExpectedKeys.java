package io.github.multipaxos.system.formats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * What clients were told while a sample was written, from its {@code expected.json}. Each character
 * of a key or value stands for one byte.
 *
 * @param fields the texts of all values, by their path in the file
 */
record ExpectedKeys(Map<String, String> fields) {

  static ExpectedKeys read(Path file, String part) throws IOException {
    Map<String, String> fields = new TreeMap<>();
    try (JsonParser json = new JsonFactory().createParser(file.toFile())) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token.isScalarValue()) {
          fields.put(json.getParsingContext().pathAsPointer().toString(), json.getText());
        }
      }
    }
    return new ExpectedKeys(new ExpectedKeys(fields).below("/" + part + "/"));
  }

  private Map<String, String> below(String prefix) {
    Map<String, String> found = new TreeMap<>();
    fields.forEach(
        (path, text) -> {
          if (path.startsWith(prefix)) {
            found.put(path.substring(prefix.length()), text);
          }
        });
    return found;
  }

  Map<String, String> values() {
    return below("values/");
  }

  /** Returns for the keys that expire when they do, in seconds since 1970. */
  Map<String, String> expires() {
    return below("expires/");
  }

  /** Returns what {@code INCR visits} answered in the session, by sequence number. */
  Map<String, String> results() {
    return below("results/");
  }

  String session() {
    return fields.get("session");
  }

  Instant written() {
    return Instant.ofEpochSecond((long) Double.parseDouble(fields.get("written")));
  }
}
