package io.github.multipaxos.logging;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes one line of the similar lines of many groups, such as those of the elections after a lost
 * peer. Lines are similar if they differ only in a reason, or in numbers that name no member. The
 * lines of one group keep their order. Thread-safe.
 */
final class LogSummary {

  /** A line is written when no similar one has come for so long. */
  static final long QUIET_NANOS = 1_000_000_000;

  static final long MAX_DELAY_NANOS = 5 * QUIET_NANOS;

  private static final int NAMED_GROUPS = 5;
  private static final int MAX_KINDS = 1024;
  private static final Pattern DETAILS =
      Pattern.compile("(\\b(?:(?:member|peer|host|by|to|from)=|node )\\d+)|reason=\".*\"|\\d+");

  private final Map<String, Similar> kinds = new LinkedHashMap<>();
  private long taken; // counts the lines

  private static final class Similar {
    final Consumer<String> log;
    final long firstNanos;
    final Map<String, Long> groups = new LinkedHashMap<>(); // each with the number of its line
    String message = ""; // of the first of the groups
    String written = ""; // the group whose line did not wait
    long lastNanos;

    Similar(Consumer<String> log, long nanos) {
      this.log = log;
      this.firstNanos = nanos;
    }

    /** Returns whether one of the groups has logged this line before the other one. */
    boolean precedes(Similar other) {
      return other.groups.entrySet().stream()
          .anyMatch(it -> groups.getOrDefault(it.getKey(), Long.MAX_VALUE) < it.getValue());
    }

    void write() {
      if (!groups.isEmpty()) {
        String named =
            groups.keySet().stream().limit(NAMED_GROUPS).collect(Collectors.joining(","));
        String rest = groups.size() > NAMED_GROUPS ? ",..." : "";
        String count = groups.size() > 1 ? " groups=" + groups.size() : "";
        log.accept(message + " group=" + named + rest + count);
      }
    }
  }

  /**
   * Takes a line. A group that repeats itself gets each of its lines.
   *
   * @param source the logger and the level, which similar lines have in common
   * @param isUrgent whether the first line of its kind is written at once
   * @param log writes a line; must not block
   */
  synchronized void add(
      String source,
      String message,
      String group,
      boolean isUrgent,
      Consumer<String> log,
      long nanos) {
    String kind = source + DETAILS.matcher(message).replaceAll("$1");
    Similar similar = kinds.get(kind);
    if (similar != null && (similar.groups.containsKey(group) || similar.written.equals(group))) {
      write(kind);
      similar = null;
    }
    boolean isFirst = similar == null;
    if (similar == null) {
      if (kinds.size() >= MAX_KINDS) {
        writeAll();
      }
      similar = new Similar(log, nanos);
      kinds.put(kind, similar);
    }
    similar.lastNanos = nanos;
    if (isFirst && isUrgent) {
      similar.written = group;
      writeLinesOf(group);
      log.accept(message + " group=" + group);
    } else {
      similar.message = similar.groups.isEmpty() ? message : similar.message;
      similar.groups.put(group, taken++);
    }
  }

  /** Writes the lines that have waited long enough. */
  synchronized void writeDue(long nanos) {
    writeIf(it -> nanos - it.lastNanos >= QUIET_NANOS || nanos - it.firstNanos >= MAX_DELAY_NANOS);
  }

  /** Writes the waiting lines of a group, because its next line does not wait. */
  synchronized void writeLinesOf(String group) {
    writeIf(it -> it.groups.containsKey(group));
  }

  synchronized void writeAll() {
    writeIf(it -> true);
  }

  private void writeIf(Predicate<Similar> isDue) {
    List<String> due =
        kinds.entrySet().stream()
            .filter(it -> isDue.test(it.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    due.forEach(this::write);
  }

  /** Writes a line that still waits, after those that its groups have logged before it. */
  private void write(String kind) {
    Similar line = kinds.remove(kind);
    if (line != null) {
      writeIf(it -> it.precedes(line));
      line.write();
    }
  }
}
