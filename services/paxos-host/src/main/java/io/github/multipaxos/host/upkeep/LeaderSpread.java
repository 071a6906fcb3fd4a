package io.github.multipaxos.host.upkeep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which of its leaderships a host hands over (rule G4). Each host plans the moves of all
 * hosts in the same way, and makes its own. A move goes to a host that leads at least two groups
 * fewer, so the moves come to an end. Not thread-safe.
 */
public final class LeaderSpread {

  /** The limit of the wait, as a multiple of the shortest: about an hour by default. */
  private static final int MAX_WAITS = 1 << 9;

  /** A host has kept its groups if no move was due for this many waits. */
  private static final int STABLE_WAITS = 4;

  /**
   * A group of this host.
   *
   * @param leader the host that leads it; 0 if this host knows none just now
   * @param candidates the hosts that could take it over at once; none if it is not to move
   */
  public record Led(String group, int leader, Set<Integer> candidates) {}

  private static final class Peer {
    long readySince;
    long wait;
    long movedAt;
    List<String> given = List.of();
    boolean isReady;
  }

  private final int self;
  private final long minWait;
  private final Map<Integer, Peer> peers = new TreeMap<>();

  /**
   * Since when this host leads each group. The longest leadership moves first. A new one stays,
   * because a leader takes all voters for responsive at first, even the frozen one that it
   * replaces.
   */
  private final Map<String, Long> own = new LinkedHashMap<>();

  /** A busy host can lose sight of a leader for a moment, and must not take that for a vacancy. */
  private final Map<String, Integer> lastLeaders = new HashMap<>();

  /** A host gets groups when it has been a candidate for {@code minWait}. */
  public LeaderSpread(int self, long minWait) {
    this.self = self;
    this.minWait = minWait;
  }

  /** Returns the groups that this host should hand over now, each with its next leader. */
  public Map<String, Integer> due(List<Led> all, long now) {
    List<Led> groups = all.stream().filter(it -> it.leader() != 0).toList();
    groups.forEach(it -> lastLeaders.put(it.group(), it.leader()));
    Map<Integer, Integer> load = new HashMap<>();
    Map<String, Led> byName = new HashMap<>();
    Set<Integer> candidates = new LinkedHashSet<>();
    all.forEach(it -> load.merge(lastLeaders.getOrDefault(it.group(), 0), 1, Integer::sum));
    for (Led led : groups) {
      byName.put(led.group(), led);
      candidates.addAll(led.candidates());
      if (led.leader() == self) {
        own.putIfAbsent(led.group(), now);
      }
    }
    own.keySet().removeIf(it -> !byName.containsKey(it) || byName.get(it).leader() != self);
    observe(candidates, now);
    List<Led> movable = new ArrayList<>();
    own.forEach(
        (group, since) -> {
          if (now - since >= minWait) {
            movable.add(byName.get(group));
          }
        });
    groups.stream().filter(it -> it.leader() != self).forEach(movable::add);
    Map<String, Integer> moves = plan(movable, load, now);
    for (var entry : peers.entrySet()) {
      List<String> given =
          moves.keySet().stream().filter(it -> entry.getKey().equals(moves.get(it))).toList();
      if (!given.isEmpty()) {
        onMove(entry.getKey(), entry.getValue(), given, byName, now);
      }
    }
    return moves;
  }

  private void observe(Set<Integer> candidates, long now) {
    candidates.forEach(host -> peers.computeIfAbsent(host, it -> new Peer()));
    peers.forEach(
        (host, peer) -> {
          peer.readySince = peer.isReady ? peer.readySince : now;
          peer.isReady = candidates.contains(host);
          if (peer.wait == 0 || now - peer.movedAt > STABLE_WAITS * peer.wait + minWait) {
            peer.wait = minWait;
            peer.given = List.of();
          }
        });
  }

  /**
   * A host that loses what it gets, for instance with a slow disk, waits twice as long next time.
   */
  private void onMove(int host, Peer peer, List<String> given, Map<String, Led> groups, long now) {
    if (peer.given.stream().map(groups::get).anyMatch(it -> it != null && it.leader() != host)) {
      peer.wait = Math.min(2 * peer.wait, MAX_WAITS * minWait);
    }
    peer.given = given;
    peer.movedAt = now;
    peer.readySince = now;
  }

  private Map<String, Integer> plan(List<Led> movable, Map<Integer, Integer> load, long now) {
    Map<String, Integer> moves = new TreeMap<>();
    while (true) {
      Led best = null;
      int target = 0;
      int gain = 1;
      for (Led led : movable) {
        for (int host : led.candidates()) {
          int difference = load.getOrDefault(led.leader(), 0) - load.getOrDefault(host, 0);
          boolean isBetter =
              difference > gain
                  || (difference == gain && best != null && isBefore(led, host, best, target));
          if (isBetter && hasWaited(host, now)) {
            best = led;
            target = host;
            gain = difference;
          }
        }
      }
      if (best == null) {
        return moves;
      }
      movable.remove(best);
      load.merge(best.leader(), -1, Integer::sum);
      load.merge(target, 1, Integer::sum);
      if (best.leader() == self) {
        moves.put(best.group(), target);
      }
    }
  }

  /** Breaks ties by the ids of the hosts, so that all hosts plan alike. */
  private static boolean isBefore(Led led, int host, Led best, int target) {
    return led.leader() == best.leader() ? host < target : led.leader() < best.leader();
  }

  private boolean hasWaited(int host, long now) {
    Peer peer = peers.get(host);
    return host == self || (peer != null && now - peer.readySince >= peer.wait);
  }
}
