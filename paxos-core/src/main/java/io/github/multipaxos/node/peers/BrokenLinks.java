package io.github.multipaxos.node.peers;

import io.github.multipaxos.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reports peers that have been reachable only through a relay for some time, which means that the
 * direct link is broken. After a member has stopped, stale route advertisements briefly make it
 * appear reachable through a relay. A link is therefore reported only after a delay, so that these
 * transient routes cause no false alarm.
 */
final class BrokenLinks {

  private final int reportTicks;
  private final Map<NodeId, Long> sinceTick = new HashMap<>();
  private final SortedSet<NodeId> reported = new TreeSet<>();

  /**
   * Creates an instance with no links reported as broken.
   *
   * @param reportTicks how long messages to a member must have been relayed before its link is
   *     reported, in ticks
   */
  BrokenLinks(int reportTicks) {
    this.reportTicks = reportTicks;
  }

  /**
   * Reports the links that have broken or recovered, given the current routes.
   *
   * @param hops the number of links on the path to each member that can be reached
   * @param broken receives each member whose link is now reported as broken
   * @param restored receives each member whose link was reported as broken and works again
   */
  void update(
      SortedMap<NodeId, Integer> hops,
      long tick,
      Consumer<NodeId> broken,
      Consumer<NodeId> restored) {
    sinceTick.keySet().removeIf(member -> hops.getOrDefault(member, 0) <= 1);
    hops.forEach(
        (member, count) -> {
          if (count == 1) {
            if (reported.remove(member)) {
              restored.accept(member);
            }
          } else if (tick - sinceTick.computeIfAbsent(member, first -> tick) >= reportTicks
              && reported.add(member)) {
            broken.accept(member);
          }
        });
  }
}
