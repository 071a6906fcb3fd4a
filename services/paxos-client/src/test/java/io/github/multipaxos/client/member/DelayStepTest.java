package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.member.LoadedCluster.Way;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Flow control tells slow links and syncs from overload (rule C10). Times are in milliseconds. */
class DelayStepTest {

  @ParameterizedTest
  @CsvSource("EXEC, 1, 200, 2000, 2, 1, 2, 400")
  void servesALoadWithinFiveSecondsOfAStep(
      Way way, String at, int rate, int timeout, int trip, int sync, int nextTrip, int nextSync)
      throws IOException {
    LoadedCluster cluster = new LoadedCluster(trip, sync, rate + nextTrip);
    OpenLoad load = cluster.load(way, rate, timeout, at);
    cluster.advance(trip + sync < 10 ? 500 : 4000);

    cluster.delay(nextTrip, nextSync);
    cluster.advance(5000);
    load.take();
    cluster.advance(timeout / 2 + 1000);

    // A backlog that grows would fail only later.
    assertThat(load.open()).isLessThan(rate * (4 * nextTrip + 3 * nextSync + 50) / 1000);
    assertThat(load.finish().failures()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PROPOSE, 1, 400, 1000, 2, 1, 200, 1",
    "READ, 2, 200, 2000, 2, 1, 300, 1",
    "EXEC, 2, 200, 5000, 2, 1, 300, 1"
  })
  @Tag("full")
  void servesOtherLoadsWithinFiveSecondsOfAStep(
      Way way, String at, int rate, int timeout, int trip, int sync, int nextTrip, int nextSync)
      throws IOException {
    servesALoadWithinFiveSecondsOfAStep(way, at, rate, timeout, trip, sync, nextTrip, nextSync);
  }

  @ParameterizedTest
  @CsvSource({"PROPOSE, 1, 0", "EXEC, 1, 0", "EXEC, 2, 10000"})
  void slowCommandsThatWereAloneRejectNoLaterBurst(Way way, int slowCommands, int idle)
      throws IOException {
    LoadedCluster cluster = new LoadedCluster(30, 1, 1);
    var caller = cluster.caller(way, 1);
    cluster.driver.await(caller.apply(Duration.ofSeconds(10)));
    for (int i = 0; i < slowCommands; i++) {
      cluster.delay(30, 1500);
      var slow = caller.apply(Duration.ofSeconds(10));
      cluster.advance(20);
      cluster.delay(30, 1);
      cluster.driver.await(slow);
    }
    cluster.advance(idle);

    var burst = Stream.generate(() -> caller.apply(Duration.ofSeconds(1))).limit(300).toList();
    cluster.advance(1200);

    assertThat(burst).allMatch(it -> it.isDone() && !it.isCompletedExceptionally());
  }

  static Stream<Arguments> steps() {
    int[][] steps = {
      {2, 1, 60, 1},
      {2, 1, 130, 1},
      {2, 1, 300, 1},
      {100, 1, 300, 1},
      {300, 1, 2, 1},
      {2, 1, 2, 130},
      {2, 1, 2, 400},
      {2, 400, 2, 1}
    };
    List<Arguments> all = new ArrayList<>();
    for (Way way : Way.values()) {
      for (int[] it : steps) {
        all.add(Arguments.of(way, "1", 200, 2000, it[0], it[1], it[2], it[3]));
        all.add(Arguments.of(way, "2", 200, 5000, it[0], it[1], it[2], it[3]));
      }
    }
    return all.stream();
  }

  @ParameterizedTest
  @Tag("full")
  @MethodSource("steps")
  void doesSoForEveryWayAndStep(
      Way way, String at, int rate, int timeout, int trip, int sync, int nextTrip, int nextSync)
      throws IOException {
    servesALoadWithinFiveSecondsOfAStep(way, at, rate, timeout, trip, sync, nextTrip, nextSync);
  }

  /** The overload is one of the state machine, or one of the links, which no node sees. */
  @ParameterizedTest
  @CsvSource({
    "PROPOSE, 1, false, 2, 200, 900",
    "PROPOSE, 23, true, 2, 2, 600",
    "EXEC, 1, false, 2, 150, 900"
  })
  @Tag("full")
  void servesItsCapacityAfterAStepUnderOverload(
      Way way, String at, boolean isOnLinks, int trip, int nextTrip, int slowest)
      throws IOException {
    int capacity = isOnLinks ? 400 : 200;
    LoadedCluster cluster = new LoadedCluster(trip, 1, 1);
    cluster.applyNanos = isOnLinks ? 0 : 1_000_000_000 / capacity;
    cluster.wireNanos = isOnLinks ? 1_000_000_000 / capacity : 0;
    OpenLoad load = cluster.load(way, 2 * capacity, 1000, at);
    cluster.advance(2000);

    cluster.delay(nextTrip, 1);
    cluster.advance(4000);
    load.take();
    cluster.advance(3000);

    Tally tally = load.take();
    assertThat(tally.successes()).isGreaterThan(3 * capacity * 9 / 10);
    assertThat(tally.failures()).containsOnlyKeys("OVERLOADED");
    assertThat(tally.percentile(99)).isLessThan(Duration.ofMillis(slowest));
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({
    "PROPOSE, 1, false, 200, 2, 500",
    "PROPOSE, 123, true, 2, 2, 800",
    "PROPOSE, 1, true, 2, 150, 1000",
    "PROPOSE, 1, true, 150, 2, 900",
    "READ, 1, false, 2, 100, 900",
    "EXEC, 1111, false, 2, 2, 950",
    "EXEC, 1, false, 150, 2, 750"
  })
  void doesSoForOtherOverloads(
      Way way, String at, boolean isOnLinks, int trip, int nextTrip, int slowest)
      throws IOException {
    servesItsCapacityAfterAStepUnderOverload(way, at, isOnLinks, trip, nextTrip, slowest);
  }

  @Test
  void goesOnSheddingThroughAStallThatOutlastsABriefTimeout() throws IOException {
    LoadedCluster cluster = new LoadedCluster(2, 1, 1);
    cluster.applyNanos = 1_000_000;
    OpenLoad load = cluster.load(Way.PROPOSE, 3000, 200, "1");
    cluster.advance(1500);

    cluster.pauseFollowers(280);
    cluster.advance(1000);

    assertThat(load.take().failures()).containsKey("OVERLOADED").doesNotContainKey("DEADLINE");
  }

  @Test
  @Tag("full")
  void aRoundTripThatFlipsBetweenShortAndLongShedsNothing() throws IOException {
    LoadedCluster cluster = new LoadedCluster(4, 1, 1);
    OpenLoad load = cluster.load(Way.PROPOSE, 5000, 1000, "1");
    cluster.advance(500);
    for (int trip : new int[] {200, 4, 200, 4}) {
      cluster.delay(trip, 1);
      cluster.advance(1300);
    }

    assertThat(load.finish().failures()).isEmpty();
  }

  /** A window that grows with each answer must not lose sight of its delay. */
  @Test
  @Tag("full")
  void keepsTheQueriesOfAnOverloadInTheClient() throws IOException {
    LoadedCluster cluster = new LoadedCluster(2, 1, 1);
    cluster.applyNanos = 1_000_000;
    OpenLoad load = cluster.load(Way.QUERY, 4000, 5000, "1");

    for (int second = 0; second < 8; second++) {
      cluster.advance(1000);
      assertThat(cluster.warnsOfOverload(1)).isFalse();
      Tally tally = load.take();
      assertThat(tally.failures().keySet()).isSubsetOf("OVERLOADED");
      assertThat(tally.successes()).isGreaterThan(900);
    }
  }

  /** Each burst needs a round trip or two and its work, which is at most half its timeout. */
  @ParameterizedTest
  @CsvSource({
    "PROPOSE, 2, 150, 0, 2000, 660, 2000",
    "PROPOSE, 2, 150, 0, 2000, 660, 0",
    "PROPOSE, 1, 70, 500, 800, 1000, 2000",
    "READ, 1, 150, 0, 2000, 700, 2000"
  })
  void acceptsABurstThatNeedsHalfItsTimeout(
      Way way, int at, int trip, int costMicros, int count, int timeout, int rest)
      throws IOException {
    LoadedCluster cluster = new LoadedCluster(trip, 1, 1);
    cluster.applyNanos = 1000L * costMicros;
    var caller = cluster.caller(way, at);
    cluster.driver.await(caller.apply(Duration.ofSeconds(20)));
    cluster.advance(rest);

    List<CompletableFuture<?>> burst = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      burst.add(caller.apply(Duration.ofMillis(timeout)));
    }
    cluster.advance(timeout * 3 / 4);

    assertThat(burst.stream().filter(it -> it.isDone() && !it.isCompletedExceptionally()).count())
        .isEqualTo(count);
  }

  @ParameterizedTest
  @CsvSource("EXEC, 400")
  void reportsNoOverloadWithoutAQuorum(Way way, int rate) throws IOException {
    LoadedCluster cluster = new LoadedCluster(2, 1, 1);
    cluster.applyNanos = 5_000_000;
    OpenLoad load = cluster.load(way, rate, 1000, "1");
    cluster.advance(2500);
    assertThat(load.take().failures().containsKey("OVERLOADED")).isEqualTo(rate > 200);

    cluster.kill(2);
    cluster.kill(3);
    if (rate > 200) { // an overload ends a second after the last answer, at the node and the client
      cluster.advance(2100);
      load.take();
    }
    cluster.advance(2500);

    assertThat(load.take().failures()).containsKey("DEADLINE").doesNotContainKey("OVERLOADED");
    assertThat(cluster.warnsOfOverload(1)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"PROPOSE, 100", "READ, 100", "EXEC, 100", "PROPOSE, 400"})
  @Tag("full")
  void reportsNoOverloadWithoutAQuorumUnderOtherLoads(Way way, int rate) throws IOException {
    reportsNoOverloadWithoutAQuorum(way, rate);
  }

  @ParameterizedTest
  @CsvSource({
    "PROPOSE, 1000, 2300",
    "PROPOSE, 5000, 8000",
    "READ, 1000, 2800",
    "EXEC, 1000, 2800",
    "EXEC, 5000, 8000"
  })
  void reportsNoOverloadWhenAnOutageEnds(Way way, int timeoutMillis, int outageMillis)
      throws IOException {
    LoadedCluster cluster = new LoadedCluster(2, 1, 1);
    OpenLoad load = cluster.load(way, 100, timeoutMillis, "1");
    cluster.advance(2000);

    cluster.pauseFollowers(outageMillis);
    cluster.advance(3000);

    assertThat(load.take().failures()).isNotEmpty().doesNotContainKey("OVERLOADED");
    cluster.advance(1000);
    assertThat(load.take().failures()).isEmpty();
  }
}
