package io.github.multipaxos.client.logic;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The two headers of W3C Trace Context. They travel beside a request, and never in its payload.
 *
 * @param parent a well-formed {@code traceparent}
 * @param state the {@code tracestate}; empty if there is none
 */
public record TraceHeaders(String parent, String state) {

  public static final int PARENT_CHARS = 55;

  /** What the standard asks every vendor to pass on. */
  public static final int MAX_STATE_CHARS = 512;

  private static final Pattern PARENT =
      Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");

  private static final Pattern STATE = Pattern.compile("[\\t -~]{0," + MAX_STATE_CHARS + "}");

  /** Returns null if the parent is absent or malformed. Leaves out a malformed or long state. */
  public static @Nullable TraceHeaders of(@Nullable String parent, @Nullable String state) {
    if (parent == null || !PARENT.matcher(parent).matches()) {
      return null;
    }
    return new TraceHeaders(parent, state != null && STATE.matcher(state).matches() ? state : "");
  }
}
