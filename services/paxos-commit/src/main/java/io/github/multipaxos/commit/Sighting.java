package io.github.multipaxos.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a resolver's report: a prepared branch that it could not finish, or that it cannot
 * scan. Reports are only shown; nothing is decided by them.
 *
 * @param transaction the id, or {@code -} if the line is about the resource
 */
record Sighting(Kind kind, String transaction, String resource, long sinceMillis) {

  static final String PREFIX = InDoubt.PREFIX + "seen/";

  private static final Pattern FORM = Pattern.compile("1 (\\S+) (\\S+) (\\S+) ([0-9]{1,18})");

  enum Kind {
    UNDECIDED,
    FOREIGN,
    COMMITTING,
    ABORTING,
    UNREACHABLE,
    /** When the resource was last scanned. */
    SCANNED,
    // The rest explain another line about the same branch, which older releases can read.
    FAILOVER,
    ATTACHED,
    FORBIDDEN
  }

  /** Returns the lines that this release can read. */
  static List<Sighting> parse(String report) {
    List<Sighting> all = new ArrayList<>();
    for (String line : report.lines().toList()) {
      Matcher parts = FORM.matcher(line);
      for (Kind kind : Kind.values()) {
        if (parts.matches() && kind.name().equals(parts.group(1))) {
          all.add(
              new Sighting(kind, parts.group(2), parts.group(3), Long.parseLong(parts.group(4))));
        }
      }
    }
    return all;
  }

  String text() {
    return "1 " + kind.name() + " " + transaction + " " + resource + " " + sinceMillis;
  }
}
