package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.RowRequest;
import io.github.multipaxos.client.port.RowRequest.Action;
import io.github.multipaxos.client.port.RowRequest.Format;
import io.github.multipaxos.operations.json.TypedJson;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the query of a request for rows. It refuses what it does not know, because an ignored
 * parameter would give other rows than were asked for.
 */
final class RowParameters {

  /** A longer position would not fit into the next request, which may have 128 KiB. */
  private static final int MAX_POSITION_BYTES = 96 << 10;

  /** Stands for such a position in the header. No text in Base64 has a dot. */
  private static final String TOO_LONG = "too.long";

  private static final int DEFAULT_LIMIT = 100;

  private RowParameters() {}

  /** Returns the request, or throws an {@link IllegalArgumentException}. */
  static RowRequest parse(Action action, String table, String query) {
    Map<String, String> given = split(query, namesOf(action));
    return new RowRequest(
        action,
        table,
        given.get("index"),
        given.get("key"),
        given.get("prefix"),
        given.get("from"),
        given.get("to"),
        positionOf(given.get("after")),
        isReverse(given.get("reverse")),
        limitOf(given.get("limit")),
        formatOf(given.get("format")),
        TypedJson::read);
  }

  private static List<String> namesOf(Action action) {
    return switch (action) {
      case ROW -> List.of("key", "format");
      case ROWS -> List.of("index", "prefix", "from", "to", "after", "reverse", "limit", "format");
      case COUNT -> List.of("index", "prefix", "from", "to", "after", "reverse");
    };
  }

  private static Map<String, String> split(String query, List<String> names) {
    Map<String, String> given = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      String name = parts[0].toLowerCase(Locale.ROOT);
      if (pair.isEmpty()) {
        continue;
      }
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "a parameter is unknown; this path takes " + String.join(", ", names));
      } else if (given.put(name, parts.length == 1 ? "" : decode(parts[1])) != null) {
        throw new IllegalArgumentException("the parameter " + name + " is given twice; remove one");
      }
    }
    return given;
  }

  /** Each character of a request is one byte, also where a client has not encoded its UTF-8. */
  private static String decode(String encoded) {
    String bytes = URLDecoder.decode(encoded, StandardCharsets.ISO_8859_1);
    return Exchange.utf8(bytes, "a parameter is not UTF-8; encode it as that");
  }

  static String textOf(byte[] position) {
    return position.length > MAX_POSITION_BYTES
        ? TOO_LONG
        : Base64.getUrlEncoder().withoutPadding().encodeToString(position);
  }

  private static byte @Nullable [] positionOf(@Nullable String text) {
    if (TOO_LONG.equals(text)) {
      throw new IllegalStateException(
          "a scan cannot go on after so long a key or indexed value; begin at a key beyond the last"
              + " row, or run 'paxos backup' and then 'paxos export' on that file");
    }
    try {
      return text == null || text.isBlank() ? null : Base64.getUrlDecoder().decode(text.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'after' takes the header Paxos-Next of the previous page; to begin at a key, use 'from'",
          e);
    }
  }

  private static boolean isReverse(@Nullable String text) {
    if (text != null && !text.matches("(?i)|true|false|1|0")) {
      throw new IllegalArgumentException("'reverse' is true or false");
    }
    return text != null && !text.matches("(?i)false|0");
  }

  private static Format formatOf(@Nullable String text) {
    if (text != null && !text.matches("(?i)plain|csv")) {
      throw new IllegalArgumentException("'format' is plain or csv");
    }
    return text == null ? Format.EXPORT : Format.valueOf(text.toUpperCase(Locale.ROOT));
  }

  private static int limitOf(@Nullable String text) {
    if (text != null && !text.matches("0*[1-9][0-9]{0,17}")) {
      throw new IllegalArgumentException("'limit' is a number of rows, at least 1");
    }
    return text == null ? DEFAULT_LIMIT : (int) Math.min(Long.parseLong(text), Integer.MAX_VALUE);
  }
}
