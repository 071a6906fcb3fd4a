package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Directives that start new nodes and change the members. */
final class MembershipDirectives {

  static final List<Directive> ALL =
      List.of(
          new Directive("start N " + ClusterSettings.RELEASE, MembershipDirectives::start),
          new Directive(
              "change N voters=1,2,4 [witnesses=…] [learners=…] [weights=NODE:VOTES,…]"
                  + " [prepare=QUORUM] [accept=QUORUM]",
              MembershipDirectives::change));

  private MembershipDirectives() {}

  private static void start(ScenarioRun run, Words words) {
    ScriptedCluster cluster = run.cluster();
    Versions supported = ClusterSettings.release(words, cluster.settings().supported());
    NodeId id = words.nextNode();
    words.end();
    cluster.start(id, supported);
  }

  private static void change(ScenarioRun run, Words words) {
    ScriptedNode node = run.cluster().nodeUp(words.nextNode());
    Event request;
    try {
      WantedMembers wanted = wanted(words);
      words.end();
      wanted.members().keySet().forEach(id -> requireStarted(run.cluster(), id));
      request = node.clients().change(wanted);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    node.step(List.of(request));
  }

  private static void requireStarted(ScriptedCluster cluster, NodeId id) {
    if (cluster.nodes().stream().noneMatch(node -> node.id().equals(id))) {
      throw new UsageException("there is no node " + id + "; write `start " + id + "` first");
    }
  }

  private static WantedMembers wanted(Words words) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    ConfiguredMember voter = new ConfiguredMember(Kind.VOTER, "", 0);
    add(words, "voters", voter, members);
    if (members.isEmpty()) {
      throw new UsageException("voters= is missing");
    }
    add(words, "witnesses", voter.with(VoterSettings.WITNESS), members);
    add(words, "learners", voter.as(Kind.LEARNER), members);
    words.option("weights").ifPresent(weights -> weigh(weights, members));
    Quorums majority = ClusterConfiguration.majority(members);
    return new WantedMembers(
        members,
        new Quorums(
            majority.votes(),
            (int) words.option("prepare", majority.prepare()),
            (int) words.option("accept", majority.accept())));
  }

  private static void add(
      Words words, String key, ConfiguredMember as, SortedMap<NodeId, ConfiguredMember> members) {
    for (NodeId id : words.option(key).map(Words::nodes).orElseGet(TreeSet::new)) {
      if (members.put(id, as) != null) {
        throw new UsageException("node " + id + " is in two lists; name it in " + key + "= only");
      }
    }
  }

  private static void weigh(String weights, SortedMap<NodeId, ConfiguredMember> members) {
    for (String weight : weights.split(",", -1)) {
      String[] halves = weight.split(":", -1);
      ConfiguredMember member = halves.length == 2 ? members.get(Words.node(halves[0])) : null;
      if (member == null) {
        throw new UsageException("`" + weight + "` is not a member and its votes, such as 1:2");
      }
      VoterSettings settings =
          new VoterSettings(member.isWitness(), (int) Words.number(halves[1]), 0);
      members.put(Words.node(halves[0]), member.with(settings));
    }
  }
}
