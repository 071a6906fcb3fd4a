package io.github.multipaxos.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The constants that {@code client.proto} states. */
public final class Protocol {

  public static final int VERSION = 2;

  public static final String TLS = "TLSv1.3";
  public static final String DEFAULT_USER = "default";
  public static final String MAIN_GROUP = "main";
  public static final int MAX_HELLO_BYTES = 4096;
  public static final int MAX_PREFIX_CHARS = 1024;
  public static final long MAX_TIMEOUT_MILLIS = 60_000;

  /** What a frame of a client may have besides its payload. */
  public static final int ENVELOPE_BYTES = 8192;

  /** The largest result or event: a value of 1 MiB with room for what describes it. */
  public static final int MAX_RESULT_BYTES = BoundedCodec.ANSWER_BYTES;

  public static final int MAX_SLOT_BYTES = 16 << 20;

  /** What an event counts besides its size, so that empty events are bounded too. */
  public static final int EVENT_BYTES = 16;

  /** The opens, keep-alives and closes of a connection that may be in flight beyond all limits. */
  public static final int RESERVED_REQUESTS = 2;

  public static final Wire.Empty EMPTY = Wire.Empty.getDefaultInstance();

  private static final Pattern USER = Pattern.compile("[A-Za-z0-9._@-]{1,64}");
  private static final int MAX_PASSWORD_BYTES = 1024;

  private Protocol() {}

  /** Throws an {@link IllegalArgumentException} unless a Hello can carry these credentials. */
  public static void checkLogin(String user, Secret password) {
    if (!USER.matcher(user).matches()) {
      throw new IllegalArgumentException(
          "the name of a user must be 1 to 64 letters, digits or characters of . _ @ -");
    }
    if (password.isEmpty() || password.reveal().getBytes(UTF_8).length > MAX_PASSWORD_BYTES) {
      throw new IllegalArgumentException(
          "the password of " + user + " must have 1 to " + MAX_PASSWORD_BYTES + " bytes");
    }
  }

  /** Returns why a prefix cannot be watched, or null if it can. */
  public static @Nullable RefusedException refusalOf(String prefix) {
    return prefix.length() <= MAX_PREFIX_CHARS
        ? null
        : RefusedException.invalid(
            "the prefix has " + prefix.length() + " characters; use at most " + MAX_PREFIX_CHARS);
  }
}
