package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.peers.Extension;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.Delays;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests rules K4, E13 and E14 in virtual time. Node 1 leads at first, and round trips take 2 ms.
 */
@Timeout(600)
class SlowLeaderTest {

  private static final boolean IS_FULL = Boolean.getBoolean("tests.full");
  private static final Duration LONG = IS_FULL ? ofHours(1) : ofSeconds(60);

  private final DrivenCluster<Long, Long> cluster = new DrivenCluster<>(3, this::builder);
  private final Delays delays = cluster.delays();
  private final long[] applyNanos = new long[4];

  /** The nodes that have become the leader since node 1 did. */
  private final List<Integer> leaders = new ArrayList<>();

  private PaxosNode.Builder<Long, Long> builder(int id) {
    Stateless<Long, Long> machine =
        (command, at) -> {
          if (applyNanos[id] > 0) {
            cluster.process(id).spend(applyNanos[id]);
          }
          return command;
        };
    return PaxosNode.builder(machine, Codec.longs())
        .listener(
            event -> {
              if (event instanceof NodeEvent.RoleChanged it && it.role() == Role.LEADER) {
                leaders.add(id);
              }
            });
  }

  private void start() {
    delays.roundTrips(3, ofMillis(2)).syncs(3, ofMillis(1));
    cluster.startAll().driver().elect(1);
    cluster.advance(ofSeconds(1));
    leaders.clear();
  }

  private void prefer(int id) {
    cluster.driver().await(cluster.node(1).changeMembers(it -> it.priority(id, 1)));
    cluster.advance(ofSeconds(1));
    leaders.clear();
  }

  private OpenLoad write(int id, double perSecond) {
    return OpenLoad.start(
        cluster.driver(), perSecond, ofSeconds(5), it -> cluster.node(id).propose(1L, it));
  }

  private void moveAway(int id, int millis) {
    others(id).forEach(other -> delays.roundTrip(id, other, ofMillis(millis)));
  }

  private void throttle(int id, int stoppedMillis, int periodMillis) {
    cluster.process(id).throttle(ofMillis(stoppedMillis), ofMillis(periodMillis));
  }

  private static IntStream others(int id) {
    return IntStream.rangeClosed(1, 3).filter(it -> it != id);
  }

  private static void eachDirection(BiConsumer<Integer, Integer> action) {
    IntStream.rangeClosed(1, 3)
        .forEach(from -> others(from).forEach(to -> action.accept(from, to)));
  }

  private NodeDetails details(int id) {
    return cluster.node(id).details();
  }

  private List<String> warnings(int id) {
    return details(id).warnings().stream().map(NodeWarning::code).toList();
  }

  static Stream<Arguments> slowLeaders() {
    List<Named<Consumer<SlowLeaderTest>>> faults =
        List.of(
            Named.of("stopped for 80 of 100 ms", it -> it.throttle(1, 80, 100)),
            Named.of("stopped for 400 of 500 ms", it -> it.throttle(1, 400, 500)),
            Named.of("pauses for 850 ms every 3 s", it -> it.throttle(1, 850, 3000)),
            Named.of("has links of 50 ms", it -> it.moveAway(1, 50)),
            Named.of(
                "loses 5 % of its packets",
                it -> others(1).forEach(to -> it.delays.loss(1, to, 0.05).loss(to, 1, 0.05))),
            Named.of("is the one member at 150 ms", it -> it.moveAway(1, 150)));
    return faults.stream()
        .flatMap(
            fault ->
                IntStream.rangeClosed(1, IS_FULL ? 10 : 1).mapToObj(it -> Arguments.of(fault, it)));
  }

  @ParameterizedTest
  @MethodSource("slowLeaders")
  @Tag("full")
  void aSlowLeaderIsReplacedOnceWithinTwentySeconds(Consumer<SlowLeaderTest> fault, int seed) {
    delays.seed(seed);
    start();
    OpenLoad load = write(3, 100);
    cluster.advance(ofSeconds(5).plusMillis(37L * seed));
    Duration healthy = load.take().percentile(99);

    fault.accept(this);
    cluster.advance(ofSeconds(20));
    Tally during = load.take();
    cluster.advance(ofSeconds(20));
    Tally after = load.take();

    assertThat(leaders).hasSize(1).doesNotContain(1);
    assertThat(during.percentile(100)).isGreaterThan(healthy.multipliedBy(10));
    assertThat(after.failures()).isEmpty();
    assertThat(after.percentile(99)).isLessThanOrEqualTo(healthy.multipliedBy(2));
  }

  @Test
  void everyMemberShowsItsRoundTripsAndAllQuorumDelays() {
    start();
    delays.roundTrip(1, 3, ofMillis(30)).oneWay(2, 3, ofMillis(10)).oneWay(3, 2, ofMillis(70));
    write(1, 20);
    cluster.advance(ofSeconds(7));

    assertThat(details(3).roundTrips().values()).map(Duration::toMillis).containsExactly(30L, 80L);
    for (int id = 1; id <= 3; id++) {
      assertThat(details(id).quorumDelays().values())
          .map(Duration::toMillis)
          .containsExactly(3L, 3L, 31L);
      assertThat(details(id).slowMembers()).containsExactly(NodeId.of(3));
      assertThat(warnings(id)).isEmpty();
    }

    cluster.kill(3);
    cluster.advance(ofSeconds(6));
    assertThat(details(1).roundTrips()).containsOnlyKeys(NodeId.of(2));
    assertThat(details(1).quorumDelays()).containsOnlyKeys(NodeId.of(1), NodeId.of(2));
  }

  @Test
  void warnsAndStaysReadyBeforeItHandsOver() {
    start();
    moveAway(1, 150);
    cluster.advance(ofSeconds(9));

    assertThat(details(1).warnings())
        .singleElement()
        .asString()
        .startsWith("SLOW_LEADER: this node is a slow leader: it needs 150 ms to reach a quorum")
        .contains("would need 2 ms");
    assertThat(details(1).health().isReady()).isTrue();
    assertThat(warnings(2)).isEmpty();

    cluster.advance(ofSeconds(4));
    assertThat(leaders).hasSize(1);
    assertThat(warnings(1)).isEmpty();
  }

  @Test
  void oneStallOfTheLinksNeitherWarnsNorMovesTheLeader() {
    start();
    moveAway(1, 400);
    cluster.advance(ofMillis(800));
    moveAway(1, 2);
    cluster.advance(ofSeconds(1));
    assertThat(details(1).slowMembers()).containsExactly(NodeId.of(1));

    assertThat(cluster.driver().runUntil(() -> !warnings(1).isEmpty(), ofSeconds(15))).isFalse();
    assertThat(leaders).isEmpty();
  }

  @Test
  void aLeaderThatTheOperatorHasChosenStaysIfItIsOnlyALittleSlower() {
    start();
    moveAway(3, 18);
    cluster.driver().await(cluster.node(1).transferLeadership(NodeId.of(3)));
    cluster.advance(ofSeconds(40));

    assertThat(leaders).containsExactly(3);
  }

  @Test
  void aPreferredLeaderStaysHoweverFarItIs() {
    start();
    prefer(1);
    moveAway(1, 150);
    write(3, 20);
    cluster.advance(ofSeconds(40));

    assertThat(leaders).isEmpty();
    assertThat(warnings(1)).isEmpty();
  }

  @Test
  void aPreferredLeaderGivesWayForItsPausesAndReturnsAfterThem() {
    start();
    prefer(1);
    throttle(1, 80, 100);
    cluster.advance(ofSeconds(90));
    assertThat(leaders).hasSize(1).doesNotContain(1);

    throttle(1, 0, 100);
    cluster.advance(ofSeconds(50));
    assertThat(leaders).hasSize(2).endsWith(1);
  }

  /** Rule E6 does not notice a sync of less than four ticks. */
  @Test
  void aLeaderGivesWayForItsSyncs() {
    start();
    delays.sync(1, ofMillis(25));
    write(3, 20);
    cluster.advance(ofSeconds(20));

    assertThat(leaders).hasSize(1).doesNotContain(1);
  }

  @Test
  void aSlowLeaderStaysWhileTheOthersAreBehindInApplying() {
    start();
    // Members that were only slow would pace the writers, and catch up (rule C11).
    others(1).forEach(id -> cluster.process(id).holdStateMachine(true));
    write(1, 20);
    moveAway(1, 150);
    cluster.advance(ofSeconds(30));

    assertThat(leaders).isEmpty();
    assertThat(warnings(1)).contains(NodeWarning.SLOW_LEADER);
  }

  @Test
  void theProtocolIsToldWhoIsSlowAgainInTheNextEpoch() {
    start();
    List<Event> told = new ArrayList<>();
    cluster
        .process(3)
        .observe(
            (core, events, effects) ->
                events.stream().filter(Event.SlowMembers.class::isInstance).forEach(told::add));
    moveAway(3, 150);
    cluster.advance(ofSeconds(6));
    Event slow = new Event.SlowMembers(Set.of(NodeId.of(3)), Set.of(NodeId.of(3)));
    assertThat(told).containsExactly(slow);

    prefer(1);
    cluster.advance(ofSeconds(1));
    assertThat(told).hasSizeGreaterThan(1).endsWith(slow);
  }

  /** An earlier release neither sends echoes nor reads them. */
  @Test
  void aMemberWithoutEchoesIsNotChosen() {
    cluster.wrapTransport(2, WithoutEchoes::new);
    start();
    moveAway(1, 150);
    cluster.advance(ofSeconds(30));

    assertThat(leaders).isEmpty();
    assertThat(details(1).roundTrips()).containsOnlyKeys(NodeId.of(3));
    assertThat(cluster.driver().await(cluster.node(2).propose(7L))).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 30, 150})
  @Tag("full")
  void equalLinksWithJitterMoveNothing(int millis) {
    start();
    delays.roundTrips(3, ofMillis(millis));
    eachDirection((from, to) -> delays.jitter(from, to, ofMillis(Math.max(20, millis / 2))));
    Random random = new Random(millis);
    IntStream.rangeClosed(1, 3).forEach(id -> delays.sync(id, () -> random.nextLong(20_000_000)));
    write(3, 10);
    cluster.advance(LONG);

    assertThat(leaders).isEmpty();
  }

  @Test
  void tenTimesTheCapacityMovesNothing() {
    start();
    applyNanos[1] = applyNanos[2] = applyNanos[3] = ofMillis(50).toNanos();
    OpenLoad load = write(1, 200);
    cluster.advance(LONG);

    Tally tally = load.take();
    assertThat(tally.successes()).isBetween(tally.sent() / 20, tally.sent() / 9);
    assertThat(leaders).isEmpty();
  }

  /** The links between the followers are idle, but would be as full if one of them led. */
  @Test
  void aLeaderWhoseOwnDataFillsItsLinksStays() {
    long[] busySince = {Long.MAX_VALUE};
    cluster.wrapTransport(
        1,
        inner ->
            new ForwardingTransport(inner) {
              @Override
              public Traffic traffic(NodeId peer) { // 10 MB a second
                return new Traffic(Math.max(0, cluster.driver().nanos() - busySince[0]) / 100, 0);
              }
            });
    start();
    moveAway(1, 150);
    cluster.advance(ofSeconds(3)); // the queue is there before the rate is
    busySince[0] = cluster.driver().nanos();
    cluster.advance(ofSeconds(40));

    assertThat(leaders).isEmpty();
    assertThat(details(1).roundTrips().values()).map(Duration::toMillis).containsOnly(150L);
  }

  @Tag("full") // HandoverTimerTest checks the same limit quickly
  @ParameterizedTest
  @ValueSource(ints = {15, 60, 300})
  void aFaultThatComesAndGoesOnThePreferredLeaderMovesItAtMostSixTimesInAnHour(int seconds) {
    start();
    prefer(1);
    for (int i = 0; i < 3600 / seconds; i++) {
      throttle(1, i % 2 == 0 ? 80 : 0, 100);
      cluster.advance(ofSeconds(seconds));
    }

    assertThat(leaders).hasSizeBetween(1, 6);
  }

  @Test
  @Tag("full")
  void aPreferredLeaderWithASlowDiskDoesNotReturnInEachBreakOfTheLoad() {
    start();
    prefer(1);
    delays.sync(1, ofMillis(100));
    for (int i = 0; i < 4; i++) {
      OpenLoad load = write(2, 10);
      cluster.advance(ofSeconds(15));
      load.stop();
      cluster.advance(ofSeconds(50));
    }

    assertThat(leaders).hasSizeBetween(1, 3);
  }

  @Tag("full")
  @Test
  void aFaultThatFollowsTheLeaderMovesItAtMostSixTimesInAnHour() {
    start();
    for (int i = 0; i < 3600 / 5; i++) {
      delays.roundTrips(3, ofMillis(2));
      moveAway(leaders.isEmpty() ? 1 : leaders.get(leaders.size() - 1), 80);
      cluster.advance(ofSeconds(5));
    }

    assertThat(leaders).hasSizeBetween(3, 6);
  }

  @Test
  void aPreferredMemberThatFreezesAgainAndAgainStopsGettingTheLeadBack() {
    start();
    prefer(1);
    for (int i = 0; i < 5; i++) {
      cluster.process(1).pause();
      cluster.advance(ofSeconds(3));
      cluster.process(1).resume();
      cluster.advance(ofSeconds(27));
    }

    assertThat(leaders).filteredOn(it -> it == 1).hasSize(2);
    assertThat(cluster.node(2).details().slowMembers()).isEmpty();
  }

  @Test
  void aPreferredMemberThatAnswersButDoesNotTakeOverIsAskedEverLessOften() {
    cluster.wrapTransport(
        3,
        inner ->
            new ForwardingTransport(inner) {
              @Override
              public boolean receive(NodeId from, Message message) {
                return message instanceof Message.TimeoutNow || super.receive(from, message);
              }
            });
    start();
    List<Notice> notices = new ArrayList<>();
    cluster.process(1).observe((core, events, effects) -> notices.addAll(effects.notices()));
    prefer(3);
    cluster.advance(ofSeconds(60));

    assertThat(notices).filteredOn(Notice.TransfersLeadership.class::isInstance).hasSize(2);
  }

  @Tag("full") // HandoverTimerTest checks the same waits quickly
  @Test
  void aFarLeaderHandsOverAsSoonAfterHandoversThatHaveHelped() {
    start();
    write(3, 5);
    for (int i = 0; i < 3; i++) {
      int stalled = cluster.leader();
      delays.sync(stalled, ofMillis(1500));
      cluster.advance(ofSeconds(3));
      delays.sync(stalled, ofMillis(1));
      cluster.advance(ofSeconds(70));
    }
    assertThat(leaders).hasSize(3);

    moveAway(cluster.leader(), 150);
    cluster.advance(ofSeconds(13));
    assertThat(leaders).hasSize(4);
  }

  @Test
  void echoesAreExtensionsThatPassThroughAWrapperWhichKnowsNothingOfThem() {
    List<Extension> sent = new ArrayList<>();
    cluster.wrapTransport(
        1,
        inner ->
            new ForwardingTransport(inner) {
              @Override
              public void send(NodeId to, Message message) {
                Extension.in(message).ifPresent(sent::add);
                super.send(to, message);
              }
            });
    start();

    cluster.advance(ofSeconds(10));

    assertThat(sent).isNotEmpty();
    assertThat(details(1).roundTrips()).hasSize(2);
  }

  private static final class WithoutEchoes extends ForwardingTransport {

    WithoutEchoes(Transport transport) {
      super(transport);
    }

    private static boolean isEcho(Message message) {
      return message instanceof Relayed it && it.from().equals(it.to());
    }

    @Override
    public void send(NodeId to, Message message) {
      if (!isEcho(message)) {
        super.send(to, message);
      }
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      return isEcho(message) || super.receive(from, message);
    }
  }
}
