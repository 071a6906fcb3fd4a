package io.github.multipaxos.cli.file;

import io.github.multipaxos.operations.text.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds among the rows of an export the migrations that have begun, and have not finished. */
final class UnfinishedMigrations {

  private final List<Map<?, ?>> keys = new ArrayList<>();

  /** Looks at a row. The names in it are those under which a {@code TableMachine} stores them. */
  void see(Map<String, @Nullable Object> row) {
    if ("paxos:migrations".equals(row.get("table"))
        && row.get("key") instanceof Map<?, ?> key
        && row.get("value") instanceof Map<?, ?> cursor
        && cursor.get("finishedSlot") instanceof Number slot
        && slot.longValue() == 0) {
      keys.add(key);
    }
  }

  /** Adds their tables and versions to an object of JSON, if there are any. */
  void addTo(Map<String, Object> json) {
    if (!keys.isEmpty()) {
      json.put("unfinishedMigrations", keys);
    }
  }

  /** Returns a sentence about each. */
  List<String> notes() {
    return keys.stream()
        .map(
            it ->
                TerminalText.line(
                    ("the migration of '%s' to command version %s is unfinished, so the export has"
                            + " rows in the old and in the new form; for one form, export a backup"
                            + " from after its end, which 'paxos status' shows")
                        .formatted(it.get("table"), it.get("version"))))
        .toList();
  }
}
