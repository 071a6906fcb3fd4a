package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.network.Packet;

/** Formats messages, records and notices as lines of scenario files, for use outside scenarios. */
public final class ScenarioLines {

  private static final MessageFormatter FORMATTER = new MessageFormatter(new CommandNames());

  private ScenarioLines() {}

  /** Returns the line of a message, followed by its outcome in parentheses unless that is empty. */
  public static String message(NodeId from, NodeId to, Message message, String outcome) {
    String line = FORMATTER.line(new Packet(from, to, message));
    return outcome.isEmpty() ? line : line + "  (" + outcome + ")";
  }

  /** Returns the line of a record that a node writes. */
  public static String record(NodeId node, LogRecord record) {
    return node(node, String.format("%-8s %s", "persist", ValueFormatter.of(record)));
  }

  /** Returns the line of a notice. */
  public static String notice(NodeId node, Notice notice) {
    return node(node, notice.toString());
  }

  /** Returns the line of a decree that a node has learnt. */
  public static String chosen(NodeId node, Effects.ChosenDecree chosen) {
    return node(
        node,
        String.format(
            "%-8s slot=%s %s", "chosen", chosen.slot(), ValueFormatter.of(chosen.decree())));
  }

  /** Returns a line that begins with the node's id. */
  public static String node(NodeId node, String sentence) {
    return String.format("%-5s %s", node, sentence).stripTrailing();
  }
}
