package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes the present state of a scripted cluster. */
final class ClusterViewer {

  private final ScriptedCluster cluster;

  ClusterViewer(ScriptedCluster cluster) {
    this.cluster = cluster;
  }

  ClusterView view() {
    List<ClusterView.PacketView> messages = new ArrayList<>();
    addMessages(cluster.inFlight(), false, messages);
    addMessages(cluster.held(), true, messages);
    return new ClusterView(
        cluster.nodes().stream().map(ClusterViewer::node).toList(), messages, cuts());
  }

  private void addMessages(
      List<Packet> packets, boolean areHeld, List<ClusterView.PacketView> messages) {
    SelectionFinder selections = new SelectionFinder(packets, cluster.formatter());
    for (Packet packet : packets) {
      messages.add(
          new ClusterView.PacketView(
              packet.from().value(),
              packet.to().value(),
              ValueFormatter.kind(packet.message()),
              cluster.formatter().of(packet.message()),
              areHeld,
              selections.find(packet)));
    }
  }

  private List<String> cuts() {
    List<String> cuts = new ArrayList<>();
    for (ScriptedNode from : cluster.nodes()) {
      for (ScriptedNode to : cluster.nodes()) {
        if (cluster.network().isCut(from.id(), to.id())) {
          cuts.add(from.id() + "->" + to.id());
        }
      }
    }
    return cuts;
  }

  private static ClusterView.Node node(ScriptedNode node) {
    RecoveredState onDisk = node.disk().rememberDurable();
    List<ClusterView.SlotView> entries = new ArrayList<>();
    addEntries(node.disk().durable(), true, entries);
    addEntries(node.disk().unsynced(), false, entries);
    NodeId id = node.id();
    return new ClusterView.Node(
        id.value(),
        node.isUp() ? node.core().role().name().toLowerCase(Locale.ROOT) : "down",
        node.isUp() ? node.core().leader().toString() : "",
        node.isUp() ? node.core().promised().toString() : "",
        onDisk.promised().toString(),
        node.handedThrough(),
        node.disk().isStalled(),
        entries);
  }

  private static void addEntries(
      List<LogRecord> records, boolean areDurable, List<ClusterView.SlotView> entries) {
    for (LogRecord record : records) {
      if (record instanceof LogRecord.Voted voted) {
        entries.add(
            new ClusterView.SlotView(
                voted.slot(),
                voted.vote().ballot().toString(),
                ValueFormatter.of(voted.vote().decree()),
                areDurable));
      } else if (record instanceof LogRecord.Learnt learnt) {
        entries.add(
            new ClusterView.SlotView(
                learnt.slot(), "", ValueFormatter.of(learnt.decree()), areDurable));
      }
    }
  }
}
