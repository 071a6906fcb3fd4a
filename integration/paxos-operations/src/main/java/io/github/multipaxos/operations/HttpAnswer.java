package io.github.multipaxos.operations;

import io.github.multipaxos.operations.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An answer to a request.
 *
 * @param code the HTTP status
 * @param type the content type
 * @param body the content
 */
record HttpAnswer(int code, String type, byte[] body) {

  static final String TEXT = "text/plain; charset=utf-8";
  static final String JSON = "application/json";

  HttpAnswer(int code, String type, String body) {
    this(code, type, body.getBytes(StandardCharsets.UTF_8));
  }

  static HttpAnswer text(String body) {
    return new HttpAnswer(200, TEXT, body);
  }

  static HttpAnswer json(Map<String, ?> body) {
    return new HttpAnswer(200, JSON, Json.of(body));
  }
}
