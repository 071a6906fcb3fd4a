package io.github.multipaxos.operations;

import io.github.multipaxos.operations.text.TerminalText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tables that an application adds to the status. Its code never runs on the thread of a
 * request, which a probe may need and which is interrupted then.
 */
final class StatusTables implements AutoCloseable {

  private static final int ROWS = 200;
  private static final int CELL_LENGTH = 200;
  private static final long WAIT_NANOS = 500_000_000;

  private final List<Table> tables = new CopyOnWriteArrayList<>();
  private final Set<String> offered = new HashSet<>();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          task -> {
            Thread thread = new Thread(task, "paxos-operations-table");
            thread.setDaemon(true);
            return thread;
          });

  /**
   * What a table shows.
   *
   * @param more how many rows are left out
   * @param problem why there are no rows; empty if nothing is wrong
   */
  record Content(
      String title, List<String> columns, List<List<String>> rows, int more, String problem) {

    Content shownTo(Audience audience) {
      return problem.isEmpty()
          ? this
          : new Content(title, columns, rows, more, audience.quote(problem));
    }

    Map<String, Object> json() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("title", title);
      json.put("columns", columns);
      json.put("rows", rows);
      json.put("more", more);
      if (!problem.isEmpty()) {
        json.put("problem", problem);
      }
      return json;
    }

    String text() {
      if (rows.isEmpty()) {
        String why = problem.isEmpty() ? "none" : "not available: " + problem;
        return TerminalText.line(title + ": " + why) + "\n";
      }
      List<String> heading = columns.stream().map(it -> it.toUpperCase(Locale.ROOT)).toList();
      return TerminalText.line(title)
          + ":\n"
          + TerminalText.table(heading, rows)
          + (more == 0 ? "" : "and " + more + " more\n");
    }
  }

  synchronized void add(String title, List<String> columns, Supplier<List<List<String>>> rows) {
    Objects.requireNonNull(title, "title");
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("the table '" + title + "' needs at least one column");
    }
    if (offered.remove(title)) {
      tables.removeIf(it -> it.title.equals(title));
    } else if (has(title)) {
      throw new IllegalArgumentException(
          "the status has a table '" + title + "' already; choose another title");
    }
    tables.add(new Table(title, List.copyOf(columns), Objects.requireNonNull(rows, "rows")));
  }

  /** Adds a table of the library, which gives way to one of the application with that title. */
  synchronized void offer(String title, List<String> columns, Supplier<List<List<String>>> rows) {
    if (!has(title)) {
      add(title, columns, rows);
      offered.add(title);
    }
  }

  /** Reads the tables. A problem may be the message of an exception of the application. */
  List<Content> read(Audience audience) {
    return read().stream().map(it -> it.shownTo(audience)).toList();
  }

  private boolean has(String title) {
    return tables.stream().anyMatch(it -> it.title.equals(title));
  }

  /** Returns the tables as they are now. Waits for all of them at the same time. */
  List<Content> read() {
    long deadline = System.nanoTime() + WAIT_NANOS;
    Map<Table, Future<Content>> reads = new LinkedHashMap<>();
    tables.forEach(it -> reads.put(it, it.read()));
    List<Content> contents = new ArrayList<>();
    reads.forEach((table, read) -> contents.add(table.await(read, deadline)));
    return contents;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private final class Table {
    private final String title;
    private final List<String> columns;
    private final Supplier<List<List<String>>> rows;
    private @Nullable Future<Content> last;

    Table(String title, List<String> columns, Supplier<List<List<String>>> rows) {
      this.title = title;
      this.columns = columns;
      this.rows = rows;
    }

    /** Requests share a call that still runs, so a supplier that hangs costs one thread. */
    synchronized Future<Content> read() {
      if (last == null || last.isDone()) {
        last = CompletableFuture.supplyAsync(this::content, threads);
      }
      return last;
    }

    private Content content() {
      List<List<String>> all = rows.get();
      List<List<String>> shown = all.stream().limit(ROWS).map(this::cells).toList();
      return new Content(title, columns, shown, all.size() - shown.size(), "");
    }

    private List<String> cells(List<String> row) {
      if (row.size() != columns.size()) {
        throw new IllegalArgumentException(
            "a row has " + row.size() + " cells for " + columns.size() + " columns");
      }
      return row.stream().map(it -> shortened(String.valueOf(it))).toList();
    }

    Content await(Future<Content> read, long deadline) {
      String problem = "the application did not answer in time";
      try {
        return read.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        problem = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (TimeoutException e) {
        // the call goes on, and may answer the next request
      }
      return new Content(title, columns, List.of(), 0, shortened(problem));
    }
  }

  private static String shortened(String text) {
    return text.length() > CELL_LENGTH ? text.substring(0, CELL_LENGTH - 1) + "…" : text;
  }
}
