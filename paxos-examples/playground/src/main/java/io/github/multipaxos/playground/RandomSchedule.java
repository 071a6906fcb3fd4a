package io.github.multipaxos.playground;

import io.github.multipaxos.testkit.scenario.ClusterView;
import io.github.multipaxos.testkit.scenario.ScenarioException;
import io.github.multipaxos.testkit.scenario.ScenarioPlayer;
import java.util.List;

/**
 * Drives a cluster with random directives: messages are delivered in any order, lost and repeated,
 * links are cut, and nodes crash with what their disks have not synced. A seed determines the whole
 * run.
 */
final class RandomSchedule {

  private static final String[] BEGINNINGS = {
    "cluster nodes=1,2,3", "cluster nodes=1,2,3 leader=1", "cluster nodes=1,2,3,4,5 leader=2"
  };

  private final ScenarioPlayer player = new ScenarioPlayer();
  private int random;
  private int commands;
  private int hash = 17;

  RandomSchedule(int seed) {
    this.random = seed * 0x9E3779B9 + 0x7F4A7C15;
  }

  /** Performs this number of random directives, and returns the hash of all output. */
  String run(int steps) {
    perform(BEGINNINGS[next(BEGINNINGS.length)]);
    for (int step = 0; step < steps; step++) {
      perform(directive(player.view()));
    }
    perform("show all");
    return Integer.toHexString(hash);
  }

  private void perform(String directive) {
    List<String> output;
    try {
      output = player.perform(directive);
    } catch (ScenarioException e) { // such as a leader that is told to campaign
      output = List.of(String.valueOf(e.getMessage()));
    }
    hash = 31 * hash + directive.hashCode();
    for (String line : output) {
      hash = 31 * hash + line.hashCode();
    }
  }

  private String directive(ClusterView view) {
    int choice = next(100);
    if (choice < 75 && !view.messages().isEmpty()) {
      return onMessage(view.messages().get(next(view.messages().size())));
    }
    ClusterView.Node node = view.nodes().get(next(view.nodes().size()));
    if (node.role().equals("down")) {
      return "restart " + node.id();
    }
    return onNode(node, view.nodes().get(next(view.nodes().size())));
  }

  private String onMessage(ClusterView.PacketView message) {
    if (message.isHeld()) {
      return "release " + message.selection();
    }
    return switch (next(12)) {
      case 0 -> "drop " + message.selection();
      case 1 -> "duplicate " + message.selection();
      case 2 -> "hold " + message.selection();
      default -> "deliver " + message.selection();
    };
  }

  private String onNode(ClusterView.Node node, ClusterView.Node other) {
    return switch (next(16)) {
      case 0 -> "campaign " + node.id();
      case 1 -> "crash " + node.id() + " unsynced=" + next(3);
      case 2 -> "cut " + node.id() + "->" + other.id();
      case 3 -> "heal";
      case 4 -> "nosync " + node.id();
      case 5, 6 -> "sync " + node.id();
      case 7 -> "snapshot " + node.id();
      case 8 -> "read " + node.id();
      case 9, 10, 11 -> "tick all";
      default -> "propose " + node.id() + " c" + ++commands;
    };
  }

  /** Returns a number from 0 up to the bound, which is excluded (an xorshift generator). */
  private int next(int bound) {
    random ^= random << 13;
    random ^= random >>> 17;
    random ^= random << 5;
    return Integer.remainderUnsigned(random, bound);
  }
}
