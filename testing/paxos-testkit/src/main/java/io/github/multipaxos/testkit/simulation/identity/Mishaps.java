package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Things that go wrong with machines and addresses. Each is corrected after some seconds. */
final class Mishaps {

  private final Machines site;
  private final List<Runnable> corrections = new ArrayList<>();

  Mishaps(Machines site) {
    this.site = site;
  }

  /** Restarts a node. */
  void crash(Cluster cluster) {
    site.any(it -> it.runsFor(cluster))
        .ifPresent(
            machine -> {
              begin("crash", machine + " crashes");
              machine.restartAfter(site.random().tailed(20 * Site.MILLIS, 2 * Site.SECONDS));
            });
  }

  /** Cuts off a node, and its namesake in the other cluster. */
  void isolate(Cluster cluster) {
    site.any(it -> it.runsFor(cluster)).ifPresent(it -> cutOff(it.id()));
  }

  private void cutOff(NodeId id) {
    begin("partition", "the nodes with id " + id + " are cut off");
    site.isolated().add(id);
    correctLater(
        () -> {
          site.tell("the nodes with id " + id + " are back");
          site.isolated().remove(id);
        });
  }

  /** Restarts a node, whose address leads to its namesake in the other cluster meanwhile. */
  void reuseAddress(Cluster cluster) {
    site.any(it -> it.runsFor(cluster) && namesakeOf(it.self()).isPresent())
        .ifPresent(
            machine -> {
              String address = machine.self().address();
              String other = namesakeOf(machine.self()).orElseThrow().address();
              begin("reused address", "the address of " + machine + " leads to " + other);
              site.network().redirect(address, other);
              machine.restartAfter(site.random().tailed(20 * Site.MILLIS, 2 * Site.SECONDS));
              correctLater(
                  () -> {
                    site.tell("the address of " + machine + " is corrected");
                    site.network().correct(address);
                  });
            });
  }

  /** Restarts a node on its own directory with other options than the usual ones. */
  void startWrongly(Cluster cluster) {
    site.any(it -> it.isAsUsual() && it.runsFor(cluster))
        .ifPresent(
            machine -> {
              Options options = wrongOptions(cluster, machine);
              begin("wrong options", machine + " is restarted, " + options);
              machine.restartWith(options);
              correctLater(machine::correct);
            });
  }

  /** Restarts the voters among the first members on empty directories, with their usual options. */
  void emptyFirstMembers(Cluster cluster) {
    List<Machine> voters = cluster.voters();
    List<Machine> first =
        voters.stream().filter(it -> it.ownDirectory().isFounderOf(cluster)).toList();
    if (first.size() < voters.size()) {
      first.forEach(it -> empty(cluster, it, it.usualOptions()));
    }
  }

  /** Restarts any voter on an empty directory, mostly with options that found a cluster. */
  void emptyVoter(Cluster cluster) {
    site.any(it -> cluster.countsOn(it.id(), it.directory()))
        .ifPresent(
            machine -> {
              Options options = wrongOptions(cluster, machine);
              empty(cluster, machine, new Options(options.members(), false));
            });
  }

  private void empty(Cluster cluster, Machine machine, Options options) {
    if (machine.isAsUsual()) {
      begin("empty directory", machine + " is restarted on an empty directory, " + options);
      machine.restartEmpty(cluster, options);
      if (site.random().chance(0.3)) {
        site.timeline()
            .after(site.random().pick(List.of(0L, Site.SECONDS)), () -> cutOff(machine.id()));
      }
      correctLater(() -> correctLater(machine::correct)); // after most partitions have ended
    }
  }

  /** Draws a list that is trimmed, has grown, or has addresses of the other cluster. */
  private Options wrongOptions(Cluster cluster, Machine machine) {
    RandomSource random = site.random();
    Collection<Member> source =
        random.chance(0.5)
            ? machine.usualOptions().members().all()
            : cluster.voters().stream().map(Machine::self).toList();
    double kept = random.pick(List.of(0.0, 0.5, 1.0, 1.0));
    double mixedUp = random.pick(List.of(0.0, 0.5, 1.0));
    List<Member> list = new ArrayList<>(List.of(machine.self()));
    for (Member member : source) {
      if (!member.id().equals(machine.id()) && random.chance(kept)) {
        list.add(random.chance(mixedUp) ? namesakeOf(member).orElse(member) : member);
      }
    }
    return new Options(Members.of(list), machine.usualOptions().isJoining() ^ random.chance(0.3));
  }

  private Optional<Member> namesakeOf(Member member) {
    return site.any(it -> it.id().equals(member.id()) && !it.self().equals(member))
        .map(Machine::self);
  }

  private void begin(String kind, String what) {
    site.count("fault " + kind);
    site.tell(what);
  }

  private void correctLater(Runnable correction) {
    corrections.add(correction);
    site.timeline()
        .after(
            site.random().tailed(Site.SECONDS, 5 * Site.SECONDS),
            () -> {
              if (corrections.remove(correction)) {
                correction.run();
              }
            });
  }

  /**
   * Restarts the later voters with the addresses of all voters, if the configuration has a wrong
   * one: it was taken from a wrong member list, or a namesake has joined instead of the node there.
   */
  void correctRecordedAddresses(Cluster cluster) {
    Members right = Members.of(cluster.voters().stream().map(Machine::self).toList());
    Map<NodeId, ConfiguredMember> recorded = cluster.configuration().members();
    if (right.all().stream()
        .allMatch(
            it -> it.address().equals(Objects.requireNonNull(recorded.get(it.id())).address()))) {
      return;
    }
    for (Machine voter : cluster.voters()) {
      if (voter.usualOptions().isJoining()) {
        voter.reconfigure(new Options(right, true));
      }
    }
  }

  /** Corrects everything now. */
  void correctAll() {
    while (!corrections.isEmpty()) {
      corrections.remove(0).run();
    }
  }
}
