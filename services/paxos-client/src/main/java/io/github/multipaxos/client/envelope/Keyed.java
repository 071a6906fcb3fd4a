package io.github.multipaxos.client.envelope;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.request.Command;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A command with an idempotency key (rule SV6). It travels in place of the application's command,
 * so whoever passes a request to the application must take {@link #inner} first.
 *
 * @param logged the bytes from which the command was decoded, without the order of its plain sets
 *     and maps; null if it was not decoded
 */
public record Keyed(String key, long retentionMillis, Object command, @Nullable Bytes logged) {

  private static final int MAX_CHARS = 255;
  private static final Duration MAX_RETENTION = Duration.ofDays(30);

  /** Returns the application's own part of a request. */
  @SuppressWarnings("unchecked") // the command has the type that the request pretends to have
  public static <C> C inner(C request) {
    return request instanceof Keyed keyed ? (C) keyed.command : request;
  }

  /** Returns why a member does not admit this request, or null. The key may be a secret. */
  public @Nullable String problem() {
    int length = key.codePointCount(0, key.length());
    if (length < 1 || length > MAX_CHARS) {
      return "an idempotency key has 1 to "
          + MAX_CHARS
          + " characters, but this one has "
          + length
          + "; use a random UUID";
    } else if (retentionMillis < 1 || retentionMillis > MAX_RETENTION.toMillis()) {
      return "the retention of an idempotency key is "
          + Duration.ofMillis(retentionMillis)
          + "; choose one from a millisecond to 30 days";
    }
    return command instanceof Command
        ? null
        : "only a Command can have an idempotency key; send this request without one";
  }

  @Override
  public String toString() {
    return command.toString();
  }
}
