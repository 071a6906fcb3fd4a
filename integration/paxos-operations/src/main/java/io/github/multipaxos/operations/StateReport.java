package io.github.multipaxos.operations;

import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.StateStatistics.Failures;
import io.github.multipaxos.StateStatistics.TableSize;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.operations.text.TerminalText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The {@link StateStatistics} in the status of a node, as JSON and as text. */
final class StateReport {

  private StateReport() {}

  static Map<String, Object> json(StateStatistics state, RequestTimes times) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("snapshotBytes", state.snapshotBytes());
    json.put("store", state.store());
    json.put("diskBytes", state.diskBytes());
    json.put("lastRestoreMillis", state.lastRestore().toMillis());
    json.put("tables", state.tables().stream().map(StateReport::json).toList());
    json.put("indexes", state.indexes().stream().map(StateReport::json).toList());
    json.put("failures", state.failures().stream().map(StateReport::json).toList());
    json.put("requests", new RequestReport(times).json());
    return json;
  }

  private static Map<String, Object> json(TableSize table) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", table.name());
    json.put("rows", table.rows());
    json.put("bytes", table.bytes());
    return json;
  }

  private static Map<String, Object> json(Failures failures) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("command", failures.command());
    json.put("exception", failures.exception());
    json.put("count", failures.count());
    return json;
  }

  /** Leaves out the parts that are empty. */
  static String text(StateStatistics state, RequestTimes times) {
    long snapshot = state.snapshotBytes();
    return (snapshot == 0 ? "" : "newest snapshot: " + number(snapshot) + " bytes\n")
        + store(state)
        + sizes("TABLE", state.tables())
        + sizes("INDEX", state.indexes())
        + table(
            List.of("FAILED COMMAND", "EXCEPTION", "COUNT"),
            state.failures().stream()
                .map(it -> List.of(it.command(), it.exception(), number(it.count())))
                .toList())
        + new RequestReport(times).text();
  }

  private static String store(StateStatistics state) {
    return state.store().isEmpty()
        ? ""
        : "store: "
            + state.store()
            + (state.diskBytes() == 0 ? "" : ", " + number(state.diskBytes()) + " bytes in files")
            + (state.lastRestore().isZero()
                ? ""
                : ", restored in " + number(state.lastRestore().toMillis()) + " ms")
            + "\n";
  }

  private static String sizes(String kind, List<TableSize> sizes) {
    return table(
        List.of(kind, "ROWS", "BYTES"),
        sizes.stream()
            .map(it -> List.of(it.name(), number(it.rows()), number(it.bytes())))
            .toList());
  }

  private static String table(List<String> heading, List<List<String>> rows) {
    return rows.isEmpty() ? "" : "\n" + TerminalText.table(heading, rows);
  }

  static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }
}
