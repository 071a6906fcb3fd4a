package io.github.multipaxos.client.port;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tables of a node for its status port (rule SV13). Each read is linearizable, and ends
 * early once its argument {@code isAbandoned} is true. Thread-safe.
 */
public abstract class RowSource {

  /** Returns the name of the group, for the log. */
  public abstract String group();

  /**
   * Describes the components of the state, with the fields that docs/reference/status-port.md
   * lists.
   */
  public abstract CompletableFuture<List<Map<String, Object>>> tables(BooleanSupplier isAbandoned);

  /**
   * Reads one page. The future fails with an {@link IllegalArgumentException} if the request has a
   * wrong name or key.
   */
  public abstract CompletableFuture<Page> read(RowRequest request, BooleanSupplier isAbandoned);

  /**
   * The answer to a request.
   *
   * @param table the present name of the component that was read
   * @param hasDeadlines whether each value is a deadline
   * @param hasColumns whether each value is a record, whose components suit columns
   * @param columns the path within a row to each column of CSV; empty for another format
   * @param rows the rows in the requested format, with the present names; none for a count
   * @param count the number of the rows that were read or counted
   * @param previous where the page before this one begins, if that is read in the other direction;
   *     null if this page has no rows, or is the first of its scan
   * @param next where the next page begins; null if no row follows
   * @param slot the last slot that the read has seen
   */
  @SuppressWarnings("ArrayRecordComponent") // pages are never compared
  public record Page(
      String table,
      boolean hasDeadlines,
      boolean hasColumns,
      List<List<String>> columns,
      List<Map<String, @Nullable Object>> rows,
      long count,
      byte @Nullable [] previous,
      byte @Nullable [] next,
      long slot) {}
}
