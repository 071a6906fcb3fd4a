package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Changes the members of the clusters, and sometimes names a node that is meant for the other. */
final class Changes {

  private static final int MOST_VOTERS = 5;

  private final Machines site;

  Changes(Machines site) {
    this.site = site;
  }

  /** Adds new voters, so that the first members can become a minority. */
  void grow(Cluster cluster) {
    int room = MOST_VOTERS - cluster.voters().size();
    if (room > 0) {
      request(cluster, startJoiners(cluster, site.random().between(1, room)), Set.of());
    }
  }

  /** Removes a voter, or replaces it. */
  void replaceOne(Cluster cluster) {
    NodeId leaving = site.random().pick(List.copyOf(voters(cluster)));
    request(cluster, startJoiners(cluster, site.random().below(2)), Set.of(leaving));
  }

  /** Replaces all voters by one whose id is above those of {@code other}. */
  void moveAbove(Cluster cluster, Cluster other) {
    request(
        cluster, List.of(startJoiner(cluster, cluster.newMember(other.lastId()))), voters(cluster));
  }

  /** Replaces all voters. */
  void replaceAll(Cluster cluster) {
    request(cluster, startJoiners(cluster, site.random().between(1, 3)), voters(cluster));
  }

  /** Replaces all voters but one by two new ones. */
  void replaceAllBut(Cluster cluster, NodeId kept) {
    Set<NodeId> leaving = new TreeSet<>(voters(cluster));
    leaving.remove(kept);
    request(cluster, startJoiners(cluster, 2), leaving);
  }

  /** Upgrades the cluster, which gives it an id if it has none. */
  void upgrade(Cluster cluster) {
    send(cluster, "upgrade", now -> new WantedMembers(now.members(), now.quorums(), true));
  }

  /** Starts a node for {@code cluster}, and adds it to {@code other} first. */
  void addToBoth(Cluster cluster, Cluster other) {
    site.count("fault joiner added to both clusters");
    List<Member> joiner = List.of(startJoiner(cluster, cluster.newMember(other.lastId())));
    request(other, joiner, Set.of());
    long pause = site.random().tailed(0, site.random().pick(List.of(Site.MILLIS, Site.SECONDS)));
    site.timeline().after(pause, () -> request(cluster, joiner, Set.of()));
  }

  /** Adds a node of {@code other}, or lets it replace all voters. */
  void addStranger(Cluster cluster, Cluster other) {
    site.any(it -> it.runsFor(other) && it.id().value() > cluster.configuration().lastId())
        .ifPresent(
            stranger -> {
              site.count("fault member of the other cluster added");
              Set<NodeId> leaving = site.random().chance(0.3) ? voters(cluster) : Set.of();
              request(cluster, List.of(stranger.self()), leaving);
            });
  }

  /** Starts a node with the member list of {@code other}, and adds it to {@code cluster}. */
  void addWithWrongList(Cluster cluster, Cluster other) {
    site.count("fault joiner with the list of the other cluster");
    Member self = cluster.newMember(other.lastId());
    add(cluster, self, new Options(listOf(other, self), true), Directory.joining(site));
  }

  /** Starts a new node as if it were a first member, and adds it. */
  void addFounder(Cluster cluster) {
    site.count("fault joiner with founding options");
    Member self = cluster.newMember(0);
    Members list = site.random().chance(0.5) ? listOf(cluster, self) : Members.of(List.of(self));
    add(cluster, self, new Options(list, false), Directory.usurping(site));
  }

  private void add(Cluster cluster, Member self, Options options, Directory directory) {
    start(cluster, self, options, directory);
    site.timeline()
        .after(
            site.random().tailed(0, Site.SECONDS), () -> request(cluster, List.of(self), Set.of()));
  }

  private static Set<NodeId> voters(Cluster cluster) {
    return cluster.configuration().membership().voters();
  }

  private static Members listOf(Cluster cluster, Member self) {
    return Members.of(cluster.voters().stream().map(Machine::self).toList()).with(self);
  }

  private List<Member> startJoiners(Cluster cluster, long count) {
    List<Member> started = new ArrayList<>();
    while (started.size() < count) {
      started.add(startJoiner(cluster, cluster.newMember(0)));
    }
    return started;
  }

  private Member startJoiner(Cluster cluster, Member self) {
    Members list = site.random().chance(0.3) ? listOf(cluster, self) : Members.of(List.of(self));
    start(cluster, self, new Options(list, true), Directory.joining(site));
    return self;
  }

  private void start(Cluster cluster, Member self, Options options, Directory directory) {
    Machine machine = new Machine(site, self, cluster.config(), options, directory);
    site.tell(machine + " is new, " + options);
    machine.start();
  }

  private void request(Cluster cluster, List<Member> added, Set<NodeId> removed) {
    boolean keepsJoiners = site.random().chance(0.2);
    send(
        cluster,
        "add " + added + " and remove " + removed,
        now -> {
          SortedMap<NodeId, ConfiguredMember> wanted = new TreeMap<>(now.members());
          wanted.values().removeIf(it -> it.kind() == Kind.JOINING && !keepsJoiners);
          wanted.replaceAll((id, member) -> member.as(Kind.VOTER));
          wanted.keySet().removeAll(removed);
          added.forEach(
              it -> wanted.put(it.id(), new ConfiguredMember(Kind.VOTER, it.address(), 0)));
          return new WantedMembers(wanted);
        });
  }

  private void send(
      Cluster cluster, String what, Function<ClusterConfiguration, WantedMembers> change) {
    site.any(it -> it.runsFor(cluster) && cluster.countsOn(it.id(), it.directory()))
        .flatMap(Machine::process)
        .ifPresent(
            process -> {
              site.tell(process + " of " + cluster + " is asked to " + what);
              try {
                var _ = process.changeMembers(change).thenAccept(it -> onComplete(cluster, it));
              } catch (IllegalArgumentException e) {
                site.tell("that is invalid: " + e.getMessage());
              }
            });
  }

  /** Switches most former members off. The others keep running, and can be met by strangers. */
  private void onComplete(Cluster cluster, ClusterConfiguration next) {
    site.count("membership change complete");
    for (Machine machine : site.machines(it -> it.ownDirectory().belongsTo(cluster))) {
      boolean hasLeft =
          machine.id().value() <= next.lastId() && !next.members().containsKey(machine.id());
      if (hasLeft && site.random().chance(0.8)) {
        site.timeline().after(site.random().tailed(0, 300 * Site.MILLIS), machine::switchOff);
      }
    }
  }
}
