package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Collects the output of directives. */
final class Transcript {

  /** How much of the output is kept. */
  enum Detail {
    /** Everything. */
    FULL,
    /** Events of nodes, without their messages and records. */
    BRIEF,
    /** Nothing. */
    SILENT
  }

  private final List<String> lines = new ArrayList<>();
  private Detail detail = Detail.FULL;

  /** Sets the detail until the output is taken. */
  void detail(Detail detail) {
    this.detail = detail;
  }

  /** Adds an event of a node. */
  void event(NodeId node, String verb, String words) {
    if (detail != Detail.SILENT) {
      add(node.toString(), String.format("%-8s %s", verb, words));
    }
  }

  /** Adds an event of a node, in its own words. */
  void event(NodeId node, String sentence) {
    if (detail != Detail.SILENT) {
      add(node.toString(), sentence);
    }
  }

  /** Adds a record that a node wrote. */
  void record(NodeId node, String words) {
    if (detail == Detail.FULL) {
      add(node.toString(), String.format("%-8s %s", "persist", words));
    }
  }

  /** Adds a message. */
  void message(String line) {
    if (detail == Detail.FULL) {
      lines.add(line);
    }
  }

  /** Adds output that the directive requested, whatever the detail. */
  void answer(String line) {
    lines.add(line);
  }

  private void add(String who, String sentence) {
    lines.add(String.format("%-5s %s", who, sentence).stripTrailing());
  }

  /** Returns the lines since the last call, or {@code ok} if there are none. */
  List<String> take() {
    List<String> taken = lines.isEmpty() ? List.of("ok") : List.copyOf(lines);
    lines.clear();
    detail = Detail.FULL;
    return taken;
  }
}
