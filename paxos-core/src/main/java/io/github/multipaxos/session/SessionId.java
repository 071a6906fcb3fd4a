package io.github.multipaxos.session;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a session: the slot in which it was opened, and its index among the sessions opened in
 * that slot. A slot is applied only once, so ids are unique, even across leader changes and
 * restarts.
 *
 * @param slot the slot of the command that opened the session; at least 1
 * @param index the index among the sessions opened in that slot, starting at 0
 */
public record SessionId(long slot, int index) implements Comparable<SessionId> {

  private static final Pattern FORM = Pattern.compile("([0-9]{1,18})-([0-9]{1,9})");

  /** Checks that the slot is at least 1 and the index is not negative. */
  public SessionId {
    if (slot < 1 || index < 0) {
      throw new IllegalArgumentException(
          "session id must have a slot of at least 1 and an index of at least 0, was "
              + slot
              + "-"
              + index);
    }
  }

  /**
   * Parses the format that {@link #toString} returns.
   *
   * @throws IllegalArgumentException if the text has another format
   */
  public static SessionId parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("session id must look like 1841-0, was '" + text + "'");
    }
    return new SessionId(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2)));
  }

  @Override
  public int compareTo(SessionId other) {
    int bySlot = Long.compare(slot, other.slot);
    return bySlot != 0 ? bySlot : Integer.compare(index, other.index);
  }

  /** Returns the slot and the index, for instance {@code 1841-0}. */
  @Override
  public String toString() {
    return slot + "-" + index;
  }
}
