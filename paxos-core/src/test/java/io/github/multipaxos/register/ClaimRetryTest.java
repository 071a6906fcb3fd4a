package io.github.multipaxos.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimRetryTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final PaxosConfig CONFIG =
      PaxosConfig.builder().tick(millis(20)).retransmit(millis(70)).build();

  private final ManualClock clock = new ManualClock();
  private final List<CompletableFuture<String>> attempts = new ArrayList<>();
  private final List<Duration> timeouts = new ArrayList<>();
  private final CompletableFuture<Integer> answer =
      ClaimPolicy.retry(this::attempt, Integer::valueOf, TIMEOUT, CONFIG, clock);

  private CompletableFuture<String> attempt(Duration timeout) {
    CompletableFuture<String> attempt = new CompletableFuture<>();
    attempts.add(attempt);
    timeouts.add(timeout);
    return attempt;
  }

  private static Duration millis(long millis) {
    return Duration.ofMillis(millis);
  }

  private CompletableFuture<String> latest() {
    return attempts.get(attempts.size() - 1);
  }

  private void failLatest(String reason) {
    latest().completeExceptionally(new OutcomeUnknownException(reason, "it is " + reason));
  }

  private void rejectLatest(String reason) {
    latest().completeExceptionally(new RejectedException(reason, "it is " + reason));
  }

  /** Returns the exception that a stage chained to the future receives. */
  private Throwable failure() {
    assertThat(answer).isCompletedExceptionally();
    return answer.handle((value, failure) -> failure).join();
  }

  private String unknown() {
    assertThat(failure()).isInstanceOf(OutcomeUnknownException.class);
    return ((OutcomeUnknownException) failure()).code();
  }

  private String rejected() {
    assertThat(failure()).isInstanceOf(RejectedException.class);
    return ((RejectedException) failure()).code();
  }

  @Test
  void returnsTheResultOfTheFirstAttempt() {
    latest().complete("7");

    assertThat(answer).isCompletedWithValue(7);
    assertThat(timeouts).containsExactly(TIMEOUT);
    assertThat(clock.isPausing()).isFalse();
  }

  @Test
  void retriesWithTheRemainingTimeWhenTheLeaderWasReplaced() {
    clock.pass(millis(300));
    failLatest(ErrorCodes.LEADER_CHANGED);
    assertThat(attempts).hasSize(1);

    clock.endPause();
    latest().complete("7");

    assertThat(answer).isCompletedWithValue(7);
    assertThat(timeouts).containsExactly(TIMEOUT, millis(680));
  }

  @Test
  void backsOffWhileTheNodeIsOverloaded() {
    for (int i = 0; i < 4; i++) {
      rejectLatest(ErrorCodes.OVERLOADED);
      clock.endPause();
    }
    latest().complete("7");

    assertThat(answer).isCompletedWithValue(7);
    assertThat(clock.timer()).containsExactly(millis(20), millis(40), millis(70), millis(70));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TOO_LARGE",
        "DEADLINE",
        "STORAGE",
        "NOT_LEADING",
        "TARGET_BEHIND",
        "NO_QUORUM",
        "WITNESS",
        "MEMBERS_UNCHANGED",
        "REMOVED",
        "NO_SESSION",
        "INSIDE_STATE_MACHINE",
        "STOPPED"
      })
  void doesNotRetryAPermanentRejection(String reason) {
    rejectLatest(reason);

    assertThat(rejected()).isEqualTo(reason);
    assertThat(clock.isPausing()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEADLINE", "MEMBERS_CHANGED", "NO_SESSION", "STOPPED"})
  void doesNotRetryWhenTimeIsUpOrTheNodeIsClosed(String reason) {
    failLatest(reason);

    assertThat(unknown()).isEqualTo(reason);
    assertThat(clock.isPausing()).isFalse();
  }

  @Test
  void reportsUnknownIfAnEarlierAttemptMayHaveBeenApplied() {
    failLatest(ErrorCodes.LEADER_CHANGED);
    clock.endPause();
    rejectLatest(ErrorCodes.DEADLINE);

    assertThat(unknown()).isEqualTo(ErrorCodes.DEADLINE);
    assertThat(failure())
        .hasMessage(
            "an earlier attempt may have been applied; the last attempt was rejected:"
                + " it is DEADLINE");
  }

  @Test
  void reportsUnknownIfAnAttemptBeforeClosingMayHaveBeenApplied() {
    failLatest(ErrorCodes.LEADER_CHANGED);
    clock.endPause();
    rejectLatest(ErrorCodes.OVERLOADED);
    clock.endPause();
    rejectLatest(ErrorCodes.STOPPED);

    assertThat(unknown()).isEqualTo(ErrorCodes.STOPPED);
  }

  @Test
  void givesUpWithTheLastFailureWhenTimeIsUp() {
    clock.pass(millis(990));
    rejectLatest(ErrorCodes.OVERLOADED);
    clock.endPause();

    assertThat(rejected()).isEqualTo(ErrorCodes.OVERLOADED);
    assertThat(attempts).hasSize(1);
    assertThat(clock.timer()).containsExactly(millis(10));
  }

  @Test
  void givesUpAtOnceWhenTheFailureComesLate() {
    clock.pass(millis(1001));
    failLatest(ErrorCodes.LEADER_CHANGED);

    assertThat(unknown()).isEqualTo(ErrorCodes.LEADER_CHANGED);
    assertThat(clock.isPausing()).isFalse();
  }

  @Test
  void stopsRetryingWhenTheFutureIsCancelled() {
    rejectLatest(ErrorCodes.OVERLOADED);
    answer.cancel(false);
    clock.endPause();

    assertThat(attempts).hasSize(1);
    assertThat(clock.isPausing()).isFalse();
  }

  @Test
  void failsIfTheAnswerCannotBeDecoded() {
    latest().complete("seven");

    assertThat(failure()).isInstanceOf(NumberFormatException.class);
  }

  @Test
  void failsWithAnyOtherException() {
    latest().completeExceptionally(new IllegalStateException("broken"));

    assertThat(failure()).isInstanceOf(IllegalStateException.class).hasMessage("broken");
  }

  @Test
  void acceptsInfiniteAndNegativeDeadlines() {
    Duration forever = Duration.ofSeconds(Long.MAX_VALUE);

    ClaimPolicy.retry(this::attempt, Integer::valueOf, forever, CONFIG, clock);
    ClaimPolicy.retry(this::attempt, Integer::valueOf, forever.negated(), CONFIG, clock);

    assertThat(timeouts).containsExactly(TIMEOUT, Duration.ofDays(365), Duration.ZERO);
  }
}
