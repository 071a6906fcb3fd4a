package io.github.multipaxos.operations;

import static io.github.multipaxos.operations.StateReport.number;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.operations.text.TerminalText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The migrations of one group as a node sees them, as JSON and as text. */
final class MigrationReport {

  /** The first of these that a group has is its summary. */
  private enum State {
    STALLED,
    RUNNING,
    WAITING,
    FINISHED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One migration.
   *
   * @param neededBy the members that may still need the code of a finished one
   * @param isPast whether it is finished and no longer of interest to an operator
   */
  private record Line(
      MigrationProgress progress,
      State state,
      String note,
      List<NodeId> neededBy,
      boolean isPast) {}

  private static final List<String> COLUMNS =
      List.of("MIGRATION OF", "VERSION", "STATE", "ROWS DONE", "ROWS LEFT", "NOTE");

  private static final String WHEN =
      ": by default 5 min after all members are upgraded, or with 'paxos members --all upgrade'";

  private final NodeDetails details;
  private final List<Line> lines = new ArrayList<>();

  MigrationReport(NodeDetails details) {
    this.details = details;
    MigrationProgress first = null;
    for (MigrationProgress its : details.statistics().migrations()) {
      if (its.finishedSlot() > 0) {
        lines.add(finished(its));
      } else {
        lines.add(unfinished(its, first));
        first = first == null ? its : first;
      }
    }
  }

  private Line unfinished(MigrationProgress its, @Nullable MigrationProgress earlier) {
    Versions used = details.members().versions();
    State state = State.WAITING;
    String note;
    if (its.version() > used.commands()) {
      note = "begins when the cluster uses command version " + its.version() + WHEN;
    } else if (earlier != null) {
      note = "begins after that of " + earlier.table() + " to version " + earlier.version();
    } else if (details.warnings().stream()
        .anyMatch(it -> it.code().equals(NodeWarning.MIGRATION_STALLED))) {
      state = State.STALLED;
      note = "see the warning " + NodeWarning.MIGRATION_STALLED;
    } else {
      state = State.RUNNING;
      note = its.timeLeft().map(it -> "about " + time(it) + " left").orElse("time left unknown");
    }
    return new Line(its, state, note, List.of(), false);
  }

  private Line finished(MigrationProgress its) {
    if (!its.isDeclared()) {
      return new Line(its, State.FINISHED, "its code has been deleted", List.of(), true);
    }
    Map<NodeId, Long> slots = details.snapshotSlots();
    List<NodeId> neededBy =
        details.members().members().entrySet().stream()
            .filter(it -> !it.getValue().isWitness()) // It runs no code of the application.
            .map(Map.Entry::getKey)
            .filter(it -> slots.getOrDefault(it, 0L) < its.finishedSlot())
            .toList();
    List<NodeId> behind = neededBy.stream().filter(slots::containsKey).toList();
    List<NodeId> unheard = neededBy.stream().filter(it -> !slots.containsKey(it)).toList();
    boolean hasSuccessor =
        details.statistics().migrations().stream()
            .anyMatch(it -> it.version() > its.version() && it.finishedSlot() > 0);
    String note =
        neededBy.isEmpty()
            ? "its code may be deleted: all members have a snapshot of its end"
            : "keep its code until all members have a snapshot of slot "
                + number(its.finishedSlot())
                + " or later"
                + (behind.isEmpty() ? "" : "; run 'paxos snapshot' on " + nodes(behind))
                + (unheard.isEmpty() ? "" : "; no report from " + nodes(unheard));
    return new Line(its, State.FINISHED, note, neededBy, hasSuccessor && behind.isEmpty());
  }

  List<Map<String, Object>> json() {
    return lines.stream().map(MigrationReport::json).toList();
  }

  private static Map<String, Object> json(Line line) {
    MigrationProgress its = line.progress;
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("table", its.table());
    json.put("version", its.version());
    json.put("state", line.state.word());
    json.put("rowsDone", its.rowsDone());
    json.put("rowsLeft", its.rowsLeft());
    if (line.state == State.RUNNING) {
      its.timeLeft().ifPresent(it -> json.put("timeLeftMillis", it.toMillis()));
    } else if (line.state == State.FINISHED) {
      json.put("finishedSlot", its.finishedSlot());
      json.put("neededBy", line.neededBy.stream().map(NodeId::value).toList());
    }
    json.put("past", line.isPast);
    json.put("note", line.note);
    return json;
  }

  /** Returns a table without the past migrations; an empty text if there are no others. */
  String text() {
    List<List<String>> rows =
        lines.stream().filter(it -> !it.isPast).map(MigrationReport::cells).toList();
    return rows.isEmpty() ? "" : "\n" + TerminalText.table(COLUMNS, rows);
  }

  private static List<String> cells(Line line) {
    return List.of(
        line.progress.table(),
        String.valueOf(line.progress.version()),
        line.state.word(),
        number(line.progress.rowsDone()),
        number(line.progress.rowsLeft()),
        line.note);
  }

  /** Returns a few words for the list of a host's groups; empty if all migrations are past. */
  Optional<String> summary() {
    String finished =
        lines.stream().allMatch(it -> it.neededBy.isEmpty()) ? "code may go" : "code needed";
    return lines.stream()
        .filter(it -> !it.isPast)
        .map(Line::state)
        .min(Comparator.naturalOrder())
        .map(it -> it == State.FINISHED ? finished : it.word());
  }

  private static String nodes(List<NodeId> nodes) {
    return nodes.stream()
        .map(NodeId::toString)
        .collect(Collectors.joining(", ", nodes.size() == 1 ? "node " : "nodes ", ""));
  }

  private static String time(Duration left) {
    if (left.toMinutes() < 2) {
      return Math.max(1, left.toSeconds()) + " s";
    }
    return left.toHours() < 2
        ? left.toMinutes() + " min"
        : left.toHours() + " h " + left.toMinutesPart() + " min";
  }
}
