package io.github.multipaxos.client.port;

import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks a {@link RowSource} for rows. All names and keys are as a person has typed them.
 *
 * @param index the index whose values the prefix and the bounds refer to; null for the table's keys
 * @param key the key of {@link Action#ROW}; null for a component without keys
 * @param from the inclusive lower bound
 * @param to the exclusive upper bound
 * @param after the {@link RowSource.Page#next} or {@link RowSource.Page#previous} of another page
 * @param limit the most rows of the page; a count ignores it
 * @param format how the rows are shown
 * @param json turns a text into maps, lists and texts, with each number or boolean as its text. It
 *     returns null if the text is not JSON
 */
@SuppressWarnings("ArrayRecordComponent") // requests are never compared
public record RowRequest(
    Action action,
    String table,
    @Nullable String index,
    @Nullable String key,
    @Nullable String prefix,
    @Nullable String from,
    @Nullable String to,
    byte @Nullable [] after,
    boolean isDescending,
    int limit,
    Format format,
    Function<String, @Nullable Object> json) {

  /** What is asked for. */
  public enum Action {
    ROW,
    ROWS,
    COUNT;

    /** Returns the last part of the path that asks for this. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The forms of keys and values. */
  public enum Format {
    /** As an export has them. */
    EXPORT,
    /** As the results of calls over HTTP have them. */
    PLAIN,
    /** Likewise, and the page names the columns. */
    CSV
  }

  /** Leaves out all that was typed, because that may be users' data. */
  @Override
  public String toString() {
    return "RowRequest[" + action + "]";
  }
}
