package io.github.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.ConnectionProblem.Kind;
import io.github.multipaxos.spi.Traffic;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class NodeHealthTest {

  private static final List<NodeId> MEMBERS = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));
  private static final String RECOVER =
      ". If they were replaced, ask a new member for its status"
          + ". If these nodes or their data are permanently lost, see 'paxos recover'";

  @Test
  void findsNothingWrongWithANodeThatFollowsALeader() {
    NodeStatus status = new Sample().status();

    assertThat(Details.of(status).health()).isEqualTo(new NodeHealth(true, true, List.of()));
    assertThat(Details.of(status).spareVoters()).isEqualTo(1);
  }

  @Test
  void namesTheDeadMembersOfAClusterWithoutAQuorum() {
    Sample sample = new Sample();
    sample.leader = Optional.empty();
    sample.connected = Set.of();

    NodeHealth health = Details.of(sample.status()).health();

    assertThat(health.isLive()).isTrue(); // a restart of this node would not help
    assertThat(health.isReady()).isFalse();
    assertThat(health.reasons())
        .containsExactly(
            "no quorum: 2 of 3 unreachable. Start node 2 (host-2:7001) and node 3 (host-3:7001), or"
                + " restore the connection"
                + RECOVER);
    assertThat(Details.of(sample.status()).spareVoters()).isEqualTo(-1);
  }

  /** It steps down an election timeout later. */
  @Test
  void isNotReadyWhileItLeadsWithoutAQuorum() {
    Sample sample = new Sample();
    sample.role = Role.LEADER;
    sample.leader = Optional.of(MEMBERS.get(0));
    sample.connected = Set.of();

    NodeHealth health = Details.of(sample.status()).health();

    assertThat(health.isReady()).isFalse();
    assertThat(health.reasons())
        .singleElement()
        .asString()
        .startsWith("no quorum: 2 of 3 unreachable.");
  }

  /** The leader may be reached through another member, and other members may reach each other. */
  @Test
  void isReadyWhileItFollowsALeaderThatOthersReach() {
    Sample sample = new Sample();
    sample.connected = Set.of();

    NodeHealth health = Details.of(sample.status()).health();

    assertThat(health.isReady()).isTrue();
    assertThat(health.reasons()).containsExactly("nodes 2 and 3 are unreachable from this node");
  }

  @Test
  void doesNotAskToStartNodesThatRefuseEachOther() {
    Sample sample = new Sample();
    sample.leader = Optional.empty();
    sample.connected = Set.of();
    sample.problems =
        Map.of(
            NodeId.of(2), new ConnectionProblem(Kind.REFUSED_BY_PEER, "other cluster"),
            NodeId.of(3), new ConnectionProblem(Kind.UNREACHABLE, "no route to host"));

    assertThat(Details.of(sample.status()).health().reasons())
        .containsExactly(
            "no quorum: 2 of 3 unreachable. Start node 3 (host-3:7001), or restore the connection"
                + RECOVER,
            "node 2 (host-2:7001) runs, but refuses this node: other cluster");
    sample.problems =
        Map.of(
            NodeId.of(2), new ConnectionProblem(Kind.REFUSED, "its certificate has expired"),
            NodeId.of(3), new ConnectionProblem(Kind.REFUSED_BY_PEER, "other cluster"));
    assertThat(Details.of(sample.status()).health().reasons())
        .containsExactly(
            "no quorum: 2 of 3 unreachable" + RECOVER,
            "this node refuses node 2 (host-2:7001): its certificate has expired",
            "node 3 (host-3:7001) runs, but refuses this node: other cluster");
  }

  @Test
  void warnsWhenNoMoreVoterMayFail() {
    Sample sample = new Sample();
    sample.connected = Set.of(NodeId.of(2));

    NodeHealth health = Details.of(sample.status()).health();

    assertThat(health.isReady()).isTrue();
    assertThat(health.reasons())
        .containsExactly("node 3 is unreachable; the cluster stops if one more voter fails");
    assertThat(Details.of(sample.status()).spareVoters()).isZero();
  }

  @Test
  void doesNotAdviseToStartASilentVoter() {
    Sample sample = new Sample();
    sample.connected = Set.of(NodeId.of(2));
    NodeWarning silent = NodeWarning.of(NodeWarning.SILENT_PEER, "silent").about(NodeId.of(3));

    NodeHealth health = Details.of(sample.status()).withWarnings(List.of(silent)).health();

    assertThat(health.isReady()).isTrue();
    assertThat(health.reasons())
        .containsExactly(
            "node 3 does not answer; the cluster stops if one more voter fails", "silent");
  }

  @Test
  void namesTheNodesThatMustConfirmANewDataDirectory() {
    Sample sample = new Sample();
    sample.leader = Optional.empty();
    sample.connected = Set.of();
    sample.awaited = Set.of(NodeId.of(2), NodeId.of(3));

    assertThat(Details.of(sample.status()).health().reasons())
        .singleElement()
        .asString()
        .startsWith("waiting for nodes 2 and 3 to confirm this data directory");
  }

  @Test
  void isNotReadyBeforeTheNodeHasCaughtUp() {
    Sample sample = new Sample();
    sample.knownSlot = 20_007;
    sample.transfer = Optional.of(new SnapshotTransfer(20_000, 40, 100));

    NodeHealth health = Details.of(sample.status()).health();

    assertThat(health.isReady()).isFalse();
    assertThat(health.reasons())
        .containsExactly("fetching a snapshot, 40 %", "catching up, 20,000 slots behind");
  }

  @Test
  void isLiveUnlessTheNodeItselfIsBlockedOrStopped() {
    Sample blocked = new Sample();
    blocked.sinceTurn = Duration.ofSeconds(34);
    Sample failed = new Sample();
    failed.failure = Optional.of("cannot write to /data/7.log: I/O error");

    assertThat(Details.of(blocked.status()).health().isLive()).isFalse();
    assertThat(Details.of(blocked.status()).health().reasons().get(0))
        .startsWith("no events processed for 34");
    assertThat(Details.of(failed.status()).health())
        .isEqualTo(
            new NodeHealth(
                false,
                false,
                List.of("the node has stopped: cannot write to /data/7.log: I/O error")));
  }

  @Test
  void saysWhyItIsNotAMember() {
    Sample sample = new Sample();
    sample.leader = Optional.empty();
    sample.members = ClusterConfiguration.first(MEMBERS.subList(1, 3));
    assertThat(Details.of(sample.status()).health().reasons().get(0))
        .startsWith("this node is not a member: it was removed from the cluster. Stop it");

    sample.members = ClusterConfiguration.UNKNOWN;
    assertThat(Details.of(sample.status()).health().reasons().get(0))
        .contains("yet: add it on a member");

    sample.transfer = Optional.of(new SnapshotTransfer(20_000, 40, 100));
    assertThat(Details.of(sample.status()).health().reasons().get(0)).contains("must catch up");
    sample.transfer = Optional.empty();

    sample.connected = Set.of();
    assertThat(Details.of(sample.status()).health().reasons().get(0))
        .contains("cannot reach node 2 (host-2");
  }

  /** The status of node 1 of three, which follows node 2. */
  private static final class Sample {
    private Role role = Role.FOLLOWER;
    private Optional<NodeId> leader = Optional.of(NodeId.of(2));
    private Collection<NodeId> connected = MEMBERS;
    private Map<NodeId, ConnectionProblem> problems = Map.of();
    private Collection<NodeId> awaited = List.of();
    private Optional<SnapshotTransfer> transfer = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private Duration sinceTurn = Duration.ZERO;
    private ClusterConfiguration members = ClusterConfiguration.first(MEMBERS);
    private long knownSlot = 7;

    NodeStatus status() {
      SortedMap<NodeId, PeerStatus> peers = new TreeMap<>();
      for (NodeId peer : MEMBERS.subList(1, 3)) {
        peers.put(
            peer,
            new PeerStatus(
                "host-" + peer + ":7001",
                connected.contains(peer),
                Optional.ofNullable(problems.get(peer)),
                OptionalLong.empty(),
                Traffic.NONE));
      }
      return new NodeStatus(
          new Identity(new ClusterId("test"), MEMBERS.get(0), 11, Boots.latest(1, 7)),
          failure.isPresent() ? Role.STOPPED : role,
          leader,
          new Ballot(3, NodeId.of(2)),
          7,
          knownSlot,
          7,
          0,
          transfer,
          0,
          0,
          members,
          peers,
          new TreeMap<>(),
          new TreeSet<>(awaited),
          sinceTurn,
          Duration.ZERO,
          Optional.empty(),
          0,
          Optional.empty(),
          failure);
    }
  }
}
