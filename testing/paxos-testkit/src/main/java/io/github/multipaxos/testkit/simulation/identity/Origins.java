package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Knows in which cluster each decree and each state has arisen, and checks invariant I28: a
 * directory takes state from one cluster only. Commands are unique, so a decree or a state arises
 * where it is first seen.
 */
final class Origins {

  private final Machines site;

  /** The origin of each decree and state; empty if that is a cluster founded by mistake. */
  private final Map<Object, Optional<Cluster>> origins = new HashMap<>();

  /** The new nodes that have joined a cluster which was founded by mistake. */
  private final Set<Directory> strays = new HashSet<>();

  /** The new nodes that hold state of two clusters, as they may if neither has an id. */
  private final Set<Directory> mixed = new HashSet<>();

  Origins(Machines site) {
    this.site = site;
  }

  /** Checks a decree that a node has learnt to be chosen. */
  void onChosen(Machine machine, long slot, Decree decree) {
    if (!mayBeInBoth(decree)) {
      take(machine, decree, "the decree of slot " + slot);
    }
    machine.directory().owner().ifPresent(it -> it.onChosen(machine, slot, decree));
  }

  private static boolean mayBeInBoth(Decree decree) {
    return decree instanceof Decree.Noop
        || (decree instanceof Decree.StopSign sign
            && sign.next().clusterId() == 0
            && sign.next().request().equals(ClusterConfiguration.NO_REQUEST));
  }

  /** Checks a state that a node has reached, by a command or from a snapshot. */
  void onState(Machine machine, Ledger.State state) {
    if (state.commands() > 0) {
      take(machine, state, "the state after " + state.commands() + " commands");
      machine.directory().owner().ifPresent(it -> it.onState(machine, state));
    }
  }

  private void take(Machine machine, Object what, String description) {
    Directory directory = machine.directory();
    if (mixed.contains(directory)) {
      return;
    }
    Optional<Cluster> owner = directory.owner();
    Optional<Cluster> origin = origins.computeIfAbsent(what, it -> owner);
    if (directory.isUsurper() || origin.equals(owner)) {
      if (origin.isEmpty()) {
        strays.add(directory);
      }
    } else if (owner.isEmpty() && !strays.contains(directory)) {
      directory.setOwner(origin.orElseThrow());
      site.tell(machine + " takes its first state from " + name(origin));
    } else if (isUndetectable(machine, owner, origin)) {
      site.count("joiner mixed clusters without ids");
      site.tell(machine + " takes " + description + " of " + name(origin) + " too");
      directory.setOwner(null);
      mixed.add(directory);
      site.timeline().after(0, machine::switchOff);
    } else {
      site.fail(
          "I28", machine + " of " + name(owner) + " takes " + description + " of " + name(origin));
    }
  }

  /** Returns whether the node has nothing by which it could tell the two clusters apart (N12). */
  private static boolean isUndetectable(
      Machine machine, Optional<Cluster> owner, Optional<Cluster> origin) {
    return !machine.directory().knowsMembership()
        && owner.filter(Cluster::beganWithId).isEmpty()
        && origin.filter(Cluster::beganWithId).isEmpty();
  }

  private static String name(Optional<Cluster> cluster) {
    return cluster.map(Cluster::toString).orElse("a cluster founded by mistake");
  }
}
