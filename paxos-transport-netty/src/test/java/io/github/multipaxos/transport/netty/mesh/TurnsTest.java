package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.Turns.MAX_PER_PEER;
import static io.github.multipaxos.transport.netty.mesh.Turns.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class TurnsTest {

  private static final List<String> PEER = List.of("host-b:7001");

  private final Turns turns = new Turns();
  private final List<Turns.Caller> callers = new ArrayList<>();
  private final Queue<Turns.Caller> running = new ArrayDeque<>();

  private void request(List<String> peer, int groups) {
    for (int group = 0; group < groups; group++) {
      int index = callers.size();
      callers.add(turns.caller("g" + index, () -> running.add(callers.get(index))));
      callers.get(index).request(peer);
    }
  }

  /** Ends attempts until none runs, and returns their number. */
  private int endAll(String obstacle, boolean isRefused) {
    int attempts = 0;
    for (; !running.isEmpty(); attempts++) {
      assertThat(running).hasSizeLessThanOrEqualTo(MAX_PER_PEER);
      running.remove().ended(obstacle, isRefused);
    }
    return attempts;
  }

  private void parkAll(String obstacle) {
    request(PEER, 256);
    assertThat(endAll(obstacle, false)).isEqualTo(256);
    callers.forEach(caller -> caller.request(PEER));
  }

  @Test
  void keepsThirtyOnePeersBelowTheLimitOfAHost() {
    for (int peer = 0; peer < 31; peer++) {
      request(List.of("host-" + peer), 1);
    }
    for (int quick = 0; quick < MAX_PER_PEER; quick++) {
      callers.forEach(Turns.Caller::speedUp);
    }
    for (int peer = 0; peer < 31; peer++) {
      request(List.of("host-" + peer), 255);
    }

    assertThat(running.size()).isBetween(31 * 2, Reception.MAX_UNIDENTIFIED / 2);
  }

  @Test
  void addsATurnForEachQuickHandshakeAndHalvesThemForEachTimeout() {
    request(PEER, 256);
    assertThat(running).hasSize(Turns.FIRST_PER_PEER);

    for (int quick = 0; quick < 30; quick++) {
      running.element().speedUp();
      running.remove().ended(null, false);
    }
    assertThat(running).hasSize(MAX_PER_PEER);

    for (int slow = 0; slow < 30; slow++) {
      running.element().slowDown();
      running.remove().ended(null, false);
    }
    assertThat(running).hasSize(1);
  }

  @Test
  void letsOneGroupRetryADeadPeerAndAllFollowItsSuccess() {
    parkAll(NO_ANSWER);
    for (int round = 0; round < 3; round++) {
      assertThat(endAll(NO_ANSWER, false)).isEqualTo(1);
      callers.get(0).request(PEER);
    }

    assertThat(endAll(null, false)).isEqualTo(256);
  }

  @Test
  void wakesAllWhenTheScoutMeetsAnotherObstacle() {
    parkAll("revision 1");
    assertThat(callers.get(0).parkedGroups()).hasSize(255).startsWith("g1");

    assertThat(endAll("revision 2", false)).isEqualTo(256);
  }

  @Test
  void wakesThoseThatRemainWhenTheScoutLeaves() {
    parkAll(NO_ANSWER);

    callers.get(5).leave();
    running.remove().leave();

    assertThat(running).hasSize(Turns.FIRST_PER_PEER).doesNotContain(callers.get(5));
    assertThat(endAll(null, false)).isEqualTo(254);
  }

  @Test
  void letsAGroupPassTheScoutIfItHasNewsOrAnotherAddress() {
    parkAll(NO_ANSWER);

    assertThat(callers.get(7).unpark()).isTrue();
    callers.get(7).request(PEER);
    callers.get(9).request(List.of("elsewhere:7001"));

    assertThat(running).containsExactly(callers.get(0), callers.get(7), callers.get(9));
  }

  @Test
  void sharesAFailureWithAllThatWaitButNotWithTheirNextTurn() {
    Throwable refused = new ConnectException();
    request(PEER, 256);
    request(List.of("elsewhere:7001"), 3);

    callers.get(0).share(refused);

    assertThat(running).hasSize(256 + Turns.FIRST_PER_PEER);
    assertThat(callers.stream().filter(it -> it.sharedFailure() != null))
        .containsExactlyElementsOf(callers.subList(Turns.FIRST_PER_PEER, 256));

    callers.subList(0, 256).forEach(caller -> caller.ended(NO_ANSWER, false));
    running.clear();
    callers.get(9).request(PEER);

    assertThat(running).containsExactly(callers.get(9));
    assertThat(callers.get(9).sharedFailure()).isNull();
  }

  @Test
  void slowsDownManyRefusedGroupsButNotOne() {
    request(PEER, 256);
    endAll(null, true);
    assertThat(callers.get(0).extraMillis()).isGreaterThan(5_000);

    callers.subList(1, 256).forEach(caller -> caller.request(PEER));
    endAll(null, false);

    assertThat(callers.get(0).extraMillis()).isZero();
  }
}
