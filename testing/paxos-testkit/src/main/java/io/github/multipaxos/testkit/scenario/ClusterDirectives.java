package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Directives that start a cluster and print its state. */
final class ClusterDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive("cluster " + ClusterSettings.USAGE, ClusterDirectives::cluster),
          new Directive("show N|all|network", ClusterDirectives::show));

  private ClusterDirectives() {}

  private static void cluster(ScenarioRun run, Words words) {
    Optional<NodeId> leader = words.option("leader").map(Words::node);
    ClusterSettings settings = ClusterSettings.of(words);
    words.end();
    ScriptedCluster cluster = run.begin(settings);
    leader.ifPresent(id -> lead(cluster, cluster.node(id)));
  }

  /** Elects the first leader. Prints only the result. */
  private static void lead(ScriptedCluster cluster, ScriptedNode leader) {
    cluster.transcript().detail(Transcript.Detail.SILENT);
    Campaign.elect(cluster, leader);
    cluster
        .transcript()
        .answer(
            String.format(
                "%-5s leads ballot=%s chosen=%s",
                leader.id(), leader.core().leader(), leader.handedThrough()));
  }

  private static void show(ScenarioRun run, Words words) {
    String what = words.next("a node, `all` or `network`");
    words.end();
    ScriptedCluster cluster = run.cluster();
    switch (what) {
      case "network" -> showNetwork(cluster);
      case "all" -> cluster.nodes().forEach(node -> show(cluster, node));
      default -> show(cluster, cluster.node(Words.node(what)));
    }
  }

  private static void showNetwork(ScriptedCluster cluster) {
    cluster.inFlight().forEach(packet -> cluster.show(packet, ""));
    cluster.held().forEach(packet -> cluster.show(packet, "held"));
  }

  private static void show(ScriptedCluster cluster, ScriptedNode node) {
    RecoveredState memory = node.disk().rememberAll();
    String role =
        node.isUp()
            ? "role="
                + node.core().role().name().toLowerCase(Locale.ROOT)
                + " leader="
                + node.core().leader()
                + " promised="
                + node.core().promised()
            : "down promised=" + memory.promised();
    printLine(cluster, node, role + " chosen=" + node.handedThrough());
    printLine(cluster, node, ("chosen   " + decrees(node, node.handedThrough())).strip());
    memory
        .votes()
        .tailMap(node.handedThrough() + 1)
        .forEach(
            (slot, vote) ->
                printLine(cluster, node, "vote     slot=" + slot + " " + ValueFormatter.of(vote)));
  }

  /**
   * Returns the chosen decrees up to a slot. A slot that a snapshot has replaced is printed as
   * {@code ?}, even if the log still contains its decree.
   */
  private static String decrees(ScriptedNode node, long throughSlot) {
    long firstSlot = node.disk().rememberAll().firstRetained();
    StringBuilder decrees = new StringBuilder();
    for (long slot = 1; slot <= throughSlot; slot++) {
      Decree decree = slot < firstSlot ? null : node.disk().decree(slot);
      decrees.append(slot).append('=');
      decrees.append(decree == null ? "?" : ValueFormatter.of(decree)).append(' ');
    }
    return decrees.toString();
  }

  private static void printLine(ScriptedCluster cluster, ScriptedNode node, String sentence) {
    cluster.transcript().answer(String.format("%-5s %s", node.id(), sentence));
  }
}
