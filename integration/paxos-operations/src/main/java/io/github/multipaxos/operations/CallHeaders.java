package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.CallSource.Headers;
import io.github.multipaxos.text.parse.Values;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the headers of a call. No message quotes a key, which may be a secret. */
final class CallHeaders {

  static final String KEY = "Idempotency-Key";
  static final String RETENTION = "Paxos-Key-Retention";

  private static final Duration DEFAULT_RETENTION = Duration.ofDays(1);

  /** More than the longest key has in its longest form. */
  private static final int MAX_CHARS = 4096;

  /** The string and the display string of RFC 9651. */
  private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]|\\\\[\"\\\\])*+\"");

  private static final Pattern ENCODED = Pattern.compile("%\"(?:[^\"%]|%[0-9a-fA-F]{2})*+\"");

  /** Other services take a key under these names. Ignoring one would let a repeat run again. */
  private static final Pattern LIKE_KEY = Pattern.compile("(?i)(x[-_])?idempotency[-_]?key");

  private CallHeaders() {}

  /**
   * Returns the headers of a call.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  static Headers of(Exchange exchange) {
    String key = single(exchange, KEY);
    String retention = single(exchange, RETENTION);
    if (key == null && exchange.headerNames().stream().anyMatch(LIKE_KEY.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "the header of the key has another name; name it exactly " + KEY);
    } else if (key == null && retention != null) {
      throw new IllegalArgumentException(
          RETENTION + " has no effect without " + KEY + "; add a key");
    }
    return new Headers(
        key == null ? null : keyOf(key),
        retention == null ? DEFAULT_RETENTION : retentionOf(retention),
        exchange.header("traceparent"),
        exchange.header("tracestate"));
  }

  private static @Nullable String single(Exchange exchange, String name) {
    List<String> values = exchange.headers(name);
    if (values.size() > 1) {
      throw new IllegalArgumentException(name + " is there more than once; send one");
    } else if (values.size() == 1 && values.get(0).length() > MAX_CHARS) {
      throw new IllegalArgumentException(name + " is too long; send a shorter one");
    }
    return values.isEmpty() ? null : values.get(0);
  }

  /** Returns the key that Java would pass. The header has one character for each byte. */
  private static String keyOf(String header) {
    String bytes = header;
    if (QUOTED.matcher(header).matches()) {
      bytes = header.substring(1, header.length() - 1).replaceAll("\\\\(.)", "$1");
    } else if (ENCODED.matcher(header).matches()) {
      String inner = header.substring(2, header.length() - 1).replace("+", "%2B");
      bytes = URLDecoder.decode(inner, StandardCharsets.ISO_8859_1);
    } else if (header.startsWith("\"") || header.startsWith("%\"")) {
      throw new IllegalArgumentException(
          KEY + " begins with a quote, but is not one quoted text; send the key without quotes");
    } else if (header.contains(",")) { // Node.js and proxies join two headers so.
      throw new IllegalArgumentException(
          KEY + " has a comma, so it may be two keys; send one, in quotes if it has a comma");
    }
    return Exchange.utf8(
        bytes, KEY + " is not UTF-8; send it in UTF-8, or percent-encode it as in %\"caf%c3%a9\"");
  }

  private static Duration retentionOf(String header) {
    try {
      return Values.duration(header);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(RETENTION + ": " + e.getMessage(), e);
    }
  }
}
