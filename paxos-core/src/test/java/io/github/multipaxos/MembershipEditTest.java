package io.github.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.VoterSettings;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Three members: node 1 has two votes and a priority, and node 3 is a witness. */
class MembershipEditTest {

  private static final VoterSettings PREFERRED = new VoterSettings(false, 2, 7);

  private final ClusterConfiguration now =
      next(
          ClusterConfiguration.first(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3))),
          new MembershipEdit(
                  ClusterConfiguration.first(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3))))
              .votes(1, 2)
              .priority(1, 7)
              .addWitness(3, "host-c:1"));

  private static ClusterConfiguration next(ClusterConfiguration from, MembershipEdit edit) {
    return from.towards(edit.wanted(), ClusterConfiguration.NO_REQUEST);
  }

  @Test
  void skipsWhatIsCompleteOnlyIfItNamesHosts() {
    ClusterConfiguration after =
        next(now, new MembershipEdit(now).replace(2, 4, "host-d:1")).completed(it -> 0);

    assertThat(new MembershipEdit(after).byHost().replace(2, 4, "host-d:1").remove(2).wanted())
        .isEqualTo(new MembershipEdit(after).wanted());
    assertThatThrownBy(() -> new MembershipEdit(after).remove(2)).hasMessageContaining("node 2");
    assertThatThrownBy(() -> new MembershipEdit(after).byHost().remove(9))
        .hasMessageContaining("node 9 is not a member");
    assertThatThrownBy(() -> new MembershipEdit(after).byHost().replace(2, 5, "host-e:1"))
        .hasMessageContaining("node 2 is not a member");
  }

  @Test
  void givesEachHostTheNextIdOfItsReplicas() {
    ClusterConfiguration recovered = now.recovered(9, NodeId.of(10_002), 1);

    MembershipEdit edit = new MembershipEdit(recovered).byHost();
    edit.add(1, "host-a:1").addWitness(3, "host-c:1").priority(2, 5).priority(1, 4);

    assertThat(edit.wanted().members().keySet())
        .extracting(NodeId::value)
        .containsExactly(10_002, 10_003, 20_001);
    assertThat(edit.wanted().members().values())
        .extracting(it -> it.settings().priority())
        .containsExactly(5, 0, 4);
  }

  @Test
  void givesAReplacementTheSettingsOfTheOldMember() {
    ClusterConfiguration next =
        next(now, new MembershipEdit(now).replace(1, 4, "host-d:1").replace(3, 5, "host-e:1"));

    assertThat(next.members().get(NodeId.of(4)))
        .isEqualTo(new ConfiguredMember(Kind.JOINING, "host-d:1", 0, PREFERRED));
    assertThat(next.members().get(NodeId.of(5)).settings()).isEqualTo(VoterSettings.WITNESS);
  }

  @Test
  void keepsTheSettingsOfAMemberThatStaysAfterAll() {
    ClusterConfiguration replacing = next(now, new MembershipEdit(now).replace(1, 4, "host-d:1"));

    ClusterConfiguration next =
        next(replacing, new MembershipEdit(replacing).remove(4).add(1, "host-a:1"));

    assertThat(next.members().get(NodeId.of(1)))
        .isEqualTo(new ConfiguredMember(Kind.VOTER, "host-a:1", 0, PREFERRED));
  }

  /** Only members report what they support, so the leader would refuse this after a while. */
  @Test
  void doesNotUpgradeTheClusterInTheChangeThatAddsAMember() {
    assertThatThrownBy(
            () -> MembershipEdit.wanted(now, to -> to.replace(1, 4, "host-d:1").upgrade()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("add it first, and upgrade the cluster in the next change");

    assertThat(MembershipEdit.wanted(now, to -> to.remove(2).upgrade()).isUpgrade()).isTrue();
  }

  @Test
  void doesNotReplaceAMemberByAnotherVoter() {
    assertThatThrownBy(() -> new MembershipEdit(now).replace(1, 2, "host-b:1"))
        .hasMessageContaining("node 2 is a voter already");
  }

  @Test
  void rejectsAnAddressThatNoMemberCouldConnectTo() {
    MembershipEdit edit = new MembershipEdit(now);

    assertThatThrownBy(() -> edit.add(4, "x")).hasMessageContaining("write host:port");
    assertThatThrownBy(() -> edit.addLearner(4, "x:0")).hasMessageContaining("port 0");
    assertThatThrownBy(() -> edit.replace(1, 4, "a b:1")).hasMessageContaining("not a host name");
  }

  @Test
  void correctsTheAddressOfAReplacementInProgress() {
    ClusterConfiguration waiting = next(now, new MembershipEdit(now).replace(1, 4, "typo:1"));

    assertThat(next(waiting, new MembershipEdit(waiting).replace(1, 4, "host-d:1")).members())
        .isEqualTo(next(now, new MembershipEdit(now).replace(1, 4, "host-d:1")).members());
    assertThatThrownBy(() -> ids(waiting, to -> to.replace(1, 5, "host-e:1")))
        .hasMessageContaining("node 1 is leaving already, when the new members [4]");
  }

  @Test
  void cancelsAReplacementOnlyIfTheChangeSaysWhatBecomesOfTheOldMember() {
    ClusterConfiguration waiting = next(now, new MembershipEdit(now).replace(1, 4, "host-d:1"));

    assertThatThrownBy(() -> ids(waiting, to -> to.remove(4)))
        .hasMessageContaining("the voters [1] are leaving");
    assertThatThrownBy(() -> ids(waiting, to -> to.addLearner(4, "host-d:1")))
        .hasMessageContaining("the voters [1] are leaving");
    assertThat(ids(waiting, to -> to.remove(4).add(1, "host-a:1"))).containsExactly(1, 2, 3);
    assertThat(ids(waiting, to -> to.remove(4).remove(1))).containsExactly(2, 3);
    assertThat(ids(waiting, to -> to.remove(4).replace(1, 5, "e:1"))).containsExactly(2, 3, 5);
    assertThat(ids(waiting, to -> to.replace(1, 5, "e:1").remove(4))).containsExactly(2, 3, 5);
    assertThat(ids(waiting, to -> to.replace(4, 5, "e:1"))).containsExactly(2, 3, 5);
    assertThat(ids(waiting, to -> to.remove(3))).containsExactly(2, 4);
  }

  @Test
  void cancelsOneOfTwoReplacementsInAnyOrder() {
    ClusterConfiguration waiting =
        next(now, new MembershipEdit(now).replace(1, 4, "d:1").replace(2, 5, "e:1"));

    assertThat(ids(waiting, to -> to.remove(4).remove(1).replace(2, 5, "e:1")))
        .containsExactly(3, 5);
    assertThat(ids(waiting, to -> to.remove(1).remove(4).replace(2, 5, "e:1")))
        .containsExactly(3, 5);
    assertThat(ids(waiting, to -> to.remove(4).remove(1).replace(5, 6, "f:1").replace(2, 6, "f:1")))
        .containsExactly(3, 6);
    assertThatThrownBy(() -> ids(waiting, to -> to.remove(1)))
        .hasMessageContaining("leaving already");
    assertThatThrownBy(() -> ids(waiting, to -> to.remove(4).remove(5).remove(1)))
        .hasMessageContaining("the voters [2] are leaving");
  }

  /** As a voter with a state machine, which it lacks, the node would stop. */
  @Test
  void keepsAWitnessAWitnessIfItsReplacementIsCancelled() {
    ClusterConfiguration waiting = next(now, new MembershipEdit(now).replace(3, 4, "d:1"));

    assertThat(MembershipEdit.wanted(waiting, to -> to.remove(4).add(3, "host-c:1")).members())
        .isEqualTo(now.members());
  }

  @Test
  void neverLosesAReplacedVoterThatTheChangeDoesNotName() {
    ClusterConfiguration one = next(now, new MembershipEdit(now).replace(1, 4, "d:1"));
    ClusterConfiguration shrinking = next(one, new MembershipEdit(one).remove(2));
    ClusterConfiguration two = next(one, new MembershipEdit(one).replace(2, 5, "e:1"));

    assertThatThrownBy(() -> ids(shrinking, to -> to.remove(4).remove(2)))
        .hasMessageContaining("the voters [1] are leaving");
    assertThatThrownBy(() -> ids(shrinking, to -> to.remove(4).add(2, "b:1")))
        .hasMessageContaining("the voters [1] are leaving");
    assertThatThrownBy(() -> ids(one, to -> to.remove(4).replace(2, 5, "e:1")))
        .hasMessageContaining("the voters [1] are leaving");
    assertThatThrownBy(() -> ids(two, to -> to.remove(4).remove(5).remove(1).add(1, "a:1")))
        .hasMessageContaining("the voters [2] are leaving");
    assertThat(ids(shrinking, to -> to.remove(4).remove(2).add(1, "a:1"))).containsExactly(1, 3);
    assertThat(ids(shrinking, to -> to.replace(4, 5, "e:1"))).containsExactly(3, 5);
  }

  @Test
  void keepsTheSettingsOfALeavingMemberThatReplacesTheNewOne() {
    ClusterConfiguration waiting = next(now, new MembershipEdit(now).add(4, "d:1").remove(3));

    assertThat(MembershipEdit.wanted(waiting, to -> to.replace(4, 3, "host-c:1")).members())
        .isEqualTo(now.members());
  }

  @Test
  void doesNotReplaceAMemberByOneThatIsJoining() {
    ClusterConfiguration waiting =
        next(now, new MembershipEdit(now).replace(1, 4, "d:1").replace(2, 5, "e:1"));

    assertThatThrownBy(() -> ids(waiting, to -> to.replace(5, 4, "d:1")))
        .hasMessage("node 4 is joining already; name the id of another new node");
  }

  @Test
  void doesNotGiveAWitnessTheSettingsOfALeavingVoter() {
    ClusterConfiguration waiting = next(now, new MembershipEdit(now).replace(1, 4, "d:1"));

    assertThatThrownBy(() -> ids(waiting, to -> to.replace(4, 5, "e:1").replace(1, 3, "c:1")))
        .hasMessageContaining("node 3 is a voter already");
  }

  private static List<Integer> ids(ClusterConfiguration from, Consumer<MembershipEdit> change) {
    return MembershipEdit.wanted(from, change).members().keySet().stream()
        .map(NodeId::value)
        .toList();
  }
}
