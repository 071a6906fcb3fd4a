package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.scenario.ScenarioLines;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest events, which are printed if the run fails, and a hash over all events, by which
 * two runs of a seed are compared.
 */
final class RunTrace {

  private static final int KEPT = 1 << 12;

  private final Timeline timeline;
  private final long[] times = new long[KEPT];
  private final NodeId[] nodes = new NodeId[KEPT];
  private final @Nullable NodeId[] peers = new NodeId[KEPT];
  private final Object[] things = new Object[KEPT];
  private long count;
  private long hash;

  RunTrace(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Records an event: something that a node does, writes or learns, or that happens to it. */
  void add(NodeId node, Object thing) {
    add(node, null, thing);
  }

  /** Records a message that a node sends. */
  void add(NodeId node, @Nullable NodeId peer, Object thing) {
    int at = (int) (count++ & (KEPT - 1));
    times[at] = timeline.nanos();
    nodes[at] = node;
    peers[at] = peer;
    things[at] = thing;
    int who = node.value() * 64 + (peer == null ? 0 : peer.value());
    hash = (hash ^ timeline.nanos()) * 0x9E3779B97F4A7C15L + who * 0x100000001B3L + kind(thing);
    hash ^= hash >>> 29;
  }

  /** Returns a hash that is the same in every JVM. */
  private static int kind(Object thing) {
    if (thing instanceof String || thing instanceof Notice) {
      return thing.toString().hashCode();
    }
    if (thing instanceof Message message) {
      return (int) message.bytes();
    }
    if (thing instanceof LogRecord record) {
      return (int) record.bytes();
    }
    return thing instanceof Effects.ChosenDecree chosen ? (int) chosen.slot() : 0;
  }

  /** Returns a hash that is the same for every run with the same events. */
  long hash() {
    return hash;
  }

  /** Returns the last events, at most {@code lines}, in the format of scenario files. */
  List<String> tail(int lines) {
    List<String> tail = new ArrayList<>();
    for (long i = Math.max(0, Math.max(count - KEPT, count - lines)); i < count; i++) {
      int at = (int) (i & (KEPT - 1));
      tail.add(line(nodes[at], peers[at], things[at]));
    }
    return tail;
  }

  private static String line(NodeId node, @Nullable NodeId peer, Object thing) {
    if (thing instanceof Message message) {
      return ScenarioLines.message(node, peer, message, "");
    } else if (thing instanceof LogRecord record) {
      return ScenarioLines.record(node, record);
    } else if (thing instanceof Notice notice) {
      return ScenarioLines.notice(node, notice);
    } else if (thing instanceof Effects.ChosenDecree chosen) {
      return ScenarioLines.chosen(node, chosen);
    }
    return ScenarioLines.node(node, thing.toString());
  }
}
