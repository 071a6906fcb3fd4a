package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.tool.TextFormat;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Summarizes the snapshot files that an inspection finds, as text or JSON. */
final class SnapshotStatistics implements LogVisitor {

  private final List<SnapshotFileInfo> complete = new ArrayList<>();
  private final List<SnapshotFileInfo> partial = new ArrayList<>();

  @Override
  public void snapshot(SnapshotFileInfo found) {
    (found.isFetched() ? partial : complete).add(found);
  }

  /**
   * Returns the snapshot counts for the summary line of {@code log verify}; empty if there is
   * neither an intact snapshot nor a partially fetched one.
   */
  String summary() {
    long intact = complete.stream().filter(SnapshotFileInfo::isIntact).count();
    return (intact == 0 ? "" : ", " + TextFormat.count(intact, "snapshot"))
        + (partial.isEmpty() ? "" : ", 1 being fetched");
  }

  /** Returns the number of complete snapshots and their total size. */
  String total() {
    long bytes = complete.stream().mapToLong(SnapshotFileInfo::bytes).sum();
    return complete.isEmpty() ? "none" : complete.size() + ", " + TextFormat.count(bytes, "byte");
  }

  /** Returns the slot of the newest intact snapshot; 0 if there is none. */
  long newestSlot() {
    long slot = 0;
    for (SnapshotFileInfo found : complete) {
      slot = found.isIntact() ? Math.max(slot, found.snapshot().slot()) : slot;
    }
    return slot;
  }

  /** Returns the slot of the newest intact snapshot as text. */
  String newest() {
    long slot = newestSlot();
    return slot == 0 ? "none" : "slot " + slot;
  }

  /** Returns the progress of the incoming snapshot transfer as text, or {@code "none"}. */
  String fetching() {
    return partial.isEmpty() ? "none" : state(partial.get(0));
  }

  private static String state(SnapshotFileInfo found) {
    if (found.snapshot().isNone()) {
      return "unknown slot, "
          + TextFormat.count(found.bytes(), "byte")
          + ", transfer will start again";
    }
    String bytes =
        found.isFetched()
            ? found.bytes() + " of " + TextFormat.count(found.snapshot().bytes(), "byte")
            : TextFormat.count(found.bytes(), "byte");
    return "slot "
        + found.snapshot().slot()
        + ", "
        + bytes
        + (found.isIntact() ? "" : found.isFetched() ? ", transfer will start again" : ", damaged");
  }

  /** Returns the snapshots for JSON output. */
  List<Map<String, Object>> data() {
    return Stream.concat(complete.stream(), partial.stream())
        .map(SnapshotStatistics::dataOf)
        .toList();
  }

  private static Map<String, Object> dataOf(SnapshotFileInfo found) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("snapshot", found.file());
    data.put("slot", found.snapshot().slot());
    data.put("bytes", found.bytes());
    data.put("totalBytes", found.snapshot().bytes());
    data.put("fetching", found.isFetched());
    data.put("intact", found.isIntact());
    return data;
  }

  /** Prints one line per snapshot. */
  void print(PrintWriter out) {
    complete.forEach(found -> print(found, out));
    partial.forEach(found -> print(found, out));
  }

  private static void print(SnapshotFileInfo found, PrintWriter out) {
    out.println(
        Path.of(found.file()).getFileName()
            + ": "
            + state(found)
            + ", checksum "
            + String.format("%08x", found.snapshot().checksum()));
  }
}
