package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;

/**
 * Replicas with links that preserve order and disks that sync at once, unless a test cuts a link or
 * stops a node. No time passes unless the test says so.
 */
public final class QuietCluster {

  private final List<Solo> nodes = new ArrayList<>();
  private final Deque<Packet> network = new ArrayDeque<>();
  private final TreeSet<String> cuts = new TreeSet<>();
  private final TreeSet<Integer> frozen = new TreeSet<>();
  public final List<Packet> delivered = new ArrayList<>();

  /** A message in flight. */
  public record Packet(NodeId from, NodeId to, Message message) {}

  public QuietCluster(int size) {
    this(Samples.members(size));
  }

  QuietCluster(Membership membership) {
    for (NodeId voter : membership.voters()) {
      nodes.add(new Solo(Samples.config(voter.value(), membership), List.of()));
    }
  }

  QuietCluster(List<ProtocolConfig> configs) {
    configs.forEach(config -> nodes.add(new Solo(config, List.of())));
  }

  /**
   * Adds a node that is no member yet, and knows the members of the first epoch only. Its id must
   * be the next one.
   */
  public void addStranger() {
    int size = nodes.get(0).config.membership().voters().size();
    nodes.add(new Solo(Samples.config(nodes.size() + 1, Samples.members(size)), List.of()));
  }

  public Solo node(int id) {
    return nodes.get(id - 1);
  }

  /** Restarts the node with a release that has other terms of upgrades. */
  public void restart(int id, UpgradeTerms terms) {
    Solo old = node(id);
    nodes.set(id - 1, new Solo(withUpgrades(old.config, terms), old.durable));
    nodes.get(id - 1).tick = old.tick;
  }

  static ProtocolConfig withUpgrades(ProtocolConfig it, UpgradeTerms terms) {
    return new ProtocolConfig(
        it.self(), it.boot(), it.membership(), it.timing(), it.limits(), it.seed(), terms);
  }

  /** Drops all further messages from one node to the other. */
  public void cut(int from, int to) {
    cuts.add(from + ">" + to);
  }

  public void isolate(int id) {
    for (Solo other : nodes) {
      cut(id, other.self().value());
      cut(other.self().value(), id);
    }
  }

  /** Repairs all links and restarts all clocks. */
  public void heal() {
    cuts.clear();
    frozen.clear();
  }

  /** Stops the node's clock. */
  public void freeze(int id) {
    frozen.add(id);
  }

  /** Stops the node: its clock stands still and it receives no messages. */
  public void stop(int id) {
    freeze(id);
    isolate(id);
  }

  /** Syncs disks and delivers messages until nothing is left to do. */
  public void stabilize() {
    do {
      deliverOne();
      nodes.forEach(this::collect);
    } while (!network.isEmpty());
  }

  private void deliverOne() {
    Packet packet = network.poll();
    if (packet != null) {
      delivered.add(packet);
      node(packet.to().value()).receive(packet.from().value(), packet.message());
    }
  }

  private void collect(Solo node) {
    node.sync();
    for (Effects.ReadBack readBack : node.readBacks) {
      send(node.self(), readBack.to(), read(node, readBack));
    }
    for (Envelope<Message> envelope : node.sent) {
      send(node.self(), envelope.to(), envelope.message());
    }
    node.vowed.forEach(vow -> send(node.self(), vow.to(), vow.message()));
    node.readBacks.clear();
    node.sent.clear();
    node.vowed.clear();
  }

  private static Decrees read(Solo node, Effects.ReadBack readBack) {
    List<Decree> decrees = new ArrayList<>();
    for (long slot = readBack.firstSlot(); slot <= readBack.throughSlot(); slot++) {
      decrees.add(node.onDisk(slot));
    }
    return new Decrees(readBack.firstSlot(), decrees, readBack.chosenThrough());
  }

  private void send(NodeId from, NodeId to, Message message) {
    if (!cuts.contains(from + ">" + to)) {
      network.add(new Packet(from, to, message));
    }
  }

  /**
   * Lets the given number of ticks pass on all nodes whose clocks are running. Syncs and delivers
   * after each tick.
   */
  public void ticks(long count) {
    for (long i = 0; i < count; i++) {
      for (Solo node : nodes) {
        if (!frozen.contains(node.self().value())) {
          node.jump(1);
        }
      }
      stabilize();
    }
  }

  /** Lets time pass on one node only, as if the others were slow, until it leads. */
  public void elect(int id) {
    for (int i = 0; i < 1000 && node(id).core.role() != Role.LEADER; i++) {
      node(id).jump(1);
      stabilize();
    }
    stabilize();
  }

  /** Returns the nodes that consider themselves the leader and whose clocks are running. */
  public List<Integer> leaders() {
    List<Integer> leaders = new ArrayList<>();
    for (Solo node : nodes) {
      if (!frozen.contains(node.self().value()) && node.core.role() == Role.LEADER) {
        leaders.add(node.self().value());
      }
    }
    return leaders;
  }

  /** Returns how many messages of that kind were delivered. */
  long count(Class<? extends Message> kind) {
    return delivered.stream().filter(packet -> kind.isInstance(packet.message())).count();
  }
}
