package io.github.multipaxos.session.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.Tally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionTest {

  private static final Duration TTL = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final SessionLimits LIMITS =
      SessionLimits.defaults().withMaxInFlightCommands(3).withMaxResultBytes(50);

  private final Tally tally = new Tally();
  private final SessionMachine<String, String> machine =
      new SessionMachine<>(tally, Codec.strings(), LIMITS);
  private final ManualTimer timer = new ManualTimer();
  private final List<SessionCommand<String>> proposed = new ArrayList<>();
  private final Deque<Attempt> attempts = new ArrayDeque<>();
  private long slot;

  /** The planned outcome of an attempt: whether it is applied, and how it fails. */
  private record Attempt(boolean isApplied, PaxosException failure) {}

  /** A clock that the test controls. */
  private static final class ManualTimer implements RetryTimer {
    private final PriorityQueue<Due> tasks =
        new PriorityQueue<>((a, b) -> Long.compare(a.nanos, b.nanos));
    private long nanos;

    private record Due(long nanos, Runnable task) {}

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public void after(long delay, Runnable task) {
      tasks.add(new Due(nanos + delay, task));
    }

    void pass(Duration duration) {
      long end = nanos + duration.toNanos();
      while (!tasks.isEmpty() && tasks.peek().nanos() <= end) {
        Due due = tasks.remove();
        nanos = due.nanos();
        due.task().run();
      }
      nanos = end;
    }
  }

  private boolean hasOtherNodes;

  private final class FakeClient implements ClusterClient<String, String> {
    @Override
    public CompletableFuture<SessionReply<String>> propose(
        SessionCommand<String> command, Duration timeout) {
      return SessionTest.this.propose(command, timeout);
    }

    @Override
    public boolean hasOtherNodes() {
      return hasOtherNodes;
    }
  }

  private CompletableFuture<SessionReply<String>> propose(
      SessionCommand<String> command, Duration timeout) {
    assertThat(timeout).isPositive();
    proposed.add(command);
    Attempt attempt = attempts.isEmpty() ? new Attempt(true, null) : attempts.remove();
    SessionReply<String> reply =
        attempt.isApplied()
            ? machine.apply(command, new Moment(++slot, timer.nanos() / 1_000_000))
            : null;
    return attempt.failure() == null
        ? CompletableFuture.completedFuture(reply)
        : CompletableFuture.failedFuture(attempt.failure());
  }

  private Session<String, String> open() {
    return Session.open(new FakeClient(), timer, TTL, TIMEOUT).join();
  }

  private void fail(boolean isApplied, String reason) {
    attempts.add(new Attempt(isApplied, new OutcomeUnknownException(reason, "lost")));
  }

  private void reject(String reason) {
    attempts.add(new Attempt(false, new RejectedException(reason, "no")));
  }

  private static Throwable failureOf(CompletableFuture<?> future) {
    AtomicReference<Throwable> seen = new AtomicReference<>();
    future.whenComplete((value, failure) -> seen.set(failure)); // raw, not wrapped by join
    return seen.get();
  }

  @Test
  void numbersCommandsAndAcknowledgesThoseBefore() {
    Session<String, String> session = open();

    assertThat(session.exec("a").join()).isEqualTo("a#1");
    assertThat(session.exec("b").join()).isEqualTo("b#2");

    assertThat(proposed.subList(1, 3))
        .containsExactly(
            new SessionCommand.Exec<>(session.id(), 1, 0, "a"),
            new SessionCommand.Exec<>(session.id(), 2, 1, "b"));
    assertThat(session.completedThrough()).isEqualTo(2);
    assertThat(session.nextSequence()).isEqualTo(3);
  }

  @Test
  void returnsTheOriginalAnswerToARetry() {
    Session<String, String> session = open();
    fail(true, ErrorCodes.RESULT_LOST);
    fail(false, ErrorCodes.LEADER_CHANGED);
    reject(ErrorCodes.OVERLOADED);

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(Duration.ofMillis(70));

    assertThat(answer.join()).isEqualTo("a#1");
    assertThat(tally.applied()).isEqualTo(1);
    assertThat(proposed).hasSize(5);
  }

  @Test
  void reportsUnknownAtTheDeadlineIfAnyAttemptMayHaveBeenApplied() {
    Session<String, String> session = open();
    fail(false, ErrorCodes.DEADLINE);
    for (int i = 0; i < 100; i++) {
      reject(ErrorCodes.OVERLOADED);
    }

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(TIMEOUT);

    assertThat(failureOf(answer))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("an earlier attempt may have been applied");
  }

  @Test
  void reportsRejectedAtTheDeadlineIfNoAttemptCanHaveBeenApplied() {
    Session<String, String> session = open();
    for (int i = 0; i < 100; i++) {
      reject(ErrorCodes.DEADLINE);
    }

    CompletableFuture<String> answer = session.exec("a");
    assertThat(answer).isNotDone();
    timer.pass(TIMEOUT);

    assertThat(failureOf(answer)).isInstanceOf(RejectedException.class);
    assertThat(proposed).hasSizeBetween(20, 60);
  }

  @Test
  void doesNotRetryIfTheNodeHasStoppedOrTheCommandIsTooLarge() {
    Session<String, String> session = open();
    reject(ErrorCodes.STOPPED);
    assertThat(session.exec("a")).isCompletedExceptionally();
    reject(ErrorCodes.TOO_LARGE);
    assertThat(session.exec("b")).isCompletedExceptionally();
    fail(true, ErrorCodes.STOPPED);
    assertThat(session.exec("c")).isCompletedExceptionally();

    assertThat(proposed).hasSize(4);
    assertThat(session.completedThrough()).isEqualTo(3);
  }

  @Test
  void retriesOnAnotherNodeIfThereIsOne() {
    hasOtherNodes = true;
    Session<String, String> session = open();
    reject(ErrorCodes.STOPPED);
    fail(true, ErrorCodes.STOPPED);

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(Duration.ofMillis(50));

    assertThat(answer.join()).isEqualTo("a#1");
    assertThat(tally.applied()).isEqualTo(1);
  }

  /** The session of a process that died is resumed through another node. */
  @Test
  void isResumedThroughAnotherNode() {
    Session<String, String> first = open();
    first.exec("a").join();
    fail(true, ErrorCodes.STOPPED);
    assertThat(first.exec("b")).isCompletedExceptionally();

    Session<String, String> second =
        Session.resume(new FakeClient(), timer, first.id(), 2, TIMEOUT);

    assertThat(second.exec("b").join()).isEqualTo("b#2");
    assertThat(second.exec("c").join()).isEqualTo("c#3");
    assertThat(tally.applied()).isEqualTo(3);
  }

  @Test
  void reportsRejectedWhenTheSessionHasExpired() {
    Session<String, String> session = open();
    timer.pass(TTL);

    CompletableFuture<String> answer = session.exec("a");

    assertThat(failureOf(answer))
        .isInstanceOfSatisfying(
            RejectedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.NO_SESSION));
    assertThat(tally.applied()).isZero();
  }

  @Test
  void reportsUnknownWhenTheSessionExpiresBetweenAttempts() {
    Session<String, String> session = open();
    timer.pass(TTL.minusMillis(10));
    fail(false, ErrorCodes.DEADLINE);

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(TIMEOUT);

    assertThat(failureOf(answer))
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.NO_SESSION));
  }

  @Test
  void reportsUnknownWhenAResumedSessionHasExpired() {
    Session<String, String> first = open();
    timer.pass(TTL);

    Session<String, String> second =
        Session.resume(new FakeClient(), timer, first.id(), 1, TIMEOUT);

    assertThat(failureOf(second.exec("a"))).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void reportsALostAnswerIfItIsTooLargeToKeep() {
    Session<String, String> session = open();
    fail(true, ErrorCodes.RESULT_LOST);

    CompletableFuture<String> answer = session.exec("x".repeat(60));
    timer.pass(TIMEOUT);

    assertThat(failureOf(answer))
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.RESULT_LOST))
        .hasMessageContaining("was applied");
    assertThat(tally.applied()).isEqualTo(1);
  }

  /** The node's result is the reply of the session, which may be that the session has expired. */
  @Test
  void doesNotTakeALostReplyOfTheSessionForAnAppliedCommand() {
    Session<String, String> session = open();
    for (int i = 0; i < 10_000; i++) {
      fail(false, ErrorCodes.RESULT_LOST);
    }

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(TIMEOUT);

    assertThat(failureOf(answer)).hasFieldOrPropertyWithValue("code", ErrorCodes.DEADLINE);
  }

  @Test
  void keepsTheCodeOfTheLastAttempt() {
    Session<String, String> session = open();
    fail(false, ErrorCodes.DEADLINE);
    attempts.add(new Attempt(false, new RejectedException(ErrorCodes.STATE_FULL, "no")));

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(TIMEOUT);

    assertThat(failureOf(answer))
        .isInstanceOf(OutcomeUnknownException.class)
        .returns(ErrorCodes.STATE_FULL, it -> ((PaxosException) it).code());
  }

  /** With an in-flight limit of three, the fourth command waits until the first is complete. */
  @Test
  void waitsForTheWindow() {
    Session<String, String> session = open();
    fail(false, ErrorCodes.LEADER_CHANGED);
    CompletableFuture<String> first = session.exec("a");
    session.exec("b").join();
    session.exec("c").join();

    CompletableFuture<String> fourth = session.exec("d");
    assertThat(fourth).isNotDone();
    timer.pass(Duration.ofMillis(50));

    assertThat(first.join()).isEqualTo("a#3");
    assertThat(fourth.join()).isEqualTo("d#4");
  }

  @Test
  void proposesNothingBeyondTheWindow() {
    Session<String, String> session = open();
    fail(false, ErrorCodes.LEADER_CHANGED);
    List<CompletableFuture<String>> burst = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      burst.add(session.exec("a"));
    }

    timer.pass(Duration.ofMillis(20));

    assertThat(burst).allMatch(it -> it.isDone() && !it.isCompletedExceptionally());
    assertThat(proposed).as("the Open, and one retry").hasSize(10_002);
  }

  /** A window of 32 and a round trip of 32 ms carry 1,000 commands a second. */
  @Test
  void keepsItsWindowFullAtTenTimesItsCapacity() {
    var wide = new SessionMachine<>(tally, Codec.strings(), SessionLimits.defaults());
    ClusterClient<String, String> distant =
        (command, timeout) -> {
          CompletableFuture<SessionReply<String>> reply = new CompletableFuture<>();
          timer.after(32_000_000, () -> reply.complete(wide.apply(command, new Moment(++slot, 0))));
          return reply;
        };
    var opening = Session.open(distant, timer, TTL, TIMEOUT);
    timer.pass(TIMEOUT);
    List<CompletableFuture<String>> answers = new ArrayList<>();

    for (int i = 0; i < 50_000; i++) {
      answers.add(opening.join().exec("a"));
      timer.pass(Duration.ofNanos(100_000));
    }
    timer.pass(Duration.ofMillis(400));

    assertThat(tally.applied()).isGreaterThan(4250);
    assertThat(answers).allMatch(CompletableFuture::isDone);
    assertThat(answers.stream().filter(it -> !(failureOf(it) instanceof RejectedException)))
        .hasSize(tally.applied());
  }

  @Test
  void usesTheWholeWindowOfItsClusterWhenResumed() {
    SessionLimits limits = SessionLimits.defaults().withMaxInFlightCommands(100);
    var wide = new SessionMachine<>(tally, Codec.strings(), limits);
    ClusterClient<String, String> distant =
        (command, timeout) -> {
          proposed.add(command);
          CompletableFuture<SessionReply<String>> reply = new CompletableFuture<>();
          timer.after(1_000_000, () -> reply.complete(wide.apply(command, new Moment(++slot, 0))));
          return reply;
        };
    var opening = Session.open(distant, timer, TTL, TIMEOUT);
    timer.pass(TIMEOUT);
    var session = Session.resume(distant, timer, opening.join().id(), 1, TIMEOUT);

    for (int burst = 0; burst < 2; burst++) {
      proposed.clear();
      for (int i = 0; i < 150; i++) {
        var unused = session.exec("a");
      }
      assertThat(proposed).as("a refusal tells the limit").hasSize(burst == 0 ? 150 : 100);
      timer.pass(TIMEOUT);
    }

    assertThat(tally.applied()).isEqualTo(300);
  }

  @Test
  void waitsAsLongAsTheNodeAsks() {
    Session<String, String> session = open();
    Duration pause = Duration.ofMillis(300);
    attempts.add(new Attempt(false, new RejectedException(ErrorCodes.OVERLOADED, "no", pause)));

    CompletableFuture<String> answer = session.exec("a");

    timer.pass(pause.minusMillis(1));
    assertThat(answer).isNotDone();
    timer.pass(Duration.ofMillis(1));
    assertThat(answer).isCompletedWithValue("a#1");
  }

  @Test
  void keepsRetriesUnderOverloadWithinABudget() {
    Session<String, String> session = open();
    for (int i = 0; i < 1000; i++) {
      reject(ErrorCodes.OVERLOADED);
    }

    var answers = List.of(session.exec("a"), session.exec("b"), session.exec("c"));
    timer.pass(TIMEOUT);

    assertThat(answers).allMatch(it -> failureOf(it) instanceof RejectedException);
    assertThat(proposed).hasSizeBetween(14, 24);
  }

  @Test
  void isKeptAliveAndClosed() {
    Session<String, String> session = open();
    timer.pass(TTL.minusMillis(1));
    assertThat(session.keepAlive().join()).isTrue();
    timer.pass(TTL.minusMillis(1));
    assertThat(session.keepAlive().join()).isTrue();

    session.close().join();

    assertThat(session.keepAlive().join()).isFalse();
    assertThat(session.close()).isCompletedWithValue(null);
    assertThat(machine.sessions()).isZero();
  }

  @Test
  void failsToOpenWhileThereAreTooManySessions() {
    for (long i = 0; i < LIMITS.maxSessions(); i++) {
      machine.apply(new SessionCommand.Open<>(TTL.toMillis()), new Moment(++slot, 0));
    }

    CompletableFuture<Session<String, String>> opening =
        Session.open(new FakeClient(), timer, TTL, TIMEOUT);
    timer.pass(TIMEOUT);

    assertThat(failureOf(opening))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("too many sessions");
  }

  @Test
  void doesNotRetryWhatThisNodeNeverAccepts() {
    Session<String, String> session = open();

    for (String reason : List.of("INSIDE_STATE_MACHINE", "REMOVED", "WITNESS")) {
      reject(reason);
      assertThat(session.exec("a")).as(reason).isCompletedExceptionally();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"STOPPED", "REMOVED"})
  void reportsThatTheNodeStoppedAfterAnAttemptWithUnknownOutcome(String reason) {
    Session<String, String> session = open();
    fail(false, ErrorCodes.LEADER_CHANGED);
    reject(reason);

    CompletableFuture<String> answer = session.exec("a");
    timer.pass(Duration.ofMillis(70));

    assertThat(failureOf(answer))
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.STOPPED));
  }
}
