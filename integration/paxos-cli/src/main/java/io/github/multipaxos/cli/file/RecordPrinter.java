package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.node.replicated.CommandTrail;
import io.github.multipaxos.record.LogRecord;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Prints log records, one per line. Prints problems, such as a corrupt record, at their position
 * among the records.
 */
final class RecordPrinter implements LogVisitor {

  private static final int CHUNK_BYTES = 1 << 12;
  private static final int LINES_BETWEEN_CHECKS = 256;

  private final PrintWriter out;
  private final RecordFilter selection;
  private final JsonOption json;
  private final Function<Command, Map<String, @Nullable Object>> content;
  private long printed;
  private boolean isOutputClosed; // the reader of the output has closed it

  /**
   * Creates a printer.
   *
   * @param content returns what the bytes of a command say; nothing if they cannot be read. It is
   *     also called for the announcements that are not printed
   */
  RecordPrinter(
      PrintWriter out,
      RecordFilter selection,
      JsonOption json,
      Function<Command, Map<String, @Nullable Object>> content) {
    this.content = content;
    this.out = out;
    this.json = json;
    this.selection = selection;
  }

  /**
   * Selects the records to print, and how.
   *
   * @param firstSlot the first slot to print; 1 to start at the beginning
   * @param throughSlot the last slot to print
   * @param includesSlotless whether records without a slot are printed too
   * @param limit the maximum number of records to print
   * @param payload whether the bytes of commands are printed
   */
  record RecordFilter(
      long firstSlot, long throughSlot, boolean includesSlotless, long limit, boolean payload) {

    boolean includes(RecordSummary parts) {
      Long slot = parts.slot();
      return slot == null ? includesSlotless : slot >= firstSlot && slot <= throughSlot;
    }
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    RecordSummary parts = RecordSummary.of(record);
    if (!selection.includes(parts)) {
      if (selection.payload()) {
        parts.commands().stream().filter(CommandTrail::isAnnouncement).forEach(content::apply);
      }
      return;
    }
    String file = String.valueOf(Path.of(frame.file()).getFileName());
    if (json.isGiven()) {
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("file", file);
      data.put("offset", offset);
      data.put("frame", frame.sequence());
      parts.addTo(data, selection.payload(), content);
      out.println(json.text(data));
    } else {
      out.println(file + ":" + offset + " #" + frame.sequence() + " " + parts.text());
      if (selection.payload()) {
        parts.commands().forEach(this::print);
      }
    }
    printed++;
    if (printed % LINES_BETWEEN_CHECKS == 0) {
      isOutputClosed = out.checkError();
    }
  }

  private void print(Command command) {
    out.print("  command " + command.id() + ": ");
    ByteBuffer payload = command.payload().buffer();
    byte[] chunk = new byte[CHUNK_BYTES];
    while (payload.hasRemaining()) {
      int bytes = Math.min(chunk.length, payload.remaining());
      payload.get(chunk, 0, bytes);
      out.print(HexFormat.of().formatHex(chunk, 0, bytes));
    }
    out.println();
    Map<String, @Nullable Object> fields = content.apply(command);
    if (!fields.isEmpty()) {
      out.println("    " + json.text(fields));
    }
  }

  @Override
  public void finding(LogFinding finding) {
    if (json.isGiven()) {
      json.print(out, LocatedFinding.data(finding));
    } else {
      out.println(TextFormat.finding(finding));
    }
  }

  boolean isAtLimit() {
    return printed >= selection.limit();
  }

  @Override
  public boolean wantsMore() {
    return !isAtLimit() && !isOutputClosed;
  }
}
