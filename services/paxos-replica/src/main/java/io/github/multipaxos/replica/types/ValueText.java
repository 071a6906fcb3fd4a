package io.github.multipaxos.replica.types;

/** Quotes a command, a key or a row of the application in a message. */
public final class ValueText {

  private static final int MAX_CHARS = 500;

  private ValueText() {}

  /** The text comes from users, and must not control the terminal that shows the report. */
  public static String quote(Object value) {
    String text = value.toString();
    String head = text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "…" : text;
    return head.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]", " ");
  }
}
