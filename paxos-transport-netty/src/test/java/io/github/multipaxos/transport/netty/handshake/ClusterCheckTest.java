package io.github.multipaxos.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.transport.netty.TestMemory;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.github.multipaxos.transport.netty.wire.TestHello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Node 2, one of the first members 1, 2 and 3, connects to a joining node. */
class ClusterCheckTest {

  private static final VoterDirectories VOTERS =
      new VoterDirectories(new TreeMap<>(Map.of(NodeId.of(1), 11L, NodeId.of(3), 33L)));

  private final TestMemory memory = new TestMemory();

  private Optional<Refusal.Reason> refusalBy(int joiner) {
    NodeId id = NodeId.of(joiner);
    Identity self = new Identity(new ClusterId("orders"), id, 44, Boots.latest(1, 1));
    Local local =
        new Local(
            self,
            TreeSet::new,
            () -> VoterDirectories.NONE,
            () -> ownCluster,
            (peer, clusterId) -> {},
            Versions.FIRST,
            () -> Versions.FIRST,
            "",
            1 << 20,
            Optional.empty());
    KnownPeers known =
        new KnownPeers(id, memory, it -> false, Runnable::run, () -> LogPosition.NONE);
    return new ClusterCheck(local, known)
        .check(
            new TestHello()
                .members(List.of(1, 2, 3))
                .directories(VOTERS)
                .clusterId(otherCluster)
                .build())
        .map(Refusal::reason);
  }

  private long ownCluster;
  private long otherCluster;

  /** Rule N11. */
  @Test
  void refusesAnotherClusterIdAlthoughNothingElseDiffers() {
    ownCluster = 71;
    otherCluster = 72;

    assertThat(refusalBy(4)).contains(Refusal.Reason.WRONG_CLUSTER);
  }

  @Test
  void comparesDirectoriesOnlyIfOneOfTheNodesHasNoClusterId() {
    meet(1, 999);
    ownCluster = 71;
    assertThat(refusalBy(4)).contains(Refusal.Reason.WRONG_CLUSTER);

    otherCluster = 71;
    assertThat(refusalBy(4)).isEmpty();
  }

  private void meet(int node, long incarnation) {
    memory.put(new KnownPeer(NodeId.of(node), incarnation, 1, 1, LogPosition.NONE), () -> {});
  }

  @Test
  void refusesAPeerThatTakesAJoiningNodeForAFirstMember() {
    assertThat(refusalBy(3)).contains(Refusal.Reason.OTHER_MEMBERS);
    assertThat(refusalBy(4)).isEmpty();
  }

  @Test
  void refusesASecondCluster() {
    meet(1, 99);

    assertThat(refusalBy(4)).contains(Refusal.Reason.WRONG_CLUSTER);
  }

  @Test
  void acceptsItsClusterAfterItHasMetAMemberWithALostDisk() {
    meet(1, 99);
    meet(3, 33);

    assertThat(refusalBy(4)).isEmpty();
  }
}
