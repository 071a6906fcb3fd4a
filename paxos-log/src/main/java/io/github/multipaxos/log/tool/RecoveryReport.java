package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes the surviving members of a cluster that is recovered or migrated, and the data that may
 * be lost.
 *
 * @param history the history merged from the surviving members
 */
public record RecoveryReport(SurvivingHistory history) {

  /** Returns the report as human-readable text. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (Survivor survivor : history.survivors()) {
      describe(survivor, text);
    }
    long chosen = history.chosenThrough();
    long through = history.throughSlot();
    line(text, "missing voters", history.missing().toString());
    line(text, "kept", "everything through slot " + chosen + ", which was chosen");
    line(
        text,
        "kept, perhaps never chosen",
        history.uncertainCommands() == 0
            ? "nothing"
            : TextFormat.count(history.uncertainCommands(), "command")
                + " in "
                + TextFormat.slots(chosen + 1, through)
                + "; clients may have been told that they failed");
    if (history.provedThrough() < through) {
      line(
          text,
          "kept without proof",
          TextFormat.slots(history.provedThrough() + 1, through)
              + ", where the missing voters may have chosen other commands");
    }
    if (history.leftOutThrough() > 0) {
      line(text, "left out", leftOut(through + 1));
    }
    line(
        text,
        "may be lost",
        history.isComplete()
            ? "nothing: every acknowledged command is kept"
            : "acknowledged commands after slot "
                + chosen
                + " that are left out, or that only missing voters or damaged places hold");
    return text.toString();
  }

  private String leftOut(long first) {
    return TextFormat.slots(first, history.leftOutThrough())
        + ", of which these directories have "
        + TextFormat.count(history.leftOutCommands(), "command")
        + "; they do not tell what was chosen in slot "
        + first
        + ", and the history must have no gap";
  }

  private static void describe(Survivor survivor, StringBuilder text) {
    RecoveredState state = survivor.state();
    line(text, "directory", survivor.directory().toString());
    line(
        text,
        "  node",
        survivor.identity().node() + PastRecoveries.OF_CLUSTER + survivor.identity().cluster());
    line(
        text,
        "  epoch",
        survivor.members().epoch() + ", voters " + survivor.members().membership().voters());
    line(text, "  highest promise", state.promised().toString());
    line(
        text,
        "  chosen through",
        "slot " + state.chosenThrough() + ", snapshot of slot " + state.snapshotSlot());
    line(
        text,
        "  votes after that",
        state.votes().isEmpty()
            ? "none"
            : state.votes().size()
                + ", in "
                + TextFormat.slots(state.votes().firstKey(), state.votes().lastKey()));
    List<LogFinding> damage = survivor.damage();
    if (!damage.isEmpty()) {
      line(
          text,
          "  " + TextFormat.count(damage.size(), "finding"),
          TextFormat.finding(damage.get(0))
              + (damage.size() > 1 ? "; 'paxos log verify' lists all" : ""));
    }
  }

  private static void line(StringBuilder text, String what, String value) {
    text.append(TextFormat.field(what, value));
  }

  /** Returns the report for JSON output. */
  public Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("directories", history.survivors().stream().map(RecoveryReport::dataOf).toList());
    data.put("majority", history.isQuorum());
    data.put("missingVoters", ids(history.missing()));
    data.put("chosenSlot", history.chosenThrough());
    data.put("lastSlot", history.throughSlot());
    data.put("uncertainCommands", history.uncertainCommands());
    data.put("complete", history.isComplete());
    data.put("leftOutThroughSlot", history.leftOutThrough());
    data.put("leftOutCommands", history.leftOutCommands());
    return data;
  }

  private static Map<String, Object> dataOf(Survivor survivor) {
    RecoveredState state = survivor.state();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("directory", survivor.directory().toString());
    data.put("cluster", survivor.identity().cluster().name());
    data.put("node", survivor.identity().node().value());
    data.put("epoch", survivor.members().epoch());
    data.put("voters", ids(survivor.members().membership().voters()));
    data.put("promised", state.promised().toString());
    data.put("chosenSlot", state.chosenThrough());
    data.put("snapshotSlot", state.snapshotSlot());
    data.put("votes", state.votes().size());
    data.put("damagedPlaces", survivor.damage().size());
    return data;
  }

  private static List<Integer> ids(Collection<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).toList();
  }
}
