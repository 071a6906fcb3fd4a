package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.format.Advice;
import io.github.multipaxos.log.inspect.LogFinding;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;

/** Formats counts and {@linkplain LogFinding findings} in the same way for all subcommands. */
public final class TextFormat {

  private static final DateTimeFormatter MILLIS =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private TextFormat() {}

  /** Returns a time in UTC, always with milliseconds, so that such texts sort by time. */
  public static String time(Instant time) {
    return MILLIS.format(time);
  }

  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  public static String slots(long firstSlot, long throughSlot) {
    return firstSlot == throughSlot
        ? "slot " + firstSlot
        : "slots " + firstSlot + " to " + throughSlot;
  }

  /** Returns a line with a name and its value, aligned with other such lines. */
  public static String field(String name, String value) {
    return String.format("%-28s%s%n", name, value);
  }

  /** Returns the kind, location and description of a problem in the log, without the advice. */
  public static String finding(LogFinding finding) {
    String kind =
        switch (finding.kind()) {
          case DAMAGED -> "damaged";
          case UNREADABLE -> "unreadable";
          case TORN_TAIL -> "torn write";
        };
    String place =
        finding.offset() == LogFinding.WHOLE_FILE
            ? finding.file()
            : finding.file()
                + " at offset "
                + finding.offset()
                + (finding.bytes() == 0 ? "" : ", " + count(finding.bytes(), "byte"));
    return kind + ": " + place + ": " + finding.problem();
  }

  /** Returns the message for a data directory that commit 21edcbc wrote. */
  public static String needsMigration(Path directory) {
    return directory
        + " has the format of commit 21edcbc, which a node of this release does not open; "
        + Advice.MIGRATE;
  }
}
