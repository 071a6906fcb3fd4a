package io.github.multipaxos.operations;

import java.nio.charset.StandardCharsets;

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
}
