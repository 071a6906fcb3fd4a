package io.github.multipaxos.host;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules F1 to F9, each with the cases that it is for. */
class FleetTest {

  @TempDir private Path root;
  private VirtualFleet fleet;

  @AfterEach
  void stop() {
    fleet.close();
  }

  private void found(int size, String... groups) throws IOException {
    fleet = new VirtualFleet(root, size, groups).startAll().complete();
    for (String group : groups) {
      fleet.plus(1, group, 7);
    }
  }

  private void assertIntact() {
    fleet.complete();
    for (int id : fleet.pods()) {
      fleet.groups.forEach(group -> assertThat(fleet.plus(id, group, 0)).isEqualTo(7));
      assertThat(fleet.host(id).warnings()).isEmpty();
    }
  }

  private int idOf(int host, String group) {
    return fleet.node(host, group).details().identity().node().value();
  }

  private boolean isJoining(int host) {
    return fleet.node(1, "main").details().members().all(Kind.JOINING).stream()
        .anyMatch(it -> PaxosHost.hostOf(it) == host);
  }

  /** Empties host 3, and kills it when the leader has added its next replica. */
  private Path loseAndKillWhileJoining() throws IOException {
    Path old = fleet.detach(3);
    fleet.startAll();
    fleet.driver.await(() -> idOf(3, "main") > 3);
    fleet.crash(3);
    fleet.until(() -> isJoining(3));
    return old;
  }

  @Test
  void foundsOnlyWhenAllHostsAnswerAndKeepsWhatTheApplicationDidMeanwhile() throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.startPod(1, fleet.groups);
    fleet.startPod(2, fleet.groups);
    PaxosNode<Long, Long> node = fleet.node(1, "main");
    List<NodeEvent> events = new ArrayList<>();
    node.addListener(events::add);
    CompletableFuture<Void> ready = node.whenReady();
    CompletableFuture<Long> late = node.propose(1L);
    CompletableFuture<Long> patient = node.propose(7L, ofMinutes(5));

    fleet.pass(ofMinutes(1));
    assertThat(fleet.reasons(1)).contains("waits to found the group 'main': the hosts [3] do not");
    assertThat(HostHandle.of(fleet.host(1)).codedWarnings())
        .singleElement()
        .matches(it -> it.isWait() && it.kind() == HostWarning.Kind.FOUNDING);
    assertThat(node.details().health().isLive()).isTrue();
    assertThat(fleet.data(1).resolve("identity")).doesNotExist();
    assertThatThrownBy(() -> late.getNow(0L)).hasMessageContaining("the hosts [3] do not answer");
    assertThat(ready).isNotDone();

    fleet.startAll();
    assertIntact();
    assertThat(patient).isCompletedWithValue(7L);
    assertThat(ready).isCompleted();
    assertThat(events).hasAtLeastOneElementOfType(NodeEvent.LeaderChanged.class);
    assertThat(fleet.voters(2, "main")).containsExactly(1, 2, 3);
  }

  @Test
  void endsANodeThatWaitsWithItsHost() throws Exception {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.startPod(1, fleet.groups);
    PaxosNode<Long, Long> node = fleet.node(1, "main");
    List<NodeEvent> events = new ArrayList<>();
    node.addListener(events::add);
    CompletableFuture<Long> write = node.propose(1L);

    fleet.stop(1);
    fleet.driver.settle();

    assertThat(node.awaitStop()).isEmpty();
    assertThat(events).singleElement().isInstanceOf(NodeEvent.Stopped.class);
    assertThatThrownBy(() -> write.getNow(0L)).hasMessageContaining("closed");
    assertThatThrownBy(() -> node.propose(1L).getNow(0L)).hasMessageContaining("closed");
  }

  @Test
  void foundsNothingWhileTheHostsDisagreeOnTheSize() throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.tellSize(3, 5);
    fleet.startAll().pass(ofSeconds(20));

    assertThat(fleet.reasons(1)).contains("the hosts [3] do not agree that the first hosts are");
    assertThat(fleet.data(1).resolve("identity")).doesNotExist();
    fleet.resize(3);
    fleet.complete();
  }

  @Test
  void foundsWithOneHostOnlyIfAskedAndNeverAgainAfterGrowing() throws IOException {
    fleet = new VirtualFleet(root, 1, "main");
    fleet.permitted.clear();
    fleet.startAll().pass(ofSeconds(20));
    assertThat(fleet.reasons(1)).contains("create the empty file " + fleet.foundingFile(1));
    fleet.permit(1);
    fleet.complete().plus(1, "main", 7);
    fleet.scale(3);
    assertIntact();

    fleet.stop(2, 3);
    fleet.detach(1);
    fleet.startPod(1, fleet.groups);
    fleet.pass(ofMinutes(1));
    assertThat(fleet.isReady(1)).isFalse();
    fleet.startAll();

    assertIntact();
    assertThat(idOf(1, "main")).isEqualTo(10_001);
  }

  @Test
  void addsAGroupButFoundsNoClusterWithoutBootstrap() throws IOException {
    found(3, "main");
    fleet.settings.add("bootstrap=false");
    fleet.groups.add("late");
    for (int id : fleet.pods()) {
      fleet.stop(id);
      fleet.startPod(id, fleet.groups);
      fleet.until(() -> fleet.node(id, "main").details().health().isReady());
    }
    fleet.complete().plus(1, "late", 7);
    assertIntact();

    for (int id : fleet.pods()) {
      fleet.detach(id);
    }
    fleet.startAll().permit(2);
    fleet.pass(ofSeconds(30));
    assertThat(fleet.reasons(2)).contains("bootstrap is false, and no host has data");
    assertThat(fleet.data(2).resolve("groups/late")).doesNotExist();
  }

  @Test
  void foundsNothingOnEmptyVolumesAndReturnsWithItsOwn() throws IOException {
    found(3, "main", "orders");
    List<Path> volumes = new ArrayList<>();
    for (int id : fleet.pods()) {
      volumes.add(fleet.detach(id));
    }

    fleet.startAll().pass(ofSeconds(30));

    for (int id : fleet.pods()) {
      assertThat(fleet.isReady(id)).isFalse();
      assertThat(fleet.reasons(id)).contains("create the empty file " + fleet.foundingFile(id));
      assertThat(fleet.data(id).resolve("identity")).doesNotExist();
    }
    for (int id : fleet.pods()) {
      fleet.attach(id, volumes.get(id - 1));
      fleet.startAll().pass(ofSeconds(5));
    }
    assertIntact();
  }

  @Test
  void startsOverIfAVolumeIsLostDuringTheFounding() throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.startAll();
    CompletableFuture<Long> write = fleet.node(1, "main").propose(7L, ofMinutes(5));
    fleet.driver.await(() -> fleet.pods().stream().allMatch(it -> hasReplica(it, "main")));
    fleet.site.isolated().add(NodeId.of(2));
    fleet.driver.await(() -> fleet.node(1, "main").details().connected().get(NodeId.of(3)));
    assertThat(fleet.node(2, "main").details().awaited()).isNotEmpty();
    long first = fleet.node(1, "main").details().identity().incarnation();
    fleet.detach(3);
    fleet.site.isolated().clear();

    fleet.startAll();

    assertIntact();
    assertThat(write).isCompletedWithValue(7L);
    assertThat(fleet.node(1, "main").details().identity().incarnation()).isNotEqualTo(first);
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3);
    assertThat(fleet.restarts).isEmpty();
  }

  @Test
  void outlivesALostVolumeAfterAFirstMemberHasCrashedJustBeforeItsAdmission() throws IOException {
    fleet = new VirtualFleet(root, 3, "main").startAll();
    fleet.driver.await(() -> unadmitted().size() == 1);
    int last = unadmitted().get(0);
    int kept = last % 3 + 1;
    fleet.crash(last);
    assertThat(StoredReplica.in(fleet.data(last), false).isAdmitted()).isFalse();
    CompletableFuture<Long> write = fleet.node(kept, "main").propose(7L, ofMinutes(5));
    fleet.pass(ofSeconds(30));
    String reasons = fleet.reasons(kept);

    fleet.detach(kept % 3 + 1);
    fleet.startAll();

    assertIntact();
    assertThat(write).isCompletedWithValue(7L);
    assertThat(reasons).contains("the hosts [" + last + "] do not answer");
  }

  @Test
  @Tag("full")
  void startsOverIfAnAdmittedMajorityHasLostADirectoryThatAnotherMemberAwaits() throws IOException {
    fleet = new VirtualFleet(root, 5, "main").startAll();
    fleet.driver.await(() -> unadmitted().size() == 1);
    int last = unadmitted().get(0);
    fleet.crash(last);
    fleet.pass(ofSeconds(10));

    fleet.detach(last % 5 + 1);
    fleet.startAll().complete().plus(1, "main", 7);

    assertIntact();
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void hasNobodyToMeetAsASoleMember() throws IOException {
    fleet = new VirtualFleet(root, 1, "main");

    fleet.startAll().until(() -> fleet.isReady(1) || fleet.reasons(1).contains("yet to meet"));

    assertThat(fleet.reasons(1)).isEmpty();
  }

  @Test
  void doesNotAskToStartTheMemberThatAHostReplaces() throws IOException {
    found(3, "main");
    fleet.detach(1);
    fleet.startAll();
    fleet.driver.await(() -> fleet.node(1, "main").details().members().members().size() == 4);

    fleet.stop(2);
    fleet.stop(3);
    fleet.until(() -> fleet.reasons(1).contains("no quorum: 3 of 3"));

    assertThat(fleet.reasons(1)).contains("Start node 2 (kv-1:7001) and node 3 (kv-2:7001),");
  }

  @Test
  void stopsSayingThatNoLeaderAnswersWhenOneCalls() throws IOException {
    found(3, "main");
    fleet.detach(1);
    fleet.stop(2);
    fleet.pass(ofSeconds(5));
    fleet.startPod(1, fleet.groups);
    fleet.until(() -> fleet.reasons(1).contains("no leader answers"));

    fleet.startPod(2, fleet.groups);
    fleet.driver.await(() -> fleet.reasons(1).contains("a leader has just called"));

    assertThat(fleet.reasons(1)).doesNotContain("no leader");
    assertIntact();
  }

  private List<Integer> unadmitted() {
    return fleet.pods().stream()
        .filter(
            it -> !hasReplica(it, "main") || !fleet.node(it, "main").details().awaited().isEmpty())
        .toList();
  }

  @Test
  void isNotStoppedByAHostThatLingersAboveTheSizeWithTheLogOfAnEarlierFounding()
      throws IOException {
    foundAgainWithoutHostFour(true);
  }

  @Test
  void isNotStoppedByAHostThatReturnsWithTheLogOfAnEarlierFounding() throws IOException {
    foundAgainWithoutHostFour(false);
  }

  private void foundAgainWithoutHostFour(boolean lingers) throws IOException {
    fleet = new VirtualFleet(root, 5, "main").startAll();
    fleet.driver.await(() -> fleet.pods().stream().allMatch(it -> hasReplica(it, "main")));
    fleet.unlinked.addAll(List.of(NodeId.of(4), NodeId.of(5)));
    fleet.pass(ofSeconds(5));
    long first = fleet.node(1, "main").details().identity().incarnation();
    fleet.stop(5);
    if (!lingers) {
      fleet.stop(4);
    }

    fleet.resize(3);
    fleet.until(
        () ->
            hasReplica(1, "main")
                && fleet.node(1, "main").details().identity().incarnation() != first);
    fleet.startPod(4, fleet.groups);
    fleet.complete().plus(1, "main", 7);

    assertIntact();
    assertThat(fleet.restarts).isEmpty();
  }

  @Test
  @Tag("full")
  void foundsASmallerGroupIfTheSizeFallsWhileTwoFirstMembersCannotMeet() throws IOException {
    fleet = new VirtualFleet(root, 5, "main").startAll();
    fleet.driver.await(() -> fleet.pods().stream().allMatch(it -> hasReplica(it, "main")));
    fleet.unlinked.addAll(List.of(NodeId.of(4), NodeId.of(5)));
    fleet.pass(ofSeconds(70));
    assertThat(fleet.pods()).noneMatch(fleet::isReady);
    assertThat(fleet.reasons(1)).contains("the hosts [4, 5] have yet to meet all others");

    fleet.scale(3);
    fleet.until(() -> fleet.isReady(1));
    fleet.plus(1, "main", 7);
    fleet.detach(2);
    fleet.startAll();

    assertIntact();
  }

  @Test
  @Tag("full")
  void isNotReadyAsAnAdoptedFirstMemberThatCannotVoteYet() throws IOException {
    List<NodeId> apart = List.of(NodeId.of(4), NodeId.of(5));
    try (VirtualHosts hosts =
        new VirtualHosts(root, 5) {
          @Override
          String address(int id) {
            return "kv-" + (id - 1) + ":7001";
          }
        }) {
      hosts.unlinked.addAll(apart);
      for (int id = 1; id <= 5; id++) {
        hosts.start(id, "main");
      }
      hosts.until(() -> hosts.node(5, "main").details().leader().isPresent());
      hosts.plus(1, "main", 7);
    }
    fleet = new VirtualFleet(root, 5, "main");
    fleet.unlinked.addAll(apart);
    fleet.startAll().pass(ofSeconds(70));

    assertThat(fleet.pods()).filteredOn(fleet::isReady).containsExactly(1, 2, 3);
    assertThat(fleet.reasons(5)).contains("does not vote yet");
    fleet.unlinked.clear();
    assertIntact();
  }

  private boolean hasReplica(int host, String group) {
    return !HostedGroup.isWaiting(NodeHandle.of(fleet.node(host, group)).status());
  }

  @Test
  void replacesEachLostVolumeInTurn() throws IOException {
    found(3, "main", "orders");
    for (int id : fleet.pods()) {
      fleet.detach(id);
      fleet.startAll();
      assertThat(fleet.holdsWithin(ofSeconds(20), () -> fleet.isReady(id))).isTrue();
    }
    assertIntact();
    assertThat(fleet.voters(1, "orders")).containsExactly(10_001, 10_002, 10_003);
    assertThat(fleet.restarts).isEmpty();

    fleet.groups.add("late");
    fleet.startAll().complete();
  }

  @Test
  void replacesTwoOfFiveAndCountsTheGrants() throws IOException {
    found(5, "main");
    fleet.detach(5);
    fleet.detach(4);
    fleet.startAll();

    assertIntact();
    assertThat(fleet.pods().stream().mapToLong(it -> fleet.host(it).grants()).sum()).isEqualTo(2);
  }

  @Test
  void waitsAndSaysWhyWithoutAMajorityUntilAVolumeReturns() throws IOException {
    found(3, "main");
    Path second = fleet.detach(2);
    fleet.detach(3);
    fleet.startAll().pass(ofMinutes(3));

    assertThat(fleet.pods()).noneMatch(fleet::isReady);
    assertThat(fleet.reasons(3)).contains("The hosts with data are [1]", "paxos recover");
    assertThat(fleet.data(3).resolve("identity")).doesNotExist();

    fleet.attach(2, second);
    fleet.startAll();
    assertIntact();
  }

  @Test
  void remembersAHistoryWhenTheSizeNoLongerReachesIt() throws IOException {
    found(5, "main");
    for (int id = 1; id <= 3; id++) {
      fleet.detach(id);
    }
    fleet.startAll().pass(ofSeconds(5));
    fleet.stop(1, 2, 3);
    fleet.scale(3);
    fleet.pass(ofMinutes(1));

    assertThat(fleet.pods()).noneMatch(it -> hasReplica(it, "main"));
    assertThat(fleet.reasons(1))
        .contains("the group has had data", "main{.group,.elsewhere,.anew} on every host");
  }

  @Test
  void isNotReadyUntilItHasJoinedTheGroupsThatItHasNotStarted() throws IOException {
    found(3, "main", "orders");
    fleet.detach(3);
    fleet.startPod(3, List.of("main"));
    fleet.pass(ofSeconds(30));

    assertThat(fleet.node(3, "main").whenReady()).isCompleted();
    assertThat(fleet.isReady(3)).isFalse();
    assertThat(fleet.host(3).unstartedGroups()).containsExactly("orders");
    assertThat(fleet.reasons(3)).contains("has not started the group 'orders'");
    assertThat(fleet.isReady(1)).isTrue();

    fleet.startAll();
    fleet.until(() -> fleet.isReady(3));
    assertThat(fleet.voters(3, "orders")).containsExactly(1, 2, 10_003);
  }

  @Test
  @Tag("full")
  void isNotReadyForAMinuteAfterItsStartWhileItNeedsARelay() throws IOException {
    found(3, "main");
    fleet.pass(ofMinutes(1));
    fleet.stop(3);
    fleet.unlinked.addAll(List.of(NodeId.of(2), NodeId.of(3)));
    fleet.startAll().pass(ofSeconds(30));

    assertThat(fleet.node(3, "main").whenReady()).isCompleted();
    assertThat(fleet.pods()).filteredOn(fleet::isReady).containsExactly(1, 2);
    assertThat(fleet.reasons(3)).contains("reaches host 2 only through another");
    fleet.pass(ofSeconds(31));
    assertThat(fleet.isReady(3)).isTrue();
  }

  @Test
  void givesAHigherIdToAHostThatIsLostAgainWhileItJoins() throws IOException {
    found(3, "main");
    loseAndKillWhileJoining();
    fleet.detach(3);
    fleet.startAll();

    assertIntact();
    assertThat(idOf(3, "main")).isEqualTo(20_003);
  }

  @Test
  void keepsTheOldVolumeIfItReturnsDuringTheChange() throws IOException {
    found(3, "main");
    fleet.attach(3, loseAndKillWhileJoining());
    fleet.startAll();

    assertThat(fleet.holdsWithin(ofSeconds(15), fleet::isComplete)).isTrue();
    assertIntact();
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3);
  }

  @Test
  @Tag("full")
  void promotesAReplacementAndLaterWithdrawsAnotherThatIsDown() throws IOException {
    found(5, "main");
    loseAndKillWhileJoining();
    fleet.detach(5);
    fleet.startPod(5, fleet.groups);

    assertThat(fleet.holdsWithin(ofSeconds(15), () -> fleet.isReady(5))).isTrue();
    fleet.pass(ofSeconds(90));
    assertThat(fleet.node(1, "main").details().members().isChanging()).isTrue();
    fleet.until(() -> !fleet.node(1, "main").details().members().isChanging());
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3, 4, 10_005);

    fleet.startAll();
    assertIntact();
  }

  @Test
  void setsAsideAVolumeThatReturnsAfterItsReplacement() throws IOException {
    found(3, "main", "orders");
    Path old = fleet.detach(3);
    fleet.startAll().complete().attach(3, old);
    fleet.startAll();

    assertIntact();
    assertThat(fleet.restarts).isEmpty();
    for (String directory : List.of(".retired/replica-3", "groups/orders/.retired/replica-3")) {
      assertThat(StoredReplica.in(fleet.data(3).resolve(directory), false).isEmpty()).isFalse();
    }
  }

  @Test
  void restartsOnceToRetireReplicasThatAreOpen() throws IOException {
    found(5, "main", "orders");
    fleet.scale(3);
    fleet.complete().site.isolated().add(NodeId.of(4));
    fleet.scale(4);
    fleet.site.isolated().clear();

    assertIntact();
    assertThat(fleet.restarts).singleElement().asString().contains("must restart");
  }

  @Test
  void finishesARetirementThatWasInterrupted() throws IOException {
    found(3, "main");
    Path old = fleet.detach(3);
    fleet.startAll().complete().attach(3, old);
    Path moving = Files.createDirectories(fleet.data(3).resolve(".retired/replica-3.moving"));
    Files.move(fleet.data(3).resolve("identity"), moving.resolve("identity"));
    fleet.startAll();

    assertIntact();
    assertThat(StoredReplica.in(moving.resolveSibling("replica-3"), false).isEmpty()).isFalse();
  }

  @Test
  void neverRetiresTheNewestVolumeForRestoredSnapshots() throws IOException {
    found(3, "main");
    fleet.stop(1, 2, 3);
    for (int id = 1; id <= 2; id++) {
      FileTrees.copy(fleet.data(id), Files.createDirectory(root.resolve("snapshot-" + id)));
    }
    fleet.startAll().complete().plus(1, "main", 100);
    Path newest = fleet.detach(3);
    for (int id = 1; id <= 2; id++) {
      fleet.attach(id, root.resolve("snapshot-" + id));
    }
    fleet.startAll().complete().attach(3, newest);

    fleet.startPod(3, List.of());

    assertThat(fleet.data(3).resolve("identity")).exists();
    assertThat(fleet.data(3).resolve(".retired")).doesNotExist();
  }

  @Test
  void neverRetiresTheDirectoryOfAnotherCluster() throws IOException {
    Path foreign;
    try (VirtualFleet other =
        new VirtualFleet(new RandomSource(2), root.resolve("other"), 3, "main")) {
      other.startAll().complete().plus(1, "main", 1);
      other.stop(3);
      foreign = other.detach(3);
    }
    found(3, "main");
    fleet.detach(3);
    fleet.startAll().complete().attach(3, foreign);

    fleet.startPod(3, List.of());

    assertThat(fleet.data(3).resolve("identity")).exists();
    assertThat(fleet.data(3).resolve(".retired")).doesNotExist();
  }

  @Test
  void followsTheSizeUpAndDownWithRetainedVolumes() throws IOException {
    found(3, "main", "orders");
    for (int size : List.of(5, 3, 5)) {
      fleet.scale(size);
      assertThat(fleet.holdsWithin(ofSeconds(40), fleet::isComplete)).isTrue();
      assertIntact();
    }
    assertThat(fleet.restarts).isEmpty();
  }

  @Test
  @Tag("full")
  void removesNoVoterForSilenceAloneOrForTheSizeAloneOrBelowThree() throws IOException {
    found(5, "main");
    fleet.stop(5);
    fleet.pass(ofMinutes(3));
    fleet.startAll().complete().resize(2);
    fleet.pass(ofMinutes(1));
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3, 4, 5);

    for (int id = 5; id >= 3; id--) {
      fleet.stop(id);
      fleet.pass(ofSeconds(30));
    }
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3);
  }

  @Test
  void leavesAHostAboveTheSizeWaiting() throws IOException {
    found(3, "main");
    fleet.startPod(4, fleet.groups);
    fleet.pass(ofSeconds(30));
    assertThat(fleet.reasons(4)).contains("it is host 4", "gives the fleet 3 hosts");

    fleet.tellSize(4, 4);
    fleet.pass(ofSeconds(30));
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3);
  }

  @Test
  void pausesWithQuorumsOfItsOwn() throws IOException {
    found(5, "main");
    fleet.change(1, to -> to.quorums(4, 2));
    fleet.detach(5);
    fleet.startAll().pass(ofSeconds(30));

    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3, 4, 5);
    assertThat(fleet.reasons(1)).contains("neither replaces nor removes");
    fleet.change(1, to -> to.majorityQuorums());
    assertIntact();
  }

  @Test
  void refusesADirectoryThatMayNotBeOnItsVolume() throws IOException {
    found(3, "main");
    fleet.detach(3);
    Files.createDirectories(fleet.data(3));

    assertThatThrownBy(() -> fleet.startAll()).hasMessageContaining("no file .volume");
    assertThat(fleet.data(3)).isEmptyDirectory();
  }

  @Test
  void asksForNoIdWhileItCannotWrite() throws IOException {
    found(3, "main");
    fleet.detach(3);
    Path obstacle = Files.createDirectories(fleet.data(3).resolve(".test/full"));
    Files.createFile(fleet.data(3).resolve(Volumes.MARK));
    fleet.startAll().pass(ofSeconds(30));

    assertThat(fleet.reasons(3)).contains("check the disk");
    assertThat(fleet.node(1, "main").details().members().lastId()).isEqualTo(3);
    Files.delete(obstacle);
    assertIntact();
  }

  @Test
  @Tag("full")
  void stopsAskingAfterThreeRetirementsWithoutAVote() throws IOException {
    found(3, "main");
    fleet.detach(3);
    for (int attempt = 1; attempt <= 3; attempt++) {
      fleet.startAll();
      fleet.driver.await(() -> hasReplica(3, "main"));
      fleet.crash(3);
      fleet.until(() -> isJoining(3));
      fleet.until(() -> !isJoining(3));
      fleet.pass(ofSeconds(2));
    }
    fleet.startAll().pass(ofMinutes(1));

    assertThat(fleet.reasons(3)).contains("its last 3 replicas were withdrawn");
    assertThat(fleet.node(1, "main").details().members().lastId()).isEqualTo(30_003);
    Files.delete(fleet.data(3).resolve("host/main.elsewhere"));
    assertIntact();
  }
}
