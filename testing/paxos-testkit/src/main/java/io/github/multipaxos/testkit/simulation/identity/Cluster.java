package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One cluster as only the simulator knows it: what it has chosen, and who its members are. */
final class Cluster {

  private final Machines site;
  private final String label;
  private final PaxosConfig config;
  private final Map<Long, Decree> decrees = new HashMap<>();
  private final Map<Long, Ledger.State> states = new HashMap<>();
  private ClusterConfiguration configuration = ClusterConfiguration.UNKNOWN;
  private final Set<ClusterConfiguration> configurations = new HashSet<>();
  private Set<NodeId> firstMembers = Set.of();
  private int lastId;

  /**
   * Draws the settings of a cluster that has no machines yet.
   *
   * @param label begins the names of its hosts; the nodes do not know it
   * @param hasId whether it gets an id at once, rather than when it is asked to upgrade
   */
  Cluster(Machines site, String label, boolean hasId) {
    this.site = site;
    this.label = label;
    RandomSource random = site.random();
    this.config =
        PaxosConfig.builder()
            .tick(Duration.ofMillis(50)) // long, because idle nodes cost most of the time
            .heartbeat(Duration.ofMillis(200))
            .applyApart(true) // so that a decree is seen to be chosen before its state is reached
            .upgradeDelay(Duration.ofMinutes(hasId ? 5 : 0))
            .snapshotBytes(random.pick(List.of(1L << 10, 1L << 13, 1L << 28)))
            .build();
  }

  /** Starts the first members. */
  void found() {
    found(site.random().pick(List.of(1, 1, 1, 2, 3, 3)));
  }

  void found(int size) {
    List<Member> first = new ArrayList<>();
    while (first.size() < size) {
      first.add(newMember(0));
    }
    Members members = Members.of(first);
    enter(ClusterConfiguration.first(members.ids()));
    firstMembers = Set.copyOf(members.ids());
    site.tell(this + " is founded by " + members + ", upgradeDelay " + config.upgradeDelay());
    for (Member member : first) {
      Options options = new Options(members, false);
      new Machine(site, member, config, options, Directory.founding(site, this)).start();
    }
  }

  /** Returns an id that is higher than all others and than {@code above}, with a new address. */
  Member newMember(int above) {
    lastId = Math.max(lastId(), above) + 1;
    return new Member(NodeId.of(lastId), label + lastId, 7000);
  }

  /** Returns the highest id that was given out. */
  int lastId() {
    return Math.max(lastId, configuration.lastId());
  }

  boolean beganWithId() {
    return !config.upgradeDelay().isZero();
  }

  Set<NodeId> firstMembers() {
    return firstMembers;
  }

  PaxosConfig config() {
    return config;
  }

  /** Returns the latest configuration that was chosen. */
  ClusterConfiguration configuration() {
    return configuration;
  }

  private void enter(ClusterConfiguration next) {
    configuration = next;
    configurations.add(next);
  }

  boolean hasHad(ClusterConfiguration known) {
    return configurations.contains(known);
  }

  long chosenSlots() {
    return decrees.size();
  }

  /** Checks invariant I1 for a decree that one of its nodes has learnt. */
  void onChosen(Machine by, long slot, Decree decree) {
    Decree earlier = decrees.putIfAbsent(slot, decree);
    if (earlier != null && !earlier.equals(decree)) {
      site.fail("I1", by + " learns " + decree + " in slot " + slot + ", others " + earlier);
    } else if (earlier == null && decree instanceof Decree.StopSign sign) {
      enter(sign.next());
      site.count("epoch begun");
      site.tell(this + " ends an epoch in slot " + slot + ": " + describe(configuration));
    }
  }

  private static String describe(ClusterConfiguration next) {
    List<String> members = new ArrayList<>();
    next.members().forEach((id, it) -> members.add(id + "=" + it.address() + " " + it.kind()));
    return "epoch " + next.epoch() + ", level " + next.versions().level() + ", " + members;
  }

  /** Checks invariant I7 for a state that one of its nodes has reached. */
  void onState(Machine by, Ledger.State state) {
    Ledger.State earlier = states.putIfAbsent(state.commands(), state);
    if (earlier != null && !earlier.equals(state)) {
      site.fail("I7", by + " has reached " + state + ", others " + earlier);
    }
  }

  /** Returns whether this cluster counts the votes of that directory under that id. */
  boolean countsOn(NodeId id, Directory directory) {
    ConfiguredMember member = configuration.members().get(id);
    if (member == null || !member.kind().votes()) {
      return false;
    }
    return member.incarnation() == 0
        ? directory.isFounderOf(this)
        : member.incarnation() == directory.incarnation();
  }

  /** Returns the machines on which the directories of the voters belong. */
  List<Machine> voters() {
    return site.machines(it -> countsOn(it.id(), it.ownDirectory()));
  }

  @Override
  public String toString() {
    return "cluster " + label;
  }
}
