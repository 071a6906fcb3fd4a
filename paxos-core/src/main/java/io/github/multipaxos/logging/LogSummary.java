package io.github.multipaxos.logging;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes one line of the similar lines of many groups, such as those of the elections after a lost
 * peer. Lines are similar if they differ only in a reason, or in numbers that name no member.
 * Thread-safe.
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

  private static final class Similar {
    final Consumer<String> log;
    final long firstNanos;
    final Set<String> groups = new LinkedHashSet<>();
    String message = ""; // of the first of the groups
    String written = ""; // the group whose line did not wait
    long lastNanos;

    Similar(Consumer<String> log, long nanos) {
      this.log = log;
      this.firstNanos = nanos;
    }

    void write() {
      if (!groups.isEmpty()) {
        String named = groups.stream().limit(NAMED_GROUPS).collect(Collectors.joining(","));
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
    if (similar != null && (similar.groups.contains(group) || similar.written.equals(group))) {
      kinds.remove(kind);
      similar.write();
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
      log.accept(message + " group=" + group);
    } else {
      similar.message = similar.groups.isEmpty() ? message : similar.message;
      similar.groups.add(group);
    }
  }

  /** Writes the lines that have waited long enough. */
  synchronized void writeDue(long nanos) {
    for (Iterator<Similar> all = kinds.values().iterator(); all.hasNext(); ) {
      Similar next = all.next();
      if (nanos - next.lastNanos >= QUIET_NANOS || nanos - next.firstNanos >= MAX_DELAY_NANOS) {
        all.remove();
        next.write();
      }
    }
  }

  synchronized void writeAll() {
    kinds.values().forEach(Similar::write);
    kinds.clear();
  }
}
