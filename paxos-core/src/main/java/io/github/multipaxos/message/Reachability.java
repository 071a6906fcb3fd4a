package io.github.multipaxos.message;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.model.NodeId;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A route advertisement, as in distance-vector routing: tells a peer which members the sender can
 * reach, and over how many links (rule K1).
 *
 * @param receivesFrom the members from which the sender has recently received a message. A peer
 *     that is missing from this set can conclude that its messages do not reach the sender
 * @param hops the number of links on the path to each member that the sender can reach; 1 for a
 *     direct link
 */
public record Reachability(SortedSet<NodeId> receivesFrom, SortedMap<NodeId, Integer> hops)
    implements Message.Routing {

  /** The placeholder for a peer from which no route advertisement has arrived yet. */
  public static final Reachability NONE = new Reachability(new TreeSet<>(), new TreeMap<>());

  /** Takes unmodifiable copies of the set and the map. */
  public Reachability {
    receivesFrom = SortedSets.copyOf(receivesFrom);
    hops = SortedMaps.copyOf(hops);
  }

  /** Returns the members with which the sender has a direct link. */
  public SortedSet<NodeId> direct() {
    SortedSet<NodeId> direct = new TreeSet<>(hops.keySet());
    direct.removeIf(member -> hops.get(member) > 1);
    return direct;
  }
}
