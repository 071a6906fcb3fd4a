package io.github.multipaxos.host.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.Report.State;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the last of three hosts concludes from answers that a fleet rarely gives. */
class AnswersTest {

  private static final long CLUSTER = 5;
  private static final List<Integer> HOSTS = List.of(1, 2, 3);
  private static final List<NodeId> FIRST = HOSTS.stream().map(NodeId::of).toList();
  private static final Entry BLANK = entry(State.BLANK, true, Optional.empty());

  private static Entry entry(State state, boolean isStarted, Optional<StoredReplica> replica) {
    return new Entry(
        state, isStarted, HOSTS, 0, replica, Optional.empty(), Map.of(), false, Optional.empty());
  }

  private static Identity identity(int id) {
    return new Identity(new ClusterId("shop"), NodeId.of(id), 100L + id, Boots.latest(1, 1));
  }

  /** Returns a first member with an empty log, which has met the others. */
  private static Entry founder(int id, boolean isAdmitted) {
    SortedMap<NodeId, KnownPeer> met = new TreeMap<>();
    FIRST.forEach(it -> met.put(it, KnownPeer.of(identity(it.value()))));
    met.remove(NodeId.of(id));
    var replica =
        new StoredReplica(identity(id), new TreeSet<>(FIRST), met, isAdmitted, false, true);
    return entry(State.EMPTY, true, Optional.of(replica));
  }

  private static StoredReplica used(int id, boolean isRejected) {
    return new StoredReplica(
        identity(id), new TreeSet<>(), new TreeMap<>(), true, isRejected, false);
  }

  private static Answers answers(Entry first, Entry second, Entry own) {
    return new Answers(
        3, own, new TreeMap<>(Map.of(1, first, 2, second)), new TreeMap<>(), new TreeMap<>());
  }

  /** Returns the answers to a replica while the leader's members are 1, 2 and 10003. */
  private static Answers toOutsider(StoredReplica own) {
    var members =
        ClusterConfiguration.first(List.of(NodeId.of(1), NodeId.of(2), NodeId.of(10_003)))
            .upgraded(new Versions(Versions.NEWEST_LEVEL, 1))
            .withClusterId(CLUSTER);
    Entry leader =
        new Entry(
            State.DATA,
            true,
            HOSTS,
            0,
            Optional.of(used(1, false)),
            Optional.of(members),
            Map.of(),
            false,
            Optional.empty());
    return answers(leader, BLANK, entry(State.DATA, true, Optional.of(own)));
  }

  private static Optional<String> obstacleToFoundingWith(Entry second) {
    return answers(BLANK, second, BLANK).obstacleToFounding();
  }

  @Test
  void foundsOnlyWithHostsThatHaveStartedTheGroupAndNoPast() {
    assertThat(obstacleToFoundingWith(BLANK)).isEmpty();
    assertThat(obstacleToFoundingWith(entry(State.NOTED, true, Optional.empty())))
        .hasValue("the hosts [2] have run it before");
    assertThat(obstacleToFoundingWith(entry(State.BLANK, false, Optional.empty())))
        .hasValue("the hosts [2] have not started it");
    assertThat(obstacleToFoundingWith(founder(2, false)))
        .hasValue("the hosts [2] have yet to give up an earlier founding");
  }

  @Test
  void startsOverUnlessAMajorityIsAdmittedOrAHostHasAHistory() {
    Entry history = entry(State.DATA, true, Optional.of(used(2, false)));

    assertThat(answers(BLANK, founder(2, false), founder(3, true)).mustStartOver(false)).isTrue();
    assertThat(answers(BLANK, founder(2, true), founder(3, true)).mustStartOver(false)).isFalse();
    assertThat(answers(BLANK, founder(2, true), founder(3, true)).mustStartOver(true)).isTrue();
    assertThat(answers(BLANK, history, founder(3, false)).mustStartOver(true)).isFalse();
  }

  @Test
  void votesOnlyIfEveryFirstMemberIsAdmittedOrLostOrAHostHasAHistory() {
    Entry own = founder(3, true);
    Entry history = entry(State.DATA, true, founder(2, true).replica());
    Entry stale = entry(State.DATA, true, Optional.of(used(2, false)));

    assertThat(answers(founder(1, true), founder(2, true), own).obstacleToVoting()).isEmpty();
    assertThat(answers(BLANK, founder(2, true), own).obstacleToVoting()).isEmpty();
    assertThat(answers(founder(1, false), history, own).obstacleToVoting()).isEmpty();
    assertThat(answers(founder(1, true), stale, own).obstacleToVoting())
        .hasValueSatisfying(it -> assertThat(it).contains("[2] have data of an earlier cluster"));
    assertThat(answers(founder(1, false), founder(2, true), own).obstacleToVoting())
        .hasValue("the hosts [1] have yet to meet all others");
    assertThat(answers(BLANK, BLANK, own).obstacleToVoting()).isPresent();
  }

  @Test
  void doesNotNameTheAskingHostLikeAnother() {
    Entry own = founder(3, false);

    assertThat(answers(founder(1, true), founder(2, true), own).obstacleToVoting())
        .hasValue("this host has yet to meet all others");
    assertThat(answers(founder(1, false), founder(2, true), own).obstacleToVoting())
        .hasValue("this host and the hosts [1] have yet to meet all others");
  }

  /** Returns a replica of a founding by these hosts. */
  private static StoredReplica first(int id, boolean isEmpty, Integer... hosts) {
    var ids = new TreeSet<>(Stream.of(hosts).map(NodeId::of).toList());
    return new StoredReplica(identity(id), ids, new TreeMap<>(), true, false, isEmpty);
  }

  @Test
  void takesAFirstMemberOfAnotherFoundingForRemoved() {
    assertThat(toOutsider(first(20_003, false, 1, 2, 20_003)).isRemoved()).isTrue();
  }

  @Test
  void takesAReplicaForRemovedOnlyIfItsIdIsUsedUpAndNoMember() {
    assertThat(toOutsider(used(3, false)).isRemoved()).isTrue();
    assertThat(toOutsider(used(10_003, false)).isRemoved()).isFalse();
    assertThat(toOutsider(used(20_003, false)).isRemoved()).isFalse();
  }

  @Test
  void neverRetiresADirectoryOfAnotherClusterThatHasMetNoMember() {
    StoredReplica own = used(3, false);
    var entries = toOutsider(own).others().values();

    assertThat(Answers.obstacleToRetiring(own, OptionalLong.of(CLUSTER), entries)).isEmpty();
    for (long other : List.of(0L, CLUSTER + 1)) {
      assertThat(Answers.obstacleToRetiring(own, OptionalLong.of(other), entries))
          .hasValue("it belongs to another cluster of this name");
    }
  }

  @Test
  void neverRetiresADirectoryThatWasRefusedAsACopy() {
    var entries = toOutsider(used(3, true)).others().values();

    assertThat(Answers.obstacleToRetiring(used(3, false), OptionalLong.empty(), entries)).isEmpty();
    assertThat(Answers.obstacleToRetiring(used(3, true), OptionalLong.empty(), entries))
        .hasValue("a peer has refused it as a copy");
  }
}
