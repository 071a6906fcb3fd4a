package io.github.multipaxos.node.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.spi.PeerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VotingAdmissionTest {

  private static final Identity SELF =
      new Identity(new ClusterId("c"), NodeId.of(1), 11, Boots.latest(1, 7));
  private static final Set<NodeId> THREE = Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));

  private final Disk disk = new Disk();
  private final List<String> told = new ArrayList<>();

  /** Calls back when the test says so. */
  private static final class Disk implements PeerMemory {
    private final List<Runnable> unsynced = new ArrayList<>();
    private boolean isAdmitted;

    @Override
    public Optional<KnownPeer> of(NodeId peer) {
      return Optional.empty();
    }

    @Override
    public void put(KnownPeer met, Runnable whenDurable) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isRejected() {
      return false;
    }

    @Override
    public void reject() {}

    @Override
    public boolean isAdmitted() {
      return isAdmitted;
    }

    @Override
    public void admit(Runnable whenDurable) {
      unsynced.add(whenDurable);
    }
  }

  private void markDurable(VotingAdmission votingAdmission, int peer) {
    votingAdmission.confirmed(NodeId.of(peer), () -> told.add("admitted"));
  }

  @Test
  void awaitsEveryOtherMember() {
    VotingAdmission votingAdmission = new VotingAdmission(SELF, THREE, disk);
    assertThat(votingAdmission.isAdmitted()).isFalse();
    assertThat(votingAdmission.awaited()).containsExactly(NodeId.of(2), NodeId.of(3));

    markDurable(votingAdmission, 3);
    markDurable(votingAdmission, 3);
    markDurable(votingAdmission, 9);

    assertThat(votingAdmission.awaited()).containsExactly(NodeId.of(2));
    assertThat(disk.unsynced).isEmpty();
  }

  @Test
  void admitsOnceAndNotBeforeThatIsDurable() {
    VotingAdmission votingAdmission = new VotingAdmission(SELF, THREE, disk);

    markDurable(votingAdmission, 2);
    markDurable(votingAdmission, 3);
    markDurable(votingAdmission, 2);

    assertThat(told).isEmpty();
    assertThat(votingAdmission.awaited()).isNotEmpty();
    assertThat(disk.unsynced).hasSize(1);
    disk.unsynced.get(0).run();
    assertThat(told).containsExactly("admitted");
    assertThat(votingAdmission.awaited()).isEmpty();
  }

  @Test
  void needsNoConfirmationsAfterItHasBeenAdmitted() {
    disk.isAdmitted = true;

    VotingAdmission votingAdmission = new VotingAdmission(SELF, THREE, disk);

    assertThat(votingAdmission.isAdmitted()).isTrue();
    assertThat(votingAdmission.awaited()).isEmpty();
    markDurable(votingAdmission, 2);
    assertThat(disk.unsynced).isEmpty();
  }

  @Test
  void needsNoConfirmationsInAClusterOfOne() {
    VotingAdmission votingAdmission = new VotingAdmission(SELF, Set.of(SELF.node()), disk);

    assertThat(votingAdmission.isAdmitted()).isTrue();
    assertThat(votingAdmission.awaited()).isEmpty();
  }

  /** The member that it waits for may be removed. */
  @Test
  void needsNoConfirmationsOnceAChangeOfTheMembersNamesItsDirectory() {
    VotingAdmission votingAdmission = new VotingAdmission(SELF, THREE, disk);

    assertThat(votingAdmission.onConfiguration(naming(12))).isFalse();
    assertThat(votingAdmission.awaited()).isNotEmpty();
    assertThat(votingAdmission.onConfiguration(naming(SELF.incarnation()))).isTrue();
    assertThat(votingAdmission.awaited()).isEmpty();

    markDurable(votingAdmission, 2);
    assertThat(votingAdmission.awaited()).isEmpty();
  }

  /** Returns members that include this node with that data directory. */
  private static ClusterConfiguration naming(long incarnation) {
    SortedMap<NodeId, ConfiguredMember> wanted = new TreeMap<>();
    wanted.put(SELF.node(), new ConfiguredMember(Kind.VOTER, "", incarnation));
    return ClusterConfiguration.first(THREE)
        .towards(new WantedMembers(wanted), new CommandId(NodeId.of(2), 1, 1));
  }

  /** Node 1 has joined as a learner, and its disk was lost before it became a voter. */
  @Test
  void doesNotVoteIfTheStopSignNamesAnotherDirectory() {
    VotingAdmission admission = new VotingAdmission(SELF, Set.of(), disk);

    assertThat(admission.onConfiguration(naming(12))).isFalse();
    assertThat(admission.onConfiguration(naming(SELF.incarnation()))).isTrue();
  }
}
