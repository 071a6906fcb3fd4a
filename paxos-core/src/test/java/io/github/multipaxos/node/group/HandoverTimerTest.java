package io.github.multipaxos.node.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the waits of rules E13 and E14. Times are in seconds. */
class HandoverTimerTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final int HOUR = 3600;

  private NodeId preferred = NodeId.NOBODY;
  private final HandoverTimer timer = new HandoverTimer(1, 1, it -> it.equals(preferred) ? 1 : 0);
  private final List<Long> moves = new ArrayList<>();
  private NodeId leader = ONE;

  private void advance(long now, Set<NodeId> slow) {
    timer.advance(now, leader, slow.contains(leader), slow);
  }

  private void move(long now) {
    leader = leader.equals(ONE) ? TWO : ONE;
    moves.add(now);
  }

  /** Node 1 gets leadership back as soon as it may, as by rule E8 or G4. */
  private void runWithFaultOnNodeOne(long seconds, LongPredicate isFaulty) {
    for (long now = 0; now < seconds; now++) {
      advance(now, isFaulty.test(now) ? Set.of(ONE) : Set.of());
      if (leader.equals(ONE)
          ? timer.isDue()
          : !isFaulty.test(now) && !timer.replaced().contains(ONE)) {
        move(now);
      }
    }
  }

  private void assertAtMostSixMovesInAnyHour() {
    assertThat(moves).isNotEmpty();
    for (int i = 6; i < moves.size(); i++) {
      assertThat(moves.get(i) - moves.get(i - 6)).as("%s", moves).isGreaterThanOrEqualTo(HOUR);
    }
  }

  @Test
  void eachHandoverThatDoesNotHelpMakesTheWaitFourTimesAsLong() {
    for (long now = 0; now < 6 * HOUR; now++) {
      advance(now, Set.of(leader));
      if (timer.isDue()) {
        move(now);
      }
    }

    assertThat(moves).startsWith(10L, 51L, 212L, 853L, 3414L);
    assertAtMostSixMovesInAnyHour();
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 30, 45, 60, 120, 170, 200, 300, 450, 600, 650, 900})
  void aFaultThatComesAndGoesMovesLeadershipAtMostSixTimesInAnHour(int phase) {
    runWithFaultOnNodeOne(6 * HOUR, now -> now / phase % 2 == 0);

    assertAtMostSixMovesInAnyHour();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterALeaderThatReplaysOnlyAnotherReplayLengthensTheWait(boolean alsoReplays) {
    for (long now = 0; moves.size() < 2; now++) {
      advance(now, Set.of(leader));
      if (leader.equals(ONE) || alsoReplays) {
        timer.onLeaderReplays();
      }
      if (timer.isDue()) {
        move(now);
      }
    }

    assertThat(moves).containsExactly(10L, alsoReplays ? 51L : 21L);
  }

  @Test
  void aLeaderThatReplaysDoesNotWaitLongerBecauseTheLastOneHadADelay() {
    for (long now = 0; moves.size() < 3; now++) {
      advance(now, Set.of(leader));
      if (leader.equals(TWO)) {
        timer.onLeaderReplays();
      }
      if (timer.isDue()) {
        move(now);
      }
    }

    // The wait after a delay still grows, so the two do not take turns for ever.
    assertThat(moves).containsExactly(10L, 21L, 62L);
  }

  @Test
  void singlePausesDoNotAddUp() {
    runWithFaultOnNodeOne(HOUR, now -> now % 15 < 6);

    assertThat(moves).isEmpty();
  }

  @Test
  void aShortGapDoesNotRestartTheWait() {
    runWithFaultOnNodeOne(30, now -> now != 8);

    assertThat(moves).containsExactly(12L);
  }

  @Test
  void forgetsAReturnThatDidNotHelpAfterAnHour() {
    runWithFaultOnNodeOne(
        HOUR + 400, now -> now < 20 || now / 20 == 5 || now / 20 == (HOUR + 200) / 20);

    assertThat(moves).containsExactly(10L, 59L, 109L, 279L, HOUR + 209L, HOUR + 259L);
  }

  @Test
  void countsItsOwnHandoverOnceAlthoughItTakesAWhile() {
    LongStream.rangeClosed(0, 10).forEach(now -> advance(now, Set.of(ONE)));
    timer.onHandover();
    advance(11, Set.of(ONE));
    leader = TWO;

    LongStream.rangeClosed(12, 52).forEach(now -> advance(now, Set.of(TWO)));
    assertThat(timer.isDue()).isTrue();
  }

  @Test
  void handoversThatHelpDoNotLengthenTheWait() {
    for (long now = 0; now < 400; now++) {
      advance(now, now % 100 >= 90 ? Set.of(leader) : Set.of());
      if (timer.isDue()) {
        move(now);
      }
    }

    assertThat(moves).containsExactly(99L, 199L, 299L, 399L);
  }

  /** Returns how long the preferred member waits after each of six terms of this length. */
  private List<Long> waitsAfterTermsOf(int seconds) {
    preferred = ONE;
    List<Long> waits = new ArrayList<>();
    long now = 0;
    while (waits.size() < 6) {
      leader = ONE;
      advance(now, Set.of());
      now += seconds;
      long lost = now;
      leader = TWO;
      advance(now, Set.of());
      while (timer.replaced().contains(ONE)) {
        advance(++now, Set.of());
      }
      waits.add(now - lost);
    }
    return waits;
  }

  @Test
  void aPreferredMemberThatCannotKeepLeadershipWaitsEverLonger() {
    assertThat(waitsAfterTermsOf(30)).startsWith(0L, 12L, 48L, 192L, 768L);
  }

  @Test
  void aPreferredMemberWhoseTermsLastDoesNotWait() {
    assertThat(waitsAfterTermsOf(1201)).containsOnly(0L);
  }

  @Test
  void doesNotCountALeaderThatLeavesAfterItsPauseIsOver() {
    LongStream.rangeClosed(0, 7).forEach(now -> advance(now, now < 6 ? Set.of(ONE) : Set.of()));
    leader = TWO;

    LongStream.rangeClosed(8, 18).forEach(now -> advance(now, Set.of(TWO)));
    assertThat(timer.isDue()).isTrue();
  }
}
