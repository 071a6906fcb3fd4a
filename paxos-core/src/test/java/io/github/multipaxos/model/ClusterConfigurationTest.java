package io.github.multipaxos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.ConfiguredMember.Kind;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterConfigurationTest {

  private static final CommandId REQUEST = new CommandId(NodeId.of(1), 1, 1);

  private final ClusterConfiguration first =
      ClusterConfiguration.first(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3)));

  private static WantedMembers wanted(int... ids) {
    return new WantedMembers(voters(ids));
  }

  private static SortedMap<NodeId, ConfiguredMember> voters(int... ids) {
    SortedMap<NodeId, ConfiguredMember> voters = new TreeMap<>();
    for (int id : ids) {
      voters.put(NodeId.of(id), new ConfiguredMember(Kind.VOTER, "", 0));
    }
    return voters;
  }

  @Test
  void countsTheOldMembersUntilTheNewOnesHaveCaughtUp() {
    ClusterConfiguration joining = first.towards(wanted(1, 2, 4), REQUEST);

    assertThat(joining.membership().voters())
        .containsExactly(NodeId.of(1), NodeId.of(2), NodeId.of(3));
    assertThat(joining.completed(node -> 77).membership().voters())
        .containsExactly(NodeId.of(1), NodeId.of(2), NodeId.of(4));
  }

  /**
   * Node 4 votes with the directory that its epoch has named. When its replacement is called off,
   * the directory must be named again, or node 4 could not vote after its next start.
   */
  @Test
  void namesTheDirectoryOfAVoterThatStaysAfterAll() {
    ClusterConfiguration member = first.towards(wanted(1, 2, 4), REQUEST).completed(node -> 77);

    ClusterConfiguration replacing = member.towards(wanted(1, 2, 5), REQUEST);
    ClusterConfiguration calledOff = replacing.towards(wanted(1, 2, 4), REQUEST);

    assertThat(calledOff.isChanging()).isFalse();
    assertThat(calledOff.members().get(NodeId.of(4)))
        .isEqualTo(new ConfiguredMember(Kind.VOTER, "", 77));
  }

  @Test
  void usesNoIdTwice() {
    ClusterConfiguration without3 = first.towards(wanted(1, 2), REQUEST);

    assertThatThrownBy(() -> without3.towards(wanted(1, 2, 3), REQUEST))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("node id 3 may have been used before");
  }

  @Test
  void isReadBackAsItWasWritten() {
    ClusterConfiguration joining = first.towards(wanted(1, 2, 4), REQUEST).completed(node -> 77);

    assertThat(ClusterConfiguration.of(joining.toBytes())).isEqualTo(joining);
  }

  private static ClusterConfiguration withWitness() {
    SortedMap<NodeId, ConfiguredMember> members = voters(1, 2, 3);
    members.computeIfPresent(NodeId.of(3), (id, member) -> member.with(VoterSettings.WITNESS));
    members.computeIfPresent(
        NodeId.of(1), (id, member) -> member.with(new VoterSettings(false, 2, 7)));
    return new ClusterConfiguration(1, 3, members, new Quorums(4, 2, 3), REQUEST);
  }

  @Test
  void writesTheSettingsOfVotersAndTheQuorums() {
    assertThat(withWitness().toBytes().toArray()[0]).isEqualTo((byte) 2);
    assertThat(ClusterConfiguration.of(withWitness().toBytes())).isEqualTo(withWitness());
  }

  /** The bytes are those of the release before voters had settings. */
  @Test
  void readsMembersWithoutSettingsAsAMajorityOfEqualVotes() {
    byte[] plain =
        HexFormat.of()
            .parseHex(
                "01"
                    + "0000000000000001" // epoch
                    + "00000002" // highest id
                    + "00000001"
                    + "0000000000000001"
                    + "0000000000000001" // request
                    + "0002" // members
                    + ("00000001" + "00" + "0000000000000000" + "0000")
                    + ("00000002" + "00" + "0000000000000000" + "0003" + "613a31"));

    ClusterConfiguration read = ClusterConfiguration.of(Bytes.wrap(plain));

    assertThat(read.quorums()).isEqualTo(new Quorums(2, 2, 2));
    assertThat(read.members().get(NodeId.of(2)))
        .isEqualTo(new ConfiguredMember(Kind.VOTER, "a:1", 0, VoterSettings.DEFAULT));
    assertThat(read.toBytes().toArray()).isEqualTo(plain);
  }

  /** Changes each byte in turn: what can still be read must be written in exactly that way. */
  @Test
  void readsNothingThatNoReleaseWrites() {
    byte[] bytes = withWitness().toBytes().toArray();
    for (int i = 0; i < bytes.length; i++) {
      for (int change : new int[] {1, 2, 3, 0x80}) {
        byte[] changed = bytes.clone();
        changed[i] ^= (byte) change;
        try {
          assertThat(ClusterConfiguration.of(Bytes.wrap(changed)).toBytes().toArray())
              .isEqualTo(changed);
        } catch (IllegalArgumentException expected) {
          assertThat(expected).hasMessageMatching(".+");
        }
      }
    }
  }

  @Test
  void needsAVoterThatCanLead() {
    SortedMap<NodeId, ConfiguredMember> witnesses = voters(1, 2);
    witnesses.replaceAll((id, member) -> member.with(VoterSettings.WITNESS));

    assertThatThrownBy(() -> first.towards(new WantedMembers(witnesses), REQUEST))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("only witnesses would vote");
  }

  /** Node 4 cannot lead before it has caught up, and could not catch up without a leader. */
  @Test
  void needsAVoterThatCanLeadWhileOthersJoin() {
    SortedMap<NodeId, ConfiguredMember> members = voters(1, 2, 3, 4);
    for (int witness = 1; witness <= 3; witness++) {
      members.computeIfPresent(
          NodeId.of(witness), (id, member) -> member.with(VoterSettings.WITNESS));
    }

    assertThatThrownBy(() -> first.towards(new WantedMembers(members), REQUEST))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("cannot become a witness while other members join");
  }
}
