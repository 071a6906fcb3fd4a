package io.github.multipaxos.cli.file;

import io.github.multipaxos.cli.file.CommandContent.Content;
import io.github.multipaxos.cli.file.RecordPrinter.RecordFilter;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.replicated.CommandTrail;
import io.github.multipaxos.node.replicated.CommandTrail.Fate;
import io.github.multipaxos.session.SessionCommand;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the selected commands of a log as JSON Lines, each with what has become of it. */
final class CommandPrinter implements LogVisitor, SlotOrder.Slots {

  private static final int LINES_BETWEEN_CHECKS = 256;

  private final PrintWriter out;
  private final JsonOption json;
  private final RecordFilter slots;
  private final CommandSelection selection;
  private final CommandContent contents;
  private final CommandTrail trail;
  private final SessionRetries retries = new SessionRetries();
  private long firstSlot = Long.MAX_VALUE;
  private long lastSlot;
  private long printed;
  private boolean hasComparedBounds;
  private boolean isOutputClosed;

  CommandPrinter(
      PrintWriter out,
      JsonOption json,
      RecordFilter slots,
      CommandSelection selection,
      CommandContent contents,
      CommandTrail trail) {
    this.out = out;
    this.json = json;
    this.slots = slots;
    this.selection = selection;
    this.contents = contents;
    this.trail = trail;
  }

  /** The slot of a command, and its replicated time or a lower bound of that. */
  private record Place(long slot, long timeMillis, boolean isExact) {}

  @Override
  public void slot(long slot, Decree decree, boolean isChosen) {
    firstSlot = Math.min(firstSlot, slot);
    lastSlot = Math.max(lastSlot, slot);
    if (isChosen && slot > trail.slot()) {
      trail.follow(
          slot,
          decree,
          (command, fate) ->
              print(new Place(slot, trail.timeMillis(), trail.isExact()), command, fate));
    } else if (decree instanceof Decree.CommandBatch batch) {
      Place place = new Place(slot, batch.clockMillis(), false);
      for (Command command : batch.commands()) {
        if (CommandTrail.isAnnouncement(command)) {
          trail.noteNames(command);
        } else {
          print(place, command, isChosen ? Fate.UNKNOWN : null);
        }
      }
    }
  }

  /** Prints a command if it is selected. Its fate is null unless it is known to be chosen. */
  private void print(Place place, Command command, @Nullable Fate fate) {
    if (!wantsMore()) {
      return;
    }
    Content content =
        contents.read(command.payload().buffer(), trail.namesOf(command.id().origin()));
    String status = statusOf(fate, content);
    if (place.slot < slots.firstSlot()
        || place.slot > slots.throughSlot()
        || (content.isRoutine() && !selection.hasTicks())) {
      return;
    }
    Instant time = Instant.ofEpochMilli(place.timeMillis);
    hasComparedBounds |= selection.hasTimes() && !place.isExact;
    if (!selection.includes(time)) {
      return;
    }
    Map<String, @Nullable Object> data = new LinkedHashMap<>();
    data.put("slot", place.slot);
    data.put(place.isExact ? "time" : "timeAtLeast", TextFormat.time(time));
    data.put("status", status);
    data.put("id", command.id().toString());
    data.putAll(content.fields());
    if (slots.payload()) {
      data.put("payload", HexFormat.of().formatHex(command.payload().toArray()));
    }
    String line = json.text(data);
    if (selection.includes(line, content.fields())) {
      out.println(line);
      isOutputClosed = ++printed % LINES_BETWEEN_CHECKS == 0 && out.checkError();
    }
  }

  private String statusOf(@Nullable Fate fate, Content content) {
    if (fate == null) {
      return "voted";
    }
    return switch (fate) {
      case DUPLICATE -> "duplicate";
      case DROPPED -> "dropped";
      case SKIPPED -> "skipped";
      case PASSED, UNKNOWN -> {
        if (content.envelope() instanceof SessionCommand.Exec<?> exec && retries.isRetry(exec)) {
          yield "retry";
        }
        yield fate == Fate.PASSED ? "chosen" : "unchecked";
      }
    };
  }

  @Override
  public void finding(LogFinding finding) {
    out.println(json.text(LocatedFinding.data(finding)));
  }

  boolean isAtLimit() {
    return printed >= slots.limit();
  }

  @Override
  public boolean wantsMore() {
    return !isAtLimit() && !isOutputClosed;
  }

  /** Returns what the reader of the commands must know about the search. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (wantsMore()) {
      notes.add(
          TextFormat.count(printed, "command")
              + (lastSlot == 0
                  ? "; the log has no slots"
                  : "; the log has " + TextFormat.slots(firstSlot, lastSlot))
              + (lastSlot > 0 && firstSlot > 1
                  ? ", and a snapshot has replaced the earlier ones"
                  : ""));
    }
    if (hasComparedBounds) {
      notes.add("commands whose exact time is unknown were selected by their timeAtLeast");
    }
    return notes;
  }
}
