package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections and reads with frozen leaders, pauses, long lines and slow disks (E12, P2, R2). */
class SlowElectionsTest {

  private static final int MINUTES = Boolean.getBoolean("tests.full") ? 60 : 4;

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private final Random random = new Random(1);
  private final Set<Ballot> elected = new HashSet<>();
  private Ballot first = Ballot.NONE;
  private boolean isArriving;
  private int leaderEvents;
  private DrivenCluster<Long, Long> cluster;

  private void start(int size, int tripMillis, Map<String, ?> settings) {
    cluster =
        new DrivenCluster<>(
            size,
            id ->
                PaxosNode.builder(new Echo(), Codec.longs())
                    .settings(Settings.of(settings))
                    .listener(this::onEvent));
    cluster.delays().roundTrips(size, ofMillis(tripMillis)).syncs(size, ofMillis(1));
    IntStream.rangeClosed(1, size).forEach(id -> cluster.wrapTransport(id, this::counting));
    cluster.startAll();
    cluster.driver().elect(1);
    cluster.advance(ofMillis(4000 + random.nextInt(100)));
    elected.clear();
    first = cluster.node(1).details().ballot();
    leaderEvents = 0;
  }

  private Transport counting(Transport inner) {
    return new ForwardingTransport(inner) {
      @Override
      public Traffic traffic(NodeId peer) {
        return new Traffic(0, isArriving ? cluster.driver().nanos() / 1000 : 0);
      }
    };
  }

  private void onEvent(NodeEvent event) {
    if (event instanceof NodeEvent.LeaderChanged changed) {
      leaderEvents++;
      if (changed.leader().isPresent() && !changed.ballot().equals(first)) {
        elected.add(changed.ballot());
      }
    }
  }

  private OpenLoad write(int id, int rate, Duration timeout) {
    return OpenLoad.start(cluster.driver(), rate, timeout, it -> cluster.node(id).propose(1L, it));
  }

  /** Returns the sorted pauses of writes in some clusters whose leader freezes. */
  private List<Long> freezes(int size, int tripMillis, Map<String, ?> settings) {
    List<Long> pauses = new ArrayList<>();
    for (int run = 0; run < 7; run++) {
      start(size, tripMillis, settings);
      OpenLoad load = write(2, 50, ofSeconds(10));
      cluster.advance(ofMillis(500 + random.nextInt(100)));
      cluster.process(1).pause();
      cluster.advance(ofSeconds(5));
      pauses.add(load.finish().longestGap().toMillis());
    }
    return pauses.stream().sorted().toList();
  }

  private void pause(int millis, int... ids) {
    IntStream.of(ids).forEach(id -> cluster.process(id).pause());
    cluster.advance(ofMillis(millis));
    IntStream.of(ids).forEach(id -> cluster.process(id).resume());
  }

  @ParameterizedTest
  @ValueSource(ints = 3)
  void aFrozenLeaderIsReplacedWithin450Milliseconds(int size) {
    assertThat(freezes(size, 2, Map.of())).allMatch(it -> it > 300 && it <= 450);
  }

  @ParameterizedTest
  @ValueSource(ints = 5)
  @Tag("full")
  void aFrozenLeaderOfALargerClusterIsReplacedAsSoon(int size) {
    aFrozenLeaderIsReplacedWithin450Milliseconds(size);
  }

  @ParameterizedTest
  @CsvSource({"suspect-silence, false, 1000", "election-timeout, 2s, 2000"})
  void aSettingAsksForPatience(String key, String value, int leastMillis) {
    assertThat(freezes(3, 2, Map.of(key, value)).get(0)).isGreaterThan(leastMillis - 50);
  }

  @Test
  void theHintCanBeTurnedOnBesideALongTimeout() {
    Map<String, ?> settings = Map.of("election-timeout", "1500ms", "suspect-silence", true);
    assertThat(freezes(3, 2, settings)).allMatch(it -> it <= 450);
  }

  @Test
  @Tag("full")
  void aLongLineIsNoSlowerThanWithoutTheHint() {
    long without = freezes(3, 150, Map.of("suspect-silence", false)).get(3);
    assertThat(freezes(3, 150, Map.of()).get(3)).isLessThanOrEqualTo(without);
  }

  @Test
  void theGuardOfALeaseOutlastsTheSuspicion() {
    assertThat(freezes(3, 2, Map.of("lease-duration", "800ms"))).allMatch(it -> it >= 700);
  }

  @Test
  void pausesOf200MillisecondsElectNobody() {
    start(3, 2, Map.of());
    for (int i = 0; i < MINUTES * 20; i++) {
      pause(200, random.nextBoolean() ? new int[] {1, 2, 3} : new int[] {1 + random.nextInt(3)});
      cluster.advance(ofMillis(300 + random.nextInt(5000)));
    }
    assertThat(leaderEvents).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 150})
  @Tag("full")
  void aLossOfOnePercentElectsNobody(int tripMillis) {
    start(3, tripMillis, Map.of());
    for (int from = 1; from <= 3; from++) {
      cluster.delays().loss(from, from % 3 + 1, 0.01).loss(from % 3 + 1, from, 0.01);
    }
    cluster.advance(Duration.ofMinutes(MINUTES));
    assertThat(elected).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void pausesOf900MillisecondsCauseAtMostTwoElections(boolean isAlwaysTheLeader) {
    start(3, 2, Map.of());
    for (int i = 0; i < MINUTES; i++) {
      pause(900, isAlwaysTheLeader ? cluster.leader() : 1 + random.nextInt(3));
      cluster.advance(ofMillis(58_000 + random.nextInt(1000)));
    }
    assertThat(elected).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  @Tag("full")
  void aPauseIsForgottenAfterAQuarterOfAnHour() {
    start(3, 2, Map.of());
    pause(900, 1);
    cluster.advance(Duration.ofMinutes(15));
    elected.clear();

    pause(450, cluster.leader());
    assertThat(elected).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderWhoseLargeMessageIsStillArrivingIsNotSuspected(boolean isArriving) {
    start(3, 2, Map.of());
    for (int id : List.of(2, 3)) {
      cluster.delays().oneWay(1, id, ofMillis(700));
    }
    this.isArriving = isArriving;
    cluster.advance(ofMillis(650));

    assertThat(elected).hasSize(isArriving ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 550, 700})
  void aFailureOfTheWholeNetworkElectsNobodyIfTheLeaderIsHeardLast(int millis) {
    start(3, 2, Map.of());
    cluster.network().isolate(NodeId.of(1), List.of(NodeId.of(2), NodeId.of(3)));
    cluster.network().cutBoth(NodeId.of(2), NodeId.of(3));
    cluster.advance(ofMillis(millis));

    cluster.network().heal(NodeId.of(2), NodeId.of(3));
    cluster.network().heal(NodeId.of(3), NodeId.of(2));
    cluster.advance(ofMillis(100));
    cluster.network().healAll();
    cluster.advance(ofSeconds(3));

    assertThat(elected).isEmpty();
  }

  @Test
  void aFollowerThatOncePausedForLongSuspectsAsSoonWithoutWrites() {
    start(3, 2, Map.of());
    pause(3000, 2);
    cluster.advance(ofSeconds(10));

    pause(450, 1);
    assertThat(elected).hasSize(1);
  }

  @Test
  void aLeaderThatIsCutOffAndSuspectedAnswersNoStaleLeaseRead() {
    start(3, 2, Map.of("lease-duration", "800ms"));
    assertThat(answersLeaseRead(1)).isTrue();

    cluster.network().isolate(NodeId.of(1), List.of(NodeId.of(2), NodeId.of(3)));
    cluster.driver().await(() -> !elected.isEmpty());

    assertThat(answersLeaseRead(1)).isFalse();
  }

  private boolean answersLeaseRead(int id) {
    var read = cluster.node(id).read(Consistency.LEASE, Moment::slot);
    cluster.advance(ofMillis(1));
    return read.isDone() && !read.isCompletedExceptionally();
  }

  @Test
  void aLeaderThatFreezesJustAfterItsElectionIsReplacedAsSoon() {
    start(5, 2, Map.of());
    cluster.driver().elect(2);
    cluster.advance(ofMillis(100));
    elected.clear();

    pause(450, 2);
    assertThat(elected).hasSize(1);
  }

  @Test
  void anIdleClusterRemembersThatItsElectionsAreSlow() {
    start(3, 2, Map.of());
    cluster.delays().syncs(3, ofMillis(1200));
    cluster.driver().await(cluster.node(1).propose(1L));
    cluster.advance(ofSeconds(9));

    pause(450, 1);
    cluster.advance(ofSeconds(5));
    assertThat(leaderEvents).isZero();
  }

  @ParameterizedTest
  @CsvSource({"800, 1, 1", "1800, 1, 1", "800, 2, 0"})
  void thePausesOfAFollowerDelayItsSuspicionOnlyIfTheyRecur(int millis, int times, int elections) {
    start(3, 2, Map.of());
    for (int i = 0; i < times; i++) {
      pause(millis, 3);
      cluster.advance(ofSeconds(7));
    }

    pause(450, 1);
    assertThat(elected).hasSize(elections);
  }

  @Test
  void aTransferToAMemberThatHasJustDiedCostsNeitherWritesNorTheLease() {
    start(3, 30, Map.of("lease-duration", "500ms"));
    OpenLoad load = write(2, 50, ofSeconds(5));
    cluster.kill(3);

    var transfer = cluster.node(1).transferLeadership(NodeId.of(3));
    cluster.advance(ofSeconds(3));

    assertThat(transfer).isCompletedExceptionally();
    assertThat(load.finish().longestGap()).isLessThan(ofMillis(150));
    assertThat(answersLeaseRead(1)).isTrue();
  }

  @Test
  void aFollowerThatAloneHearsNothingKeepsItsLeader() {
    start(3, 2, Map.of());
    cluster.driver().await(cluster.node(1).changeMembers(it -> it.votes(2, 3)));
    cluster.driver().elect(1);
    cluster.advance(ofSeconds(1));
    leaderEvents = 0;

    cluster.delays().oneWay(1, 2, ofMillis(600));
    cluster.advance(ofMillis(100));
    cluster.delays().oneWay(1, 2, ofMillis(1));
    cluster.advance(ofSeconds(3));

    assertThat(leaderEvents).isZero();
  }

  @ParameterizedTest
  @CsvSource({"3, 1200, 8", "5, 1200, 8", "3, 3000, 40"})
  void membersWithSlowDisksElectALeader(int size, int syncMillis, int mostSeconds) {
    start(size, 2, Map.of());
    cluster.delays().syncs(size, ofMillis(syncMillis));
    cluster.kill(1);

    assertThat(cluster.driver().runUntil(() -> !elected.isEmpty(), ofSeconds(mostSeconds)))
        .isTrue();
    var answer = cluster.node(2).propose(1L, ofSeconds(60));
    assertThat(cluster.driver().await(answer)).isEqualTo(1);
    assertThat(elected).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 150})
  void concurrentReadsTakeOneRoundTrip(int tripMillis) {
    start(3, tripMillis, Map.of());
    OpenLoad load =
        OpenLoad.start(
            cluster.driver(),
            500,
            ofSeconds(5),
            it -> cluster.node(1).read(Consistency.LINEARIZABLE, at -> 0, it));
    cluster.advance(ofSeconds(2));
    load.take();
    cluster.advance(ofSeconds(1));
    Tally reads = load.finish();

    assertThat(reads.failures()).isEmpty();
    assertThat(reads.percentile(99)).isLessThan(ofMillis(tripMillis + 3));
  }
}
