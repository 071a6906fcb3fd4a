package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.VoterSettings;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MembershipStatusTest {

  private static final ClusterConfiguration MEMBERS =
      ClusterConfiguration.first(Set.of(NodeId.of(1), NodeId.of(3)));

  @Test
  void tellsAMemberFromARemovedNodeAndFromANewOne() {
    assertThat(MembershipStatus.of(NodeId.of(3), MEMBERS)).isEqualTo(MembershipStatus.MEMBER);
    assertThat(MembershipStatus.of(NodeId.of(2), MEMBERS).isRemoved()).isTrue();
    assertThat(MembershipStatus.of(NodeId.of(2), MEMBERS).problem())
        .contains(
            "node 2 is not a member of the cluster any more", "use one of the members [1, 3]");
    assertThat(MembershipStatus.of(NodeId.of(4), MEMBERS).isRemoved()).isFalse();
    assertThat(MembershipStatus.of(NodeId.of(4), MEMBERS).problem())
        .isEqualTo(
            "node 4 has not been added to the cluster yet; request its addition on a member");
  }

  @Test
  void doesNotRecommendAWitness() {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>(MEMBERS.members());
    ConfiguredMember voter = members.get(NodeId.of(3));
    members.put(
        NodeId.of(3),
        new ConfiguredMember(voter.kind(), voter.address(), 0, new VoterSettings(true, 1, 0)));
    ClusterConfiguration withWitness =
        new ClusterConfiguration(
            1, 3, members, MEMBERS.quorums(), MEMBERS.request(), MEMBERS.versions());

    assertThat(MembershipStatus.of(NodeId.of(2), withWitness).problem())
        .endsWith("use one of the members [1]");
  }

  /** It does not know the members yet. */
  @Test
  void takesAJoiningNodeForANewOne() {
    assertThat(MembershipStatus.of(NodeId.of(1), ClusterConfiguration.UNKNOWN).problem())
        .contains("has not been added to the cluster yet");
  }
}
