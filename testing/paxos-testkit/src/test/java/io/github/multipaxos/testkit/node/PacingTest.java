package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule C11 in virtual time. Speeds are in commands a second, and node 1 leads at first. */
@Timeout(600)
class PacingTest {

  private static final int SPEED = 100;
  private static final int SATURATING = 150;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final UnequalMembers members = new UnequalMembers(3);
  private final DrivenCluster<Long, Long> cluster = members.cluster;

  /** Starts three equal members, and keeps them busy for five seconds through one of them. */
  private OpenLoad saturate(int origin) {
    members.start(SPEED, SPEED, SPEED);
    OpenLoad load = members.write(origin, SATURATING);
    members.pass(5);
    load.take();
    return load;
  }

  private int pacing() {
    int leader = cluster.leader();
    return leader == 0 ? 0 : members.details(leader).pacingMember().map(NodeId::value).orElse(0);
  }

  /** Lets time pass, and returns the members that have paced in it. */
  private Set<Integer> pacersDuring(int seconds) {
    Set<Integer> pacers = new TreeSet<>();
    for (int i = 0; i < 5 * seconds; i++) {
      cluster.advance(ofMillis(200));
      pacers.add(pacing());
    }
    pacers.remove(0);
    return pacers;
  }

  private List<NodeWarning> lagWarnings() {
    return warnings(NodeWarning.LAGGING_PEER);
  }

  private List<NodeWarning> warnings(String code) {
    return members.details(cluster.leader()).warnings().stream()
        .filter(it -> it.code().equals(code))
        .toList();
  }

  private void assertSlowsNobodyAndIsReported(OpenLoad load, int id, String cause) {
    load.take();
    assertThat(pacersDuring(15)).isEmpty();
    assertThat(load.take().successes()).isGreaterThan(14 * SPEED);
    assertThat(lagWarnings())
        .singleElement()
        .satisfies(it -> assertThat(it.peer()).contains(NodeId.of(id)))
        .satisfies(it -> assertThat(it.message()).contains(cause));
    assertThat(members.details(cluster.leader()).spareVoters()).isZero();
    assertThat(members.isReady(cluster.leader())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRestartedMemberCatchesUpUnderASaturatingLoad(int origin) {
    OpenLoad load = saturate(origin);

    members.restart(3, SPEED);
    members.pass(5);
    load.take();
    assertThat(pacersDuring(10)).containsExactly(3);
    Tally paced = load.take();

    assertThat(paced.successes()).isBetween(7 * SPEED, 8 * SPEED);
    assertThat(paced.failures()).containsOnlyKeys("OVERLOADED");
    assertThat(paced.longestGap()).isLessThan(ofMillis(300));
    assertThat(members.details(1).laggingMembers()).containsExactly(NodeId.of(3));
    assertThat(members.details(2).spareVoters()).isZero();
    assertThat(lagWarnings()).isEmpty();

    members.await("node 3", ofSeconds(20), () -> members.isReady(3));
    members.pass(10);
    load.take();
    assertThat(pacersDuring(5)).isEmpty();
    assertThat(load.take().successes()).isGreaterThan(5 * SPEED - 20);
    assertThat(members.details(1).spareVoters()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anUrgentCommandDoesNotWaitForThePace(int origin) {
    OpenLoad load = saturate(origin);
    members.pass(10);
    members.restart(3, SPEED);
    members.pass(5);
    load.take();
    OpenLoad urgent =
        OpenLoad.start(
            cluster.driver(), 2, ofSeconds(5), it -> cluster.node(origin).urgent().propose(1L, it));

    members.pass(20);

    assertThat(pacing()).isEqualTo(3);
    assertThat(load.take().percentile(50)).isGreaterThan(ofMillis(300));
    Tally passed = urgent.take();
    assertThat(passed.successes()).isGreaterThan(35);
    assertThat(passed.percentile(100)).isLessThan(ofMillis(100));
  }

  @Test
  void aSlowPaceIsNotTakenForALongLineSoCommandsDoNotTimeOut() {
    members.start(30, 30, 30);
    List<OpenLoad> loads = List.of(members.write(1, 25), members.write(2, 25));
    members.pass(20);
    members.restart(3, 15);
    members.pass(10);
    loads.forEach(OpenLoad::take);

    assertThat(pacersDuring(40)).containsExactly(3);

    assertThat(loads)
        .allSatisfy(it -> assertThat(it.take().failures()).containsOnlyKeys("OVERLOADED"));
  }

  @Test
  void theProtocolHearsNothingOfPacingWhileNoMemberLags() {
    saturate(1);
    List<Event> paces = new ArrayList<>();
    cluster
        .process(1)
        .observe(
            (core, events, effects) ->
                events.stream().filter(Event.Pace.class::isInstance).forEach(paces::add));
    members.write(2, SATURATING);

    members.pass(20);

    assertThat(paces).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"50, 50, 150", "40, 40, 55"})
  void theDeathOfTheFastestMemberPausesWritesForLessThanTwoSeconds(
      int second, int third, int wanted) {
    members.start(SPEED, second, third);
    OpenLoad load = members.write(1, wanted);
    members.pass(20);
    load.take();

    for (int i = 0; i < 150; i++) { // whenever the fastest dies, another can answer soon
      cluster.advance(ofMillis(200));
      assertThat(members.isReady(2) || members.isReady(3)).as("reading %d", i).isTrue();
    }
    assertThat(load.take().successes()).isGreaterThan(27 * second);
    int survivor = members.isReady(2) ? 2 : 3;
    load.stop();
    cluster.kill(1);
    OpenLoad after = members.write(survivor, SATURATING);
    members.pass(20);

    assertThat(after.take().longestGap()).isLessThan(ofSeconds(2));
  }

  @ParameterizedTest
  @CsvSource({"70, 70, 150", "70, 40, 150", "25, 25, 35"})
  @Tag("full")
  void theDeathOfTheFastestMemberPausesWritesAsBrieflyAtOtherSpeeds(
      int second, int third, int wanted) {
    theDeathOfTheFastestMemberPausesWritesForLessThanTwoSeconds(second, third, wanted);
  }

  @ParameterizedTest
  @ValueSource(ints = 60)
  void aRollingRestartFinishesAlsoIfTheNewReleaseIsSlower(int newSpeed) {
    OpenLoad load = saturate(1);

    for (int id : List.of(3, 2, 1)) {
      if (id == 1) {
        assertThat(load.finish().longestGap()).isLessThan(ofSeconds(2));
        load = members.write(2, SATURATING);
      }
      cluster.driver().await(cluster.node(id).snapshot());
      members.pass(3);
      cluster.node(id).close();
      members.restart(id, newSpeed);
      members.await("node " + id, PATIENCE, () -> members.isReady(id));
      for (int second = 0; second < 15; second++) { // an orchestrator takes its time
        members.pass(1);
        assertThat(members.isReady(id)).as("node %d stays ready", id).isTrue();
      }
    }

    assertThat(load.take().longestGap()).isLessThan(ofSeconds(2));
    assertThat(IntStream.rangeClosed(1, 3)).allMatch(members::isReady);
  }

  @ParameterizedTest
  @ValueSource(ints = SPEED)
  @Tag("full")
  void aRollingRestartFinishesIfTheNewReleaseIsAsFast(int newSpeed) {
    aRollingRestartFinishesAlsoIfTheNewReleaseIsSlower(newSpeed);
  }

  @Test
  void aMemberThatStaysSlowerStopsPacingAMinuteAfterItHasCaughtUp() {
    OpenLoad load = saturate(1);
    members.restart(3, 60);
    members.await("node 3", PATIENCE, () -> members.isReady(3));

    members.pass(70);

    assertSlowsNobodyAndIsReported(load, 3, "replays its log");
  }

  @Test
  void thePacingForAStartIsReportedAfterAMinuteAndEndsAfterFiveAlsoUnderAnotherLeader() {
    members.start(20, 20, 20);
    OpenLoad load = members.write(1, 30);
    members.pass(5);
    members.restart(3, 2); // This start gets no turn, and leaves a long log to replay.
    assertThat(pacersDuring(85)).isEmpty();
    members.restart(3, 12);

    members.pass(55);
    assertThat(pacing()).isEqualTo(3);
    assertThat(warnings(NodeWarning.WRITERS_PACED)).isEmpty();
    members.pass(15);
    assertThat(warnings(NodeWarning.WRITERS_PACED))
        .singleElement()
        .satisfies(it -> assertThat(it.peer()).contains(NodeId.of(3)))
        .extracting(NodeWarning::message)
        .asString()
        .contains("it has started", "It applies 12 commands a second", "have reached 2", "CPU");

    cluster.driver().elect(2);
    assertThat(warnings(NodeWarning.WRITERS_PACED)).hasSize(1);
    members.pass(220);
    assertThat(pacing()).isEqualTo(3);
    members.pass(20);

    load.take();
    assertThat(pacersDuring(20)).isEmpty();
    assertThat(load.take().successes()).isGreaterThan(18 * 20);
    assertThat(warnings(NodeWarning.WRITERS_PACED)).isEmpty();
    assertThat(lagWarnings())
        .singleElement()
        .extracting(NodeWarning::message)
        .asString()
        .contains("the time for its start is over", "It applies 12 commands a second");

    members.restart(3, 12);
    assertThat(pacersDuring(10)).isEmpty();
  }

  @Test
  void aLeaderThatWasPausedAsAFollowerStillWarnsAfterAMinuteOfPacing() {
    members.start(20, 20, 20);
    members.write(1, 30);
    members.pass(5);
    members.restart(3, 2); // This start gets no turn, and leaves a long log to replay.
    members.pass(85);
    members.restart(3, 12);
    members.pass(25);

    cluster.process(2).pause();
    members.pass(15);
    cluster.process(2).resume();
    members.pass(30);
    cluster.driver().elect(2);

    assertThat(warnings(NodeWarning.WRITERS_PACED)).hasSize(1);
  }

  @Test
  void endsTheWarningOfALongPacingWithASlowHeartbeatToo() {
    var slow =
        new UnequalMembers(
            3, PaxosConfig.builder().heartbeat(ofSeconds(1)).electionTimeout(ofSeconds(3)).build());
    BooleanSupplier warns =
        () ->
            slow.details(slow.cluster.leader()).warnings().stream()
                .anyMatch(it -> it.code().equals(NodeWarning.WRITERS_PACED));
    slow.start(20, 20, 20);
    slow.write(1, 30);
    slow.pass(5);
    slow.restart(3, 2); // This start gets no turn, and leaves a long log to replay.
    slow.pass(130);
    slow.restart(3, 12);
    slow.pass(110);
    assertThat(warns.getAsBoolean()).isTrue();

    slow.setSpeed(3, 1000);
    slow.pass(60);

    assertThat(warns.getAsBoolean()).isFalse();
  }

  /** Lets node 3 fall behind at half of the others' speed, and restarts it at another. */
  private OpenLoad restartAfterFallingBehind(int newSpeed) {
    members.start(20, 20, 10);
    OpenLoad load = members.write(1, 30);
    assertThat(pacersDuring(70)).isEmpty();
    members.restart(3, newSpeed);
    members.pass(70);
    assertThat(pacing()).isEqualTo(3);
    members.pass(20);
    load.take();
    return load;
  }

  @Test
  void aMemberThatWasTooSlowBeforeItsRestartAndStillIsPacesBriefly() {
    OpenLoad load = restartAfterFallingBehind(12);

    assertThat(pacersDuring(20)).isEmpty();
    assertThat(load.take().successes()).isGreaterThan(18 * 20);
    assertThat(lagWarnings())
        .singleElement()
        .extracting(NodeWarning::message)
        .asString()
        .contains("the time for its start is over", "It applies 12 commands a second");
  }

  @Test
  void aMemberThatWasTooSlowAndIsRepairedPacesUntilItHasCaughtUp() {
    restartAfterFallingBehind(20);

    assertThat(pacing()).isEqualTo(3);
    members.await("node 3", ofSeconds(200), () -> members.isReady(3));
  }

  @Test
  void thePacingThatAMajorityNeedsIsReportedSteadilyAndHasNoEnd() {
    members.start(20, 12, 20);
    cluster.kill(3);
    members.restart(2, 12);
    members.write(1, 30);
    members.pass(70);

    for (int second = 70; second < 330; second++) {
      members.pass(1);
      assertThat(warnings(NodeWarning.WRITERS_PACED))
          .as("the warnings at second %d", second)
          .singleElement()
          .extracting(NodeWarning::message)
          .asString()
          .contains("node 2", "a majority needs it", "Bring back the voters");
    }
  }

  @Test
  void aMemberInACrashLoopPacesOnceAlsoUnderAnotherLeader() {
    OpenLoad load = saturate(1);
    members.restart(3, SPEED);
    assertThat(pacersDuring(5)).containsExactly(3);

    members.restart(3, SPEED);
    members.pass(1); // until the echoes of the new process have arrived
    assertThat(pacersDuring(5)).isEmpty();
    cluster.driver().elect(2);
    members.restart(3, SPEED);

    assertSlowsNobodyAndIsReported(load, 3, "an earlier start of it within the hour");
  }

  private void assertIsReportedSteadily(Runnable eachSecond, String cause) {
    for (int second = 0; second < 30; second++) {
      eachSecond.run();
      members.pass(1);
      if (second >= 15) {
        assertThat(lagWarnings())
            .as("the warnings at second %d", second)
            .singleElement()
            .satisfies(it -> assertThat(it.message()).contains("node 3", cause));
      }
    }
  }

  @Test
  void aMemberThatRestartsBeforeItHasCaughtUpIsReportedAlthoughEachProcessGains() {
    saturate(1).finish();
    members.write(1, 10);

    assertIsReportedSteadily(() -> members.restart(3, SPEED), "keeps restarting");

    members.await("the end of the warning", ofSeconds(20), () -> lagWarnings().isEmpty());
  }

  @Test
  void aLaggingMemberIsReportedAlthoughItIsOftenSilent() {
    members.start(SPEED, SPEED, 10);
    members.write(1, 40);

    cluster.process(3).throttle(ofMillis(800), ofSeconds(1));

    assertIsReportedSteadily(() -> {}, "is not catching up");
  }

  /** Lets node 3 pause for six seconds under a saturating load, which leaves it behind. */
  private void leaveBehind() {
    saturate(1);
    cluster.process(3).holdStateMachine(true);
    members.pass(6);
    cluster.process(3).holdStateMachine(false);
  }

  @Test
  @Tag("full")
  void theWarningLastsWhileTheSpeedOfALaggingMemberVariesAndEndsWhenItGains() {
    leaveBehind();

    for (int second = 0; second < 48; second++) {
      members.setSpeed(3, second % 6 < 3 ? 70 : 130);
      members.pass(1);
      if (second >= 10) {
        assertThat(lagWarnings()).as("the warnings at second %d", second).hasSize(1);
      }
    }

    members.setSpeed(3, 130);
    members.await("the end of the warning", ofSeconds(15), () -> lagWarnings().isEmpty());
    assertThat(members.isReady(3)).isFalse();
  }

  @Test
  void theWarningOutlastsAMomentOfPacingButNotSteadyPacing() {
    leaveBehind();
    members.pass(10);

    cluster.process(2).holdStateMachine(true);
    assertThat(pacersDuring(1)).containsExactly(3);
    assertThat(lagWarnings()).hasSize(1);

    cluster.kill(2);
    assertThat(pacersDuring(4)).containsExactly(3);
    assertThat(lagWarnings()).isEmpty();
  }

  @Test
  void aNewLeaderKeepsThePace() {
    OpenLoad load = saturate(1);
    members.restart(3, SPEED);
    members.pass(4);

    cluster.driver().elect(2);
    load.take();

    assertThat(pacersDuring(5)).containsExactly(3);
    assertThat(load.take().successes()).isLessThan(4 * SPEED + 20);
  }

  @Test
  void aMemberThatWouldTakeMoreThanTwoThirdsOfTheRateSlowsNobody() {
    OpenLoad load = saturate(1);

    members.restart(3, 40);

    assertSlowsNobodyAndIsReported(load, 3, "The writers are not slowed for it");
  }

  @Test
  void aLoadThatBeginsDuringASlowReplayIsNotHeldToItsPace() {
    saturate(1).finish();
    members.restart(3, 10);
    members.pass(5);

    OpenLoad load = members.write(1, SATURATING);

    assertSlowsNobodyAndIsReported(load, 3, "replays its log");
  }

  @Test
  void aLoadThatRisesDuringASlowReplayIsNotHeldToItsPace() {
    saturate(1).finish();
    OpenLoad light = members.write(1, 15);
    members.pass(35); // The heavy load is forgotten.
    members.restart(3, 10);
    members.pass(5);
    light.stop();

    OpenLoad load = members.write(1, SATURATING);

    assertSlowsNobodyAndIsReported(load, 3, "replays its log");
  }

  @Test
  void aQuickCatchUpDoesNotEndThePacingThatAMajorityNeeds() {
    members.start(SPEED, 60, SPEED);
    cluster.kill(3);
    members.write(1, 70);
    members.pass(10);
    cluster.process(2).holdStateMachine(true);
    members.pass(5);
    members.setSpeed(2, 2000);
    cluster.process(2).holdStateMachine(false);
    members.pass(1);

    members.setSpeed(2, 60);
    members.pass(5);

    assertThat(pacersDuring(5)).containsExactly(2);
  }

  @Test
  void aMemberThatHangsWhileItPacesSlowsNobody() {
    OpenLoad load = saturate(1);
    members.restart(3, SPEED);
    assertThat(pacersDuring(5)).containsExactly(3);

    cluster.process(3).holdStateMachine(true);
    members.pass(2);

    assertSlowsNobodyAndIsReported(load, 3, "a command that hangs");
  }

  @Test
  void aHungMemberStopsNoWritesEvenIfAMajorityNeedsIt() {
    OpenLoad load = saturate(1);
    cluster.kill(2);
    members.pass(2);

    cluster.process(3).holdStateMachine(true);
    members.pass(2);

    assertThat(load.take().longestGap()).isLessThan(ofMillis(300));
    assertSlowsNobodyAndIsReported(load, 3, "a command that hangs");
  }

  @Test
  void aRestoringMemberSlowsNobodyAndThenCatchesUp() {
    OpenLoad load = saturate(1);
    cluster.driver().await(cluster.node(3).snapshot());
    cluster.kill(3);

    cluster.startRestoring(3);
    assertSlowsNobodyAndIsReported(load, 3, "restores a snapshot");

    members.endRestore(3);
    assertThat(pacersDuring(5)).containsExactly(3);
    members.await("node 3", PATIENCE, () -> members.isReady(3));
  }

  @Test
  void aLeaderThatLagsPacesTheWritersIfAMajorityNeedsIt() {
    members.start(50, SPEED, SPEED);
    cluster.kill(3);
    members.write(2, SATURATING);
    members.pass(10);

    assertThat(pacersDuring(20)).containsExactly(1);
    assertThat(members.isReady(1)).isTrue();
  }

  @Test
  void aJoinerCatchesUpAndVotes() {
    saturate(1);
    members.setSpeed(4, 80);
    cluster.start(4);

    CompletableFuture<?> change = cluster.node(1).changeMembers(it -> it.add(4, "memory:4"));

    assertThat(pacersDuring(5)).containsExactly(4);
    members.await("the change", ofSeconds(60), change::isDone);
    assertThat(change).isCompleted();
    members.await("node 4", ofSeconds(30), () -> members.isReady(4));
  }

  /** Loses node 3 under a saturating load, and asks for node 4 in its place. */
  private CompletableFuture<?> replace(int speed) {
    cluster.kill(3);
    members.setSpeed(4, speed);
    cluster.start(4);
    return cluster.node(1).changeMembers(it -> it.replace(3, 4, "memory:4"));
  }

  @Test
  void aReplacementThatNeedsALimitBelowTheFloorCatchesUpAtTheFloor() {
    OpenLoad load = saturate(1);
    CompletableFuture<?> change = replace(42);
    members.pass(5);
    load.take();

    assertThat(pacersDuring(20)).containsExactly(4);
    assertThat(load.take().successes()).isBetween(20 * 32, 20 * 38);

    members.await("the change", ofSeconds(200), change::isDone);
    assertThat(change).isCompleted();
  }

  @Test
  void aReplacementThatDoesNotGainAtTheFloorIsReportedUntilItHasWarmedUp() {
    OpenLoad load = saturate(1);
    CompletableFuture<?> change = replace(33);
    members.pass(5);
    load.take();

    assertThat(pacersDuring(40)).containsExactly(4);
    assertThat(load.take().successes()).isBetween(40 * 32, 40 * 38);
    assertThat(lagWarnings())
        .singleElement()
        .extracting(NodeWarning::message)
        .asString()
        .contains("node 4", "the change of the members waits", "It applies 33", "faster machine");

    members.setSpeed(4, SPEED);
    members.await("the change", ofSeconds(60), change::isDone);
    assertThat(change).isCompleted();
    assertThat(lagWarnings()).isEmpty();
  }

  @Test
  void aReplacementThatTheFloorWouldNotHelpSlowsNobody() {
    OpenLoad load = saturate(1);

    var _ = replace(15);

    assertSlowsNobodyAndIsReported(load, 4, "It applies 15 commands a second");
  }

  @Test
  void aJoinerThatSaysNothingIsReported() {
    saturate(1);
    var _ = replace(SPEED);
    members.pass(2);

    cluster.process(4).pause();
    members.pass(20);

    assertThat(lagWarnings())
        .singleElement()
        .extracting(NodeWarning::message)
        .asString()
        .contains("node 4", "check that it runs");
  }

  @Test
  void aLearnerNeverPaces() {
    saturate(1);
    members.setSpeed(4, 80);
    cluster.start(4);

    cluster.driver().await(cluster.node(1).changeMembers(it -> it.addLearner(4, "memory:4")));

    assertThat(pacersDuring(15)).isEmpty();
    assertThat(members.isReady(4)).isFalse();
    assertThat(lagWarnings()).isEmpty();
    assertThat(members.details(1).spareVoters()).isOne();
  }

  /** Leaves the replicas 1 and 2, and the witness 4. */
  private void startBesideAWitness(int second) {
    members.start(SPEED, second, SPEED);
    cluster.start(4, PaxosNode.witness());
    cluster
        .driver()
        .await(cluster.node(1).changeMembers(it -> it.remove(3).addWitness(4, "memory:4")));
    cluster.kill(3);
  }

  @Test
  void aWitnessDoesNotStandInForTheSecondReplica() {
    startBesideAWitness(50);
    members.write(1, SATURATING);
    members.pass(10);

    assertThat(pacersDuring(20)).containsExactly(2);
    assertThat(members.isReady(2)).isTrue();
  }

  @Test
  void aMuchSlowerMemberBesideAWitnessSlowsNobody() {
    startBesideAWitness(SPEED);
    OpenLoad load = members.write(1, SATURATING);
    members.pass(5);

    members.setSpeed(2, 3);
    members.pass(5);

    assertSlowsNobodyAndIsReported(load, 2, "The writers are not slowed for it");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void aLoadThatFollowsALightOneIsNotHeldToAMuchSlowerMember(int earlierRate) {
    startBesideAWitness(4);
    if (earlierRate > 0) {
      members.write(1, earlierRate);
    }
    members.pass(10);

    OpenLoad load = members.write(1, SATURATING);
    members.pass(2);

    assertSlowsNobodyAndIsReported(load, 2, "The writers are not slowed for it");
  }

  @ParameterizedTest
  @CsvSource({"10, 12", "20, 25"})
  void aMuchSlowerLeaderDoesNotHoldALoadThatGrows(int speed, int earlierRate) {
    startBesideAWitness(SPEED);
    members.setSpeed(1, speed);
    OpenLoad light = members.write(2, earlierRate);
    members.pass(10);
    light.stop();

    OpenLoad load = members.write(2, SATURATING);
    members.pass(5);
    load.take();

    assertThat(pacersDuring(10)).isEmpty();
    assertThat(load.take().successes()).isGreaterThan(9 * SPEED);
  }

  @Test
  void aMemberThatSlowsDownStepByStepNeverTakesTwoThirdsOfTheRate() {
    startBesideAWitness(SPEED);
    OpenLoad load = members.write(1, SATURATING);
    members.pass(5);

    for (int speed : List.of(70, 50, 35, 25, 15, 10)) {
      members.setSpeed(2, speed);
      load.take();
      members.pass(6);
      assertThat(load.take().successes()).as("at the speed %d", speed).isGreaterThan(2 * SPEED);
    }
  }

  @Test
  void aPauseOfTheWritersDoesNotLowerTheFloor() {
    OpenLoad load = saturate(1);
    members.pass(15);
    members.restart(3, 50);
    assertThat(pacersDuring(5)).containsExactly(3);

    load.finish();
    members.setSpeed(3, 20);
    members.pass(6);
    load = members.write(1, SATURATING);

    assertSlowsNobodyAndIsReported(load, 3, "The writers are not slowed for it");
  }
}
