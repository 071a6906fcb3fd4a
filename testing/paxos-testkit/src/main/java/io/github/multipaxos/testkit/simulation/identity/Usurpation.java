package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks invariant I14 for a node that runs on an empty directory under the id of a voter: it
 * neither votes nor serves. The one exception is a node with founding options that no voter could
 * call since it was started, because that looks like the first start of a new cluster. If it is a
 * first member, the exception ends when the later members, as a majority, can call it again.
 */
final class Usurpation {

  private static final long LOOK_NANOS = 10 * Site.MILLIS;

  /** Enough for a peer to give up a dead stream, and to try both addresses that it knows. */
  private static final long CALL_NANOS = 3 * Site.SECONDS;

  private final Machines site;
  private final Cluster cluster;
  private final Machine machine;

  /** Since when each process of a voter has been able to call the node. */
  private final Map<LedgerNode, Long> callers = new HashMap<>();

  private long startNanos;
  private boolean wasAlone;
  private boolean wasTold;
  private boolean hasActed;

  Usurpation(Machines site, Cluster cluster, Machine machine) {
    this.site = site;
    this.cluster = cluster;
    this.machine = machine;
  }

  void onStart(LedgerNode process) {
    startNanos = site.timeline().nanos();
    callers.clear();
    keepLooking(process);
  }

  /** Called when the node has stopped because a peer knows another directory of it. */
  void onTold() {
    wasTold = true;
  }

  private void keepLooking(LedgerNode process) {
    if (!process.isOver()) {
      look();
      site.timeline().after(LOOK_NANOS, () -> keepLooking(process));
    }
  }

  private void look() {
    List<LedgerNode> current =
        cluster.voters().stream()
            .filter(it -> it.runsFor(cluster) && !site.isCut(it.id(), machine.id()))
            .flatMap(it -> it.process().stream())
            .filter(this::callsTheNode)
            .toList();
    callers.keySet().retainAll(current);
    current.forEach(it -> callers.putIfAbsent(it, site.timeline().nanos()));
    wasAlone |= !callers.containsValue(startNanos);
  }

  private boolean callsTheNode(LedgerNode peer) {
    return peer.addressOfVoter(machine.id())
        .map(site.network()::resolve)
        .filter(machine.self().address()::equals)
        .isPresent();
  }

  void onActed(String how) {
    look();
    Optional<String> objection = objection();
    if (objection.isPresent()) {
      site.fail("I14", machine + " " + how + " on an empty directory, although " + objection.get());
    } else if (!hasActed) {
      site.count("usurper out of reach founded a cluster");
      site.tell(machine + ", which no voter could call, " + how);
    }
    hasActed = true;
  }

  private Optional<String> objection() {
    if (!machine.options().mayFound()) {
      return Optional.of("its options never found a cluster");
    }
    if (wasTold) {
      return Optional.of("a peer has stopped it before");
    }
    if (!wasAlone) {
      return Optional.of("a voter could call it all the time");
    }
    return isFoundByLaterMembers() ? Optional.of("a voter can call it again") : Optional.empty();
  }

  private boolean isFoundByLaterMembers() {
    Set<NodeId> first = cluster.firstMembers();
    long longAgo = site.timeline().nanos() - CALL_NANOS;
    return machine.options().equals(machine.usualOptions())
        && callers.entrySet().stream()
            .anyMatch(it -> it.getValue() < longAgo && it.getKey().knowsMajorityWithout(first));
  }
}
