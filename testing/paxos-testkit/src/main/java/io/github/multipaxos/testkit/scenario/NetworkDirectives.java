package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.testkit.network.Link;
import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Directives for messages and links. */
final class NetworkDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive("deliver " + Selection.USAGE + " [together]", NetworkDirectives::deliver),
          new Directive("drop " + Selection.USAGE, NetworkDirectives::drop),
          new Directive("duplicate " + Selection.USAGE, NetworkDirectives::duplicate),
          new Directive("hold " + Selection.USAGE, NetworkDirectives::hold),
          new Directive("release " + Selection.USAGE, NetworkDirectives::release),
          new Directive("cut A->B | A B | A,B C,D", NetworkDirectives::cut),
          new Directive("heal [A->B | A B | A,B C,D]", NetworkDirectives::heal),
          new Directive("unreachable A,B from N", NetworkDirectives::unreachable));

  private NetworkDirectives() {}

  /**
   * Delivers each message in a step of its own, as to an idle node, or all messages in one step, as
   * to a busy one.
   */
  private static void deliver(ScenarioRun run, Words words) {
    boolean isTogether = words.take("together");
    ScriptedCluster cluster = run.cluster();
    List<Packet> packets = select(cluster, words, cluster.inFlight());
    if (isTogether && !packets.isEmpty()) {
      NodeId to = packets.get(0).to();
      if (packets.stream().anyMatch(packet -> !packet.to().equals(to))) {
        throw new UsageException("only what goes to one node can be delivered together");
      }
      cluster.deliver(packets, cluster.nodeUp(to));
    } else {
      packets.forEach(packet -> cluster.deliver(List.of(packet), cluster.nodeUp(packet.to())));
    }
  }

  private static void drop(ScenarioRun run, Words words) {
    each(run, words, run.cluster().inFlight(), "lost", run.cluster()::remove);
  }

  private static void duplicate(ScenarioRun run, Words words) {
    each(run, words, run.cluster().inFlight(), "twice", run.cluster()::duplicate);
  }

  private static void hold(ScenarioRun run, Words words) {
    each(run, words, run.cluster().inFlight(), "held", run.cluster()::hold);
  }

  private static void release(ScenarioRun run, Words words) {
    ScriptedCluster cluster = run.cluster();
    each(
        run,
        words,
        cluster.held(),
        "released",
        packet -> {
          cluster.nodeUp(packet.to());
          cluster.release(packet);
        });
  }

  private static void each(
      ScenarioRun run, Words words, List<Packet> among, String outcome, Consumer<Packet> action) {
    for (Packet packet : select(run.cluster(), words, among)) {
      action.accept(packet);
      run.cluster().show(packet, outcome);
    }
  }

  /**
   * Returns the selected messages. Fails if there are none, because that is a mistake in the
   * scenario.
   */
  private static List<Packet> select(ScriptedCluster cluster, Words words, List<Packet> among) {
    Selection selection = new Selection(words);
    selection.to().ifPresent(cluster::node);
    List<Packet> selected = selection.of(among, cluster.formatter());
    if (selected.isEmpty()) {
      throw new UsageException("no message matches; `show network` lists all messages");
    }
    return selected;
  }

  private static void cut(ScenarioRun run, Words words) {
    links(run.cluster(), words).forEach(run.cluster().network()::cut);
  }

  private static void heal(ScenarioRun run, Words words) {
    if (words.isEmpty()) {
      run.cluster().network().healAll();
    } else {
      links(run.cluster(), words).forEach(run.cluster().network()::heal);
    }
  }

  /** Tells a node what its routes would, which scenarios do not compute. */
  private static void unreachable(ScenarioRun run, Words words) {
    Set<NodeId> peers = Words.nodes(words.next("the peers"));
    if (!words.take("from")) {
      throw new UsageException("`from` is missing");
    }
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    words.end();
    node.step(List.of(new Event.PeersUnreachable(new TreeSet<>(peers))));
  }

  /** Parses links in one direction, {@code 1->2,3}, or in both, {@code 1 2,3}. */
  private static List<Link> links(ScriptedCluster cluster, Words words) {
    String first = words.next("a link");
    String[] ends = first.split("->", 2);
    boolean isOneWay = ends.length == 2;
    Set<NodeId> left = Words.nodes(ends[0]);
    Set<NodeId> right = Words.nodes(isOneWay ? ends[1] : words.next("the other end"));
    words.end();
    List<Link> links = new ArrayList<>();
    for (NodeId from : left) {
      for (NodeId to : right) {
        links.add(new Link(cluster.node(from).id(), cluster.node(to).id()));
        if (!isOneWay) {
          links.add(new Link(to, from));
        }
      }
    }
    return links;
  }
}
