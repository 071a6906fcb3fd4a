package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The machines that exist now, with one node on each. Machines are added and removed as the members
 * of the cluster change.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class Machines<C, R> {

  private final World<C, R> world;
  private final RandomSource membersRandom;
  private final Releases releases;
  private final List<SimulatedNode<C, R>> nodes = new ArrayList<>();
  private int newestId;
  private long wallStepMillis;

  /** Creates an instance without machines. Those that are added later draw from this source. */
  Machines(World<C, R> world, RandomSource membersRandom, Releases releases) {
    this.world = world;
    this.membersRandom = membersRandom;
    this.releases = releases;
  }

  /** Returns the source for membership changes, which does not affect any other. */
  RandomSource membersRandom() {
    return membersRandom;
  }

  /** Returns the release that each node runs. */
  Releases releases() {
    return releases;
  }

  /** Adds the machines of the first members. Their nodes are not started yet. */
  void addFirst(RandomSource random) {
    Members first = members(world.epochs().members());
    for (int id = 1; id <= world.size(); id++) {
      nodes.add(new SimulatedNode<>(world, NodeId.of(id), first, false, random.fork()));
    }
    newestId = world.size();
  }

  /** Returns a member with its address. */
  static Member member(NodeId id) {
    return new Member(id, "simulated", id.value());
  }

  private static Members members(Set<NodeId> ids) {
    return Members.of(ids.stream().map(Machines::member).toList());
  }

  /**
   * Adds new machines up to this id, unless they exist. Their nodes start now, but are not members
   * yet. Every second one is started without a member list.
   */
  void addThrough(int throughId) {
    for (int id = newestId + 1; id <= throughId; id++) {
      newestId = id;
      Set<NodeId> known = id % 2 == 0 ? world.epochs().members() : new TreeSet<>();
      known.add(NodeId.of(id));
      SimulatedNode<C, R> node =
          new SimulatedNode<>(world, NodeId.of(id), members(known), true, membersRandom.fork());
      nodes.add(node);
      if (wallStepMillis != 0) {
        step(node, wallStepMillis);
      }
      node.start();
    }
  }

  /** Moves the wall clocks of all machines, also of those that are added later. */
  void stepWallClocks(long millis) {
    wallStepMillis += millis;
    nodes.forEach(node -> step(node, millis));
  }

  private void step(SimulatedNode<C, R> node, long millis) {
    node.clock().jump(millis);
    world.times().onSet(node.id());
  }

  /** Removes a machine permanently, with its disk. */
  void remove(SimulatedNode<C, R> node) {
    node.retire();
    nodes.remove(node);
  }

  /** Returns the nodes on all machines. */
  List<SimulatedNode<C, R>> nodes() {
    return nodes;
  }
}
