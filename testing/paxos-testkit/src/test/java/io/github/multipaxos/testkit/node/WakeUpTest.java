package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Alarms.allBut;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Deadlines fire on clusters to which nobody sends a command. */
class WakeUpTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final String IN_AN_HOUR = "late " + HOUR.toMillis();

  private final Replicas<Alarms, String, Long> cluster = Alarms.cluster(3);

  private void assertRingsOnce(String name, int... ids) {
    cluster
        .driver()
        .await(() -> IntStream.of(ids).noneMatch(id -> cluster.machine(id).rung.isEmpty()));
    assertThat(IntStream.of(ids).mapToObj(id -> cluster.read(id, it -> it.rung)).distinct())
        .singleElement()
        .asString()
        .matches(name + "@\\d+ ");
  }

  @Test
  void firesWhenTheTimeHasPassed() {
    cluster.node(2).propose("soon 50").join();

    assertRingsOnce("soon", 1, 2, 3);
  }

  @Test
  void proposesNothingBeforeTheDeadline() {
    int leader = cluster.leaderOf(1, 2, 3);
    cluster.node(leader).propose(IN_AN_HOUR).join();
    cluster.driver().shiftWallClocks(HOUR.minusMinutes(10));
    cluster.kill(leader); // an election takes many ticks
    int next = cluster.leaderOf(allBut(leader));
    int ticks = cluster.read(next, it -> it.ticks.get());
    assertThat(ticks).isZero();

    cluster.driver().shiftWallClocks(Duration.ofMinutes(10));

    assertRingsOnce("late", allBut(leader));
  }

  @Test
  void firesUnderALeaderThatHasJoinedSince() {
    cluster.node(1).propose(IN_AN_HOUR).join();
    cluster.start(4);
    cluster.node(1).changeMembers(it -> it.add(4, cluster.addressOf(4)).priority(4, 9)).join();
    cluster.leaderOf(4);

    cluster.driver().shiftWallClocks(HOUR);

    assertRingsOnce("late", 1, 2, 3, 4);
  }

  @Test
  void firesOnceAndInOneSlotAfterAllRestartFromSnapshots() {
    cluster.kill(3);
    cluster.leaderOf(1, 2);
    cluster.node(1).propose(IN_AN_HOUR).join();
    for (int id = 1; id <= 2; id++) {
      cluster.read(id, it -> true);
      cluster.node(id).snapshot().join();
    }
    cluster.kill(1);
    cluster.kill(2);
    IntStream.of(1, 2, 3).forEach(cluster::start);

    cluster.driver().shiftWallClocks(HOUR);

    assertRingsOnce("late", 1, 2, 3);
  }

  @Test
  void stopsANodeWhoseDeadlineThrows() throws InterruptedException {
    cluster.machine(3).hasBrokenDeadline = true;
    var _ = cluster.node(1).propose(IN_AN_HOUR);

    assertThat(cluster.node(3).awaitStop().orElseThrow()).contains("wakeUp(…)", "a bug");
  }
}
