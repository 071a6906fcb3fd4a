package io.github.multipaxos.node.peers;

import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes which members this node reaches, and through which directly linked member (neighbour),
 * by distance-vector routing as in RIP (rule K1). A link counts only if it works in both
 * directions.
 *
 * <p>One thread calls {@link #update}, {@link #isolated} and {@link #unreachable}; any thread may
 * call the other methods.
 */
final class Routes {

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final NodeId self;
  private final Membership membership;
  private final int linkTimeoutTicks;
  private final SortedMap<NodeId, Neighbour> neighbours = new TreeMap<>();
  private volatile SortedMap<NodeId, Route> routes = Collections.emptySortedMap();
  private volatile long tick;
  private Reachability ownReport = Reachability.NONE;
  private SortedSet<NodeId> isolated = Collections.emptySortedSet();
  private SortedSet<NodeId> unreachable = Collections.emptySortedSet();

  /**
   * The route to a member.
   *
   * @param via the next hop; the member itself if there is a direct link
   * @param hops the number of links on the route; 1 for a direct link
   */
  record Route(NodeId via, int hops) {
    boolean isDirect() {
      return hops == 1;
    }
  }

  /**
   * The latest route advertisement of another member, and the tick of the last message from that
   * member.
   */
  private static final class Neighbour {
    private volatile long lastContactTick = NEVER;
    private volatile Reachability advertised = Reachability.NONE;

    /**
     * The route advertisement from this neighbour that the last route computation used; null if the
     * link has timed out or was lost.
     */
    private @Nullable Reachability used;
  }

  /**
   * Creates a table without routes.
   *
   * @param linkTimeoutTicks after how many ticks without a message the link with a member counts as
   *     broken
   */
  Routes(NodeId self, Membership membership, int linkTimeoutTicks) {
    this.self = self;
    this.membership = membership;
    this.linkTimeoutTicks = linkTimeoutTicks;
    for (NodeId member : membership.all()) {
      if (!member.equals(self)) {
        neighbours.put(member, new Neighbour());
      }
    }
  }

  /** Records that a message came from a member over the direct link. */
  void onContact(NodeId from) {
    Neighbour neighbour = neighbours.get(from);
    long now = tick;
    if (neighbour != null && neighbour.lastContactTick != now) { // a write costs more than a read
      neighbour.lastContactTick = now;
    }
  }

  /** Returns whether a message of a member has recently come over the direct link. */
  boolean hears(NodeId from) {
    Neighbour neighbour = neighbours.get(from);
    return neighbour != null && tick - neighbour.lastContactTick < linkTimeoutTicks;
  }

  /** Returns whether no message of any member has come for more than so many ticks. */
  boolean hearsNobodyFor(int ticks) {
    return neighbours.values().stream().allMatch(it -> tick - it.lastContactTick > ticks);
  }

  /**
   * Returns the members without a route whose link is not lost, but has brought no message for more
   * than so many ticks.
   */
  Set<NodeId> silentFor(int ticks) {
    Set<NodeId> silent = new TreeSet<>();
    neighbours.forEach(
        (member, neighbour) -> {
          long contact = neighbour.lastContactTick;
          if (contact != NEVER && tick - contact > ticks && to(member) == null) {
            silent.add(member);
          }
        });
    return silent;
  }

  /** Stores a member's route advertisement. */
  void onAdvertisement(NodeId from, Reachability advertised) {
    Neighbour neighbour = neighbours.get(from);
    if (neighbour != null) {
      neighbour.advertised = advertised;
    }
  }

  /** Marks the link with a member as broken. */
  void onLost(NodeId member) {
    Neighbour neighbour = neighbours.get(member);
    if (neighbour != null) {
      neighbour.lastContactTick = NEVER;
    }
  }

  Membership membership() {
    return membership;
  }

  /** Returns all other members. */
  Set<NodeId> members() {
    return neighbours.keySet();
  }

  /** Returns the route to a member, or null if none is known. */
  @Nullable Route to(NodeId member) {
    return routes.get(member);
  }

  /**
   * Computes the current routes, and returns the route advertisement to send to the other members.
   */
  Reachability update(long now) {
    tick = now;
    boolean hasChanged = false;
    for (Neighbour neighbour : neighbours.values()) {
      Reachability current =
          now - neighbour.lastContactTick < linkTimeoutTicks ? neighbour.advertised : null;
      hasChanged |= !Objects.equals(current, neighbour.used);
      neighbour.used = current;
    }
    if (hasChanged) { // the computation is quadratic in the number of members
      ownReport = compute();
    }
    return ownReport;
  }

  private Reachability compute() {
    SortedSet<NodeId> receivesFrom = new TreeSet<>();
    SortedMap<NodeId, Route> found = new TreeMap<>();
    neighbours.forEach(
        (member, neighbour) -> {
          if (neighbour.used != null) {
            receivesFrom.add(member);
            if (neighbour.used.receivesFrom().contains(self)) {
              found.put(member, new Route(member, 1));
            }
          }
        });
    SortedSet<NodeId> direct = new TreeSet<>(found.keySet());
    for (NodeId via : direct) {
      neighbours.get(via).used.hops().forEach((to, hops) -> consider(found, to, via, hops + 1));
    }
    routes = found;
    unreachable = new TreeSet<>(neighbours.keySet());
    unreachable.removeAll(found.keySet());
    isolated = findIsolated(direct, new TreeSet<>(found.keySet()));
    SortedMap<NodeId, Integer> hops = new TreeMap<>();
    found.forEach((to, route) -> hops.put(to, route.hops));
    return new Reachability(receivesFrom, hops);
  }

  /**
   * Adds a route if it is the shortest so far. After a node stops, the routes to it grow longer
   * with each exchange of advertisements (the count-to-infinity problem). A route with more hops
   * than there are other members must contain a loop, and is dropped.
   */
  private void consider(SortedMap<NodeId, Route> found, NodeId to, NodeId via, int hops) {
    Route known = found.get(to);
    if (neighbours.containsKey(to)
        && hops > 1 // otherwise the neighbour's report is wrong
        && hops <= neighbours.size()
        && (known == null || hops < known.hops)) {
      found.put(to, new Route(via, hops));
    }
  }

  /**
   * Returns the reachable members that may not lead (witnesses and learners) or that lack direct
   * links to an accept quorum. A member that is reachable only through a relay is included, because
   * its links are unknown. This node is included only if it lacks direct links to an accept quorum
   * while one of its neighbours has such links and may lead. A leader with broken links therefore
   * transfers leadership only if a better-connected member can take over.
   */
  private SortedSet<NodeId> findIsolated(SortedSet<NodeId> direct, SortedSet<NodeId> reached) {
    SortedSet<NodeId> isolated = new TreeSet<>(reached);
    isolated.removeIf(
        it ->
            membership.mayLead(it)
                && direct.contains(it)
                && isQuorum(it, neighbours.get(it).used.direct()));
    boolean hasBetterNeighbour = isolated.size() < reached.size();
    if (hasBetterNeighbour && !isQuorum(self, direct)) {
      isolated.add(self);
    }
    return isolated;
  }

  private boolean isQuorum(NodeId node, SortedSet<NodeId> linked) {
    SortedSet<NodeId> all = new TreeSet<>(linked);
    all.add(node);
    return membership.isAcceptQuorum(all);
  }

  /**
   * Returns the reachable members that are unsuitable as leader (rule E7): witnesses, learners, and
   * members not known to have direct links to an accept quorum. The result includes this node only
   * if it lacks direct links to an accept quorum and one of its neighbours is suitable as leader.
   */
  SortedSet<NodeId> isolated() {
    return isolated;
  }

  /** Returns the members to which the route leads through another. */
  List<NodeId> relayed() {
    return routes.entrySet().stream()
        .filter(it -> !it.getValue().isDirect())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the members without a route; none until a first member has made contact. */
  SortedSet<NodeId> unreachable() {
    return unreachable;
  }
}
