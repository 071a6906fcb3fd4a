package io.github.multipaxos.host.rules;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.peers.Lag;
import io.github.multipaxos.spi.Traffic;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The decisions of host 1, which leads three hosts, at moments that a fleet rarely reaches. */
class GrantsTest {

  private static final NodeId LEADER = NodeId.of(1);
  private static final long TICKET = 77;

  private final Grants grants = new Grants(ofSeconds(1));
  private final Set<Integer> silent = new HashSet<>();
  private final Map<Integer, Lag> unanswering = new HashMap<>();
  private final Set<Integer> behind = new HashSet<>();
  private ClusterConfiguration members =
      ClusterConfiguration.first(List.of(LEADER, NodeId.of(2), NodeId.of(3)));
  private long now;

  /** Begins an epoch in which these replicas join, at the request of a host. */
  private void choose(int origin, int... joining) {
    SortedMap<NodeId, ConfiguredMember> next = new TreeMap<>(members.members());
    next.values().removeIf(it -> it.kind() == Kind.JOINING);
    int lastId = members.lastId();
    for (int id : joining) {
      next.put(NodeId.of(id), new ConfiguredMember(Kind.JOINING, "kv:7001", 0));
      lastId = Math.max(lastId, id);
    }
    long epoch = members.epoch() + 1;
    members =
        new ClusterConfiguration(epoch, lastId, next, new CommandId(NodeId.of(origin), 1, epoch));
    pass(Duration.ZERO);
  }

  private void pass(Duration time) {
    grants.observe(status(), this::lagOf, now);
    now += time.toNanos();
    grants.observe(status(), this::lagOf, now);
  }

  private Lag lagOf(NodeId id) {
    return unanswering.getOrDefault(
        id.value(), behind.contains(id.value()) ? Lag.FETCHING_LOG : Lag.NONE);
  }

  private NodeStatus status() {
    SortedMap<NodeId, PeerStatus> peers = new TreeMap<>();
    for (NodeId id : members.members().tailMap(NodeId.of(2)).keySet()) {
      OptionalLong lag = OptionalLong.of(behind.contains(id.value()) ? 1_000_000 : 0);
      lag = unanswering.containsKey(id.value()) ? OptionalLong.empty() : lag;
      boolean isConnected = !silent.contains(id.value());
      peers.put(id, new PeerStatus("", isConnected, Optional.empty(), lag, Traffic.NONE));
    }
    return new NodeStatus(
        new Identity(new ClusterId("shop"), LEADER, 11, Boots.latest(1, 1)),
        Role.LEADER,
        Optional.of(LEADER),
        Ballot.NONE,
        0,
        0,
        0,
        0,
        Optional.empty(),
        0,
        0,
        members,
        peers,
        new TreeMap<>(),
        new TreeSet<>(),
        Duration.ZERO,
        Duration.ZERO,
        Optional.empty(),
        0,
        Optional.empty(),
        Optional.empty());
  }

  private boolean grantsToThird() {
    return grants
        .grant(members, new TreeMap<>(Map.of(3, TICKET)), 3, it -> "kv:7001", now)
        .isPresent();
  }

  private void loseThird() {
    silent.add(3);
    pass(ofSeconds(1));
    assertThat(grantsToThird()).isTrue();
  }

  @Test
  void replacesOnlyAMemberThatHasBeenSilentForAnElectionTimeout() {
    pass(ofSeconds(60));
    assertThat(grantsToThird()).isFalse();

    silent.add(3);
    pass(Duration.ofMillis(999));
    assertThat(grantsToThird()).isFalse();

    pass(Duration.ofMillis(1));
    assertThat(grantsToThird()).isTrue();
  }

  @Test
  void tellsAnIdOnlyWhenItsStopSignIsChosen() {
    loseThird();
    assertThat(grants.chosen()).isEmpty();
    pass(ofSeconds(60));
    assertThat(grants.chosen()).isEmpty();

    choose(1, 10_003);

    assertThat(grants.chosen()).isEqualTo(Map.of(TICKET, NodeId.of(10_003)));
  }

  @Test
  void neverTellsAnIdThatAnotherLeaderHasAdded() {
    loseThird();

    choose(2, 10_003);

    assertThat(grants.chosen()).isEmpty();
  }

  @Test
  void doublesItsPausesBetweenGrantsToOneHostUpToTenMinutes() {
    loseThird();

    for (int seconds : List.of(2, 4, 8, 16, 32, 64, 128, 256, 512, 600, 600)) {
      choose(1, ReplicaIds.after(members.lastId(), 3).value());
      choose(1);
      pass(ofSeconds(seconds - 1));
      assertThat(grantsToThird()).as("before %d s", seconds).isFalse();
      pass(ofSeconds(1));
      assertThat(grantsToThird()).as("after %d s", seconds).isTrue();
    }
  }

  @Test
  void withdrawsAReplicaThatIsDisconnectedForTwoMinutes() {
    silent.addAll(List.of(3, 10_003));
    choose(1, 10_003);

    assertWithdrawsAfterTwoMinutes(10_003);
  }

  @Test
  void withdrawsAConnectedReplicaOnlyIfItHoldsUpAnother() {
    behind.addAll(List.of(4, 5));
    choose(1, 4, 5);
    pass(Duration.ofMinutes(10));
    assertThat(grants.remove(members, 5, now)).isEmpty();

    behind.remove(5);

    assertWithdrawsAfterTwoMinutes(4);
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTORING", "REPLAYING"})
  void keepsAReplicaThatMayBeApplying(Lag said) {
    unanswering.put(4, said);
    choose(1, 4, 5);
    pass(Duration.ofDays(1));

    assertThat(grants.remove(members, 5, now)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "CANNOT_STORE_SNAPSHOT", "CANNOT_STORE_LOG", "NO_LEADER"})
  void takesNoMissingAnswerForARestore(Lag said) {
    unanswering.put(4, said);
    choose(1, 4, 5);

    assertWithdrawsAfterTwoMinutes(4);
  }

  private void assertWithdrawsAfterTwoMinutes(int id) {
    pass(ofSeconds(119));
    assertThat(grants.remove(members, 5, now)).isEmpty();
    pass(ofSeconds(1));
    assertThat(grants.remove(members, 5, now).map(Grants.Change::what).orElse(""))
        .startsWith("withdraws [" + id + "]");
  }

  @Test
  void shrinksOnlyIfTheVotersWithinItsSizeAreThenAQuorum() {
    members = ClusterConfiguration.first(IntStream.rangeClosed(1, 5).mapToObj(NodeId::of).toList());
    silent.addAll(List.of(2, 4));
    pass(ofSeconds(10));
    assertThat(grants.remove(members, 3, now)).isEmpty();

    silent.remove(2);
    pass(Duration.ZERO);

    assertThat(grants.remove(members, 3, now).orElseThrow().what()).startsWith("removes [4]");
  }
}
