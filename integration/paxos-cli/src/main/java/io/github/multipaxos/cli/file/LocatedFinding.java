package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.tool.TextFormat;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A problem found in the log (a finding), with the slots of the nearest decrees before and after
 * it.
 *
 * @param finding the problem
 * @param slotBefore the slot of the last decree before it; 0 if there is none
 * @param slotAfter the slot of the next decree after it; 0 if there is none
 */
record LocatedFinding(LogFinding finding, long slotBefore, long slotAfter) {

  void print(PrintWriter out) {
    out.println(TextFormat.finding(finding));
    if (finding.mayLoseRecords()) {
      out.println("  affected: " + affectedSlots());
    }
    out.println("  next: " + finding.advice());
  }

  private String affectedSlots() {
    if (slotBefore == 0 && slotAfter == 0) {
      return "any slot";
    } else if (slotBefore == 0) {
      return "records before one of slot " + slotAfter;
    } else if (slotAfter == 0) {
      return "records after one of slot " + slotBefore + ", so probably later slots";
    }
    String between = "records between slot " + slotBefore + " and slot " + slotAfter;
    return slotAfter > slotBefore + 1
        ? between + ", so probably " + TextFormat.slots(slotBefore + 1, slotAfter - 1)
        : between;
  }

  /** Returns the finding as a map for JSON output. */
  Map<String, Object> data() {
    Map<String, Object> data = data(finding);
    data.put("next", finding.advice());
    if (finding.mayLoseRecords() && slotBefore > 0) {
      data.put("slotBefore", slotBefore);
    }
    if (finding.mayLoseRecords() && slotAfter > 0) {
      data.put("slotAfter", slotAfter);
    }
    return data;
  }

  /** Returns the kind, location and description of a problem in the log for JSON output. */
  static Map<String, Object> data(LogFinding finding) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("finding", finding.kind().name().toLowerCase(Locale.ROOT));
    data.put("file", finding.file());
    if (finding.offset() != LogFinding.WHOLE_FILE) {
      data.put("offset", finding.offset());
      data.put("bytes", finding.bytes());
    }
    data.put("problem", finding.problem());
    data.put("mayLoseRecords", finding.mayLoseRecords());
    return data;
  }
}
