package io.github.multipaxos.testkit.simulation.identity;

import java.util.List;

/**
 * Checks invariant I14 for a node that runs on an empty directory under the id of a voter: it
 * neither votes nor serves. The one exception is a node that no voter could call since it was
 * started, because that looks like the first start of a new cluster.
 */
final class Usurpation {

  private static final long LOOK_NANOS = 10 * Site.MILLIS;

  private final Site site;
  private final Cluster cluster;
  private final Machine machine;

  /** The processes that could call the node all the time since it was started. */
  private List<NodeProcess> callers = List.of();

  private boolean wasAlone;
  private boolean hasActed;

  Usurpation(Site site, Cluster cluster, Machine machine) {
    this.site = site;
    this.cluster = cluster;
    this.machine = machine;
  }

  void onStart(NodeProcess process) {
    callers = currentCallers();
    look(process);
  }

  private void look(NodeProcess process) {
    if (!process.isOver() && !wasAlone) {
      dropLostCallers();
      site.timeline().after(LOOK_NANOS, () -> look(process));
    }
  }

  private void dropLostCallers() {
    callers = callers.stream().filter(currentCallers()::contains).toList();
    wasAlone |= callers.isEmpty();
  }

  private List<NodeProcess> currentCallers() {
    return cluster.voters().stream()
        .filter(it -> it.runsFor(cluster) && !site.isCut(it.id(), machine.id()))
        .flatMap(it -> it.process().stream())
        .filter(this::callsTheNode)
        .toList();
  }

  private boolean callsTheNode(NodeProcess peer) {
    return peer.addressOfVoter(machine.id())
        .map(site.network()::resolve)
        .filter(machine.self().address()::equals)
        .isPresent();
  }

  void onActed(String how) {
    dropLostCallers();
    if (!wasAlone || machine.options().isJoining()) {
      site.fail(
          "I14", machine + " " + how + " on an empty directory; it can be called by " + callers);
    } else if (!hasActed) {
      site.count("usurper out of reach founded a cluster");
      site.tell(machine + ", which no voter could call, " + how);
    }
    hasActed = true;
  }
}
