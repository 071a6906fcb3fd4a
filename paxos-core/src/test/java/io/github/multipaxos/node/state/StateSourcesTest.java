package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.guard.HistoryCheck;
import io.github.multipaxos.node.identity.KnownCluster;
import io.github.multipaxos.node.identity.StateSources;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.hash.RollingHash;
import io.github.multipaxos.spi.PeerMemory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Rules N11 and N12. */
class StateSourcesTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId VOTER = NodeId.of(2);
  private static final NodeId OTHER = NodeId.of(5);
  private static final NodeId JOINER = NodeId.of(6);
  private static final ClusterConfiguration FIRST = ClusterConfiguration.first(List.of(ONE, VOTER));
  private static final long ID = 0x8000_0001_8000_0002L;
  private static final ClusterConfiguration UPGRADED =
      FIRST.upgraded(new Versions(3, 1)).withClusterId(ID);

  private static final Decree NOOP = Decree.Noop.INSTANCE;
  private static final PrefixHash SAME = new PrefixHash(1, 10);
  private static final PrefixHash DIFFERENT = new PrefixHash(1, 11);
  private static final SnapshotPart PART =
      new SnapshotPart(new SnapshotId(900, 1, 0), 0, Bytes.utf8("x"));

  private final Notes notes = new Notes();
  private final FailStop failStop = new FailStop();
  private KnownCluster cluster;
  private StateSources sources;

  private void start(NodeId self, ClusterConfiguration first) {
    start(self, first, first.members().isEmpty() ? 0 : KnownCluster.STATE);
  }

  private void start(NodeId self, ClusterConfiguration first, long noops) {
    PrefixHashes own = new PrefixHashes();
    if (noops == 0 || noops == KnownCluster.STATE) {
      own.add(SAME.slot(), SAME.hash());
    } else {
      LongStream.rangeClosed(1, noops).forEach(slot -> own.add(slot, RollingHash.ofNoops(slot)));
    }
    cluster = new KnownCluster(self, notes, first, noops, true);
    sources = new StateSources(cluster, new HistoryCheck(self, () -> own, failStop));
  }

  private boolean takesState(NodeId from, PrefixHash prefix) {
    return takes(from, 2, prefix, new Decree.StopSign(UPGRADED, ONE));
  }

  private boolean takes(NodeId from, long firstSlot, PrefixHash prefix, Decree... decrees) {
    return sources.admits(from, new Decrees(firstSlot, List.of(decrees), 1_000, 1, prefix));
  }

  private static PrefixHash noops(long slots) {
    return new PrefixHash(slots, RollingHash.ofNoops(slots));
  }

  @Test
  void theFirstNoopIsNoState() {
    start(JOINER, ClusterConfiguration.UNKNOWN);
    assertThat(takes(ONE, 1, PrefixHash.NONE, NOOP)).isTrue();
    assertThat(takes(ONE, 2, PrefixHash.NONE)).isTrue();

    cluster.onPeer(ONE, ID);

    assertThat(takesState(ONE, PrefixHash.NONE)).isTrue();
  }

  @Test
  void aJoiningNodeWithNoopsAdoptsTheIdOfAPeerThatHasThemAll() {
    start(JOINER, ClusterConfiguration.UNKNOWN, 3);
    cluster.onPeer(OTHER, 77);
    cluster.onPeer(ONE, ID);

    assertThat(takes(OTHER, 4, PrefixHash.NONE, NOOP)).isFalse();
    assertThat(takes(OTHER, 4, noops(2), NOOP)).isFalse();
    assertThat(takes(OTHER, 4, new PrefixHash(3, 5), NOOP)).isFalse();
    assertThat(takes(ONE, 4, noops(3), NOOP)).isTrue();

    assertThat(cluster.id()).isEqualTo(ID);
    cluster.onPeer(VOTER, 78);
    assertThat(takes(VOTER, 5, noops(4), NOOP)).isFalse();
  }

  @Test
  void decreesThatAreAdmittedButNotAppliedCountAgainstTheNoopsOfAPeer() {
    start(JOINER, ClusterConfiguration.UNKNOWN, 2);
    cluster.onPeer(OTHER, ID);

    assertThat(takes(ONE, 3, noops(2), NOOP)).isTrue();
    assertThat(takes(OTHER, 3, noops(2), NOOP)).isFalse();

    assertThat(sources.admits(ONE, PART)).isTrue();
    assertThat(takes(OTHER, 4, noops(3), NOOP)).isFalse();
  }

  @Test
  void anAdoptedIdIsDurableBeforeAnyDecreeIsTaken() {
    start(JOINER, ClusterConfiguration.UNKNOWN, 2);
    cluster.onPeer(ONE, ID);
    List<Runnable> syncs = new ArrayList<>();
    notes.disk = syncs::add;

    assertThat(takes(ONE, 3, noops(2), NOOP)).isFalse();
    syncs.forEach(Runnable::run);
    assertThat(takes(ONE, 3, noops(2), NOOP)).isTrue();
  }

  @Test
  void anAnswerSentAheadIsTakenOnlyIfItContinuesAComparedOne() {
    start(ONE, FIRST);
    assertThat(takes(OTHER, 3, new PrefixHash(2, 7), NOOP)).isFalse();
    assertThat(takes(OTHER, 2, SAME, NOOP)).isTrue();

    assertThat(takes(OTHER, 4, new PrefixHash(3, 7), NOOP)).isFalse();
    assertThat(takes(JOINER, 3, new PrefixHash(2, 7), NOOP)).isFalse();
    assertThat(takes(OTHER, 3, PrefixHash.NONE, NOOP)).isFalse();
    assertThat(takes(OTHER, 3, new PrefixHash(2, 7))).isFalse();
    assertThat(takes(OTHER, 3, new PrefixHash(2, 7), NOOP)).isTrue();
    assertThat(takes(OTHER, 4, new PrefixHash(3, 7), NOOP)).isTrue();

    assertThat(takes(VOTER, 2, SAME, NOOP)).isTrue();
    assertThat(takes(OTHER, 5, new PrefixHash(4, 7), NOOP)).isFalse();
  }

  @Test
  void aVoterTakesNothingFromAnotherNodeWhoseHistoryCannotBeCompared() {
    start(ONE, FIRST);

    assertThat(takesState(OTHER, PrefixHash.NONE)).isFalse();
    assertThat(takesState(OTHER, new PrefixHash(512, 3))).isFalse();
    assertThat(sources.admits(OTHER, PART)).isFalse();
    assertThat(sources.admits(OTHER, new Fetch(1, 1))).isTrue();

    assertThat(takesState(VOTER, PrefixHash.NONE)).isTrue();
    assertThat(sources.admits(VOTER, PART)).isTrue();
  }

  @Test
  void aMemberWithoutAVoteAndAFormerMemberAreAsCarefulAsAVoter() {
    ClusterConfiguration added = changed(FIRST, it -> it.addLearner(JOINER.value(), "host:1"));
    ClusterConfiguration removed = changed(added, it -> it.remove(JOINER.value()));
    start(JOINER, ClusterConfiguration.UNKNOWN);

    for (ClusterConfiguration next : List.of(added, removed)) {
      cluster.onConfiguration(next);

      assertThat(takesState(OTHER, PrefixHash.NONE)).isFalse();
      assertThat(takesState(VOTER, PrefixHash.NONE)).isTrue();
    }
  }

  @Test
  void aVoterBeyondAGapCountsWithItsOwnDirectoryUntilTheLogHasPassedIt() {
    ClusterConfiguration later = withOther(1, ONE);
    start(ONE, FIRST);
    cluster.onConfigurationBeyondGap(withOther(1, VOTER));
    meetOther(55);
    assertThat(takesState(OTHER, PrefixHash.NONE)).as("this node is no member").isFalse();

    cluster.onConfigurationBeyondGap(later);
    assertThat(takesState(OTHER, PrefixHash.NONE)).isTrue();
    assertThat(takesState(JOINER, PrefixHash.NONE)).isFalse();

    meetOther(56);
    assertThat(takesState(OTHER, PrefixHash.NONE)).as("another directory").isFalse();

    meetOther(55);
    cluster.onConfiguration(
        new ClusterConfiguration(2, 6, FIRST.members(), ClusterConfiguration.NO_REQUEST));
    assertThat(takesState(OTHER, PrefixHash.NONE)).as("removed later").isFalse();
  }

  private static ClusterConfiguration withOther(long epoch, NodeId first) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    members.put(first, FIRST.members().get(first));
    members.put(OTHER, new ConfiguredMember(ConfiguredMember.Kind.VOTER, "host:5", 55));
    members.put(JOINER, new ConfiguredMember(ConfiguredMember.Kind.LEARNER, "host:6", 0));
    return new ClusterConfiguration(epoch, 6, members, ClusterConfiguration.NO_REQUEST);
  }

  private void meetOther(long incarnation) {
    notes.put(new KnownPeer(OTHER, incarnation, 1, 1, LogPosition.NONE), () -> {});
  }

  private static ClusterConfiguration changed(
      ClusterConfiguration now, UnaryOperator<MembershipEdit> edit) {
    return now.towards(
        edit.apply(new MembershipEdit(now)).wanted(), ClusterConfiguration.NO_REQUEST);
  }

  @Test
  void aJoiningNodeWithStateAndNoIdTakesNothingUncomparedFromAClusterWithAnId() {
    start(JOINER, ClusterConfiguration.UNKNOWN);
    assertThat(takesState(ONE, PrefixHash.NONE)).isTrue();

    cluster.onPeer(OTHER, ID);

    assertThat(takesState(OTHER, PrefixHash.NONE)).isFalse();
    assertThat(takesState(OTHER, SAME)).isTrue();
  }

  @Test
  void aVoterTakesTheStateOfAnyNodeThatContinuesItsHistory() {
    start(ONE, FIRST);

    assertThat(takesState(OTHER, SAME)).isTrue();
    assertThat(sources.admits(OTHER, PART)).isTrue();
  }

  @Test
  void theNoopWithWhichEveryClusterBeginsProvesNothing() {
    RollingHash hash = new RollingHash();
    hash.add(1, Decree.Noop.INSTANCE);
    PrefixHashes own = new PrefixHashes();
    own.add(1, hash.value());
    cluster = new KnownCluster(ONE, notes, FIRST, KnownCluster.STATE, true);
    sources = new StateSources(cluster, new HistoryCheck(ONE, () -> own, failStop));

    assertThat(takesState(OTHER, new PrefixHash(1, hash.value()))).isFalse();
    assertThat(takesState(VOTER, new PrefixHash(1, hash.value()))).isTrue();
  }

  @Test
  void aJoiningNodeTakesNoReadIndexFromTheLeaderOfAnotherCluster() {
    ReadIndexResponse index = new ReadIndexResponse(1, 1, 4, false);
    start(JOINER, ClusterConfiguration.UNKNOWN);
    cluster.onPeer(ONE, ID);
    cluster.onPeer(OTHER, 0);

    assertThat(sources.admits(OTHER, index)).isFalse();
    assertThat(sources.admits(ONE, index)).isTrue();
  }

  @Test
  void anotherHistoryStopsAVoterOnlyIfAVoterHasIt() {
    start(ONE, FIRST);

    assertThat(takesState(OTHER, DIFFERENT)).isFalse();
    assertThat(takesState(OTHER, SAME)).isFalse();
    assertThat(sources.admits(OTHER, new Fetch(1, 1))).isFalse();
    assertThat(failStop.reason()).isEmpty();

    assertThat(takesState(VOTER, DIFFERENT)).isFalse();
    assertThat(failStop.reason()).isPresent();
  }

  @Test
  void theSameIdReplacesTheComparison() {
    start(ONE, FIRST);
    cluster.onConfiguration(UPGRADED);
    cluster.onPeer(OTHER, 0);
    assertThat(takesState(OTHER, PrefixHash.NONE)).isFalse();

    cluster.onPeer(OTHER, ID);

    assertThat(takesState(OTHER, PrefixHash.NONE)).isTrue();
  }

  @Test
  void aJoiningNodeKeepsTheFirstIdThatItMeetsAndThenTakesNoOtherState() {
    start(JOINER, ClusterConfiguration.UNKNOWN);
    cluster.onPeer(ONE, ID);
    cluster.onPeer(OTHER, 77);

    start(JOINER, ClusterConfiguration.UNKNOWN);

    assertThat(cluster.id()).isEqualTo(ID);
    assertThat(takesState(OTHER, PrefixHash.NONE)).isFalse();
  }

  @Test
  void aNodeWithStateAdoptsNoId() {
    start(JOINER, ClusterConfiguration.UNKNOWN);
    assertThat(takesState(OTHER, PrefixHash.NONE)).isTrue();
    cluster.onPeer(ONE, ID);
    assertThat(cluster.id()).isZero();

    start(ONE, FIRST);
    cluster.onPeer(OTHER, ID);
    assertThat(cluster.id()).isZero();
  }

  @Test
  void theIdOfTheClusterFromWhichThisOneWasRecoveredDoesNotCount() {
    ClusterConfiguration recovered = UPGRADED.recovered(2, OTHER, 55);
    start(JOINER, ClusterConfiguration.UNKNOWN);
    cluster.onPeer(OTHER, recovered.clusterId());

    cluster.onConfiguration(UPGRADED);

    assertThat(cluster.id()).isEqualTo(55);
    assertThat(FIRST.recovered(2, OTHER, 56).clusterId()).isEqualTo(56);
  }

  @Test
  void aNodeKnowsAddressesOnlyFromItsOwnAdditionOn() {
    ClusterConfiguration old = configuration(1, 2, 1, 2);
    ClusterConfiguration added = configuration(3, 9, 8, 9);
    ClusterConfiguration removed = configuration(4, 9, 8);
    start(NodeId.of(9), ClusterConfiguration.first(List.of(NodeId.of(9)))); // as after a recovery

    cluster.onConfiguration(old);
    assertThat(cluster.configuration().members().values())
        .extracting(ConfiguredMember::address)
        .containsExactly("", "");
    cluster.onConfiguration(added);
    assertThat(cluster.configuration()).isEqualTo(added);
    cluster.onConfiguration(removed);
    assertThat(cluster.configuration()).isEqualTo(removed);
  }

  private static ClusterConfiguration configuration(long epoch, int lastId, int... voters) {
    TreeMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    for (int id : voters) {
      members.put(NodeId.of(id), new ConfiguredMember(ConfiguredMember.Kind.VOTER, "a:" + id, 0));
    }
    return new ClusterConfiguration(epoch, lastId, members, ClusterConfiguration.NO_REQUEST);
  }

  private static final class Notes implements PeerMemory {
    private final Map<NodeId, KnownPeer> peers = new HashMap<>();
    private Executor disk = Runnable::run;

    @Override
    public Optional<KnownPeer> of(NodeId peer) {
      return Optional.ofNullable(peers.get(peer));
    }

    @Override
    public void put(KnownPeer recorded, Runnable whenDurable) {
      peers.put(recorded.node(), recorded);
      disk.execute(whenDurable);
    }

    @Override
    public boolean isAdmitted() {
      return true;
    }

    @Override
    public void admit(Runnable whenDurable) {
      whenDurable.run();
    }

    @Override
    public boolean isRejected() {
      return false;
    }

    @Override
    public void reject() {}
  }
}
