package io.github.multipaxos.client.logic;

import static io.github.multipaxos.client.SessionStatus.ENDED;
import static io.github.multipaxos.client.SessionStatus.JEOPARDY;
import static io.github.multipaxos.client.SessionStatus.OPENING;
import static io.github.multipaxos.client.SessionStatus.SAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.session.SessionCommand.Close;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveSessionTest extends WithFakeLink {

  /** 99 % of the time to live, less a step of the session clock. */
  private static final long SAFE_MILLIS = 9400;

  private final List<SessionStatus> heard = new ArrayList<>();

  private void confirmRenewal() {
    link.only(KeepAlive.class).reply(new SessionReply.KeptAlive<>());
  }

  @Test
  void renewsAfterEachThirdOfItsTtl() {
    client.session().onStatus(heard::add);
    open();
    for (int round = 0; round < 20; round++) {
      clock.advance(3300);
      assertThat(link.pending(KeepAlive.class)).isEmpty();
      clock.advance(34);
      confirmRenewal();
    }

    assertThat(heard).containsExactly(OPENING, SAFE);
    assertThat(clock.timers()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {ErrorCodes.STATE_DISPUTED, Failures.CLOSING, "OF_THE_APPLICATION"})
  void anEndKeepsTheCodeOfItsCauseAndStillAsksForANewSession(String code) {
    RejectedException end =
        LiveSession.noSession("it has ended", new RejectedException(code, "no"));
    RejectedException later = LiveSession.noSession("it had ended", end);

    assertThat(List.of(end, later))
        .allMatch(it -> it.code().equals(code))
        .allMatch(it -> Failures.isRejected(it, ErrorCodes.NO_SESSION));
  }

  @Test
  void countsACommandAsARenewal() {
    open();
    clock.advance(3000);
    var _ = client.exec("a");
    link.only(Exec.class).reply(new SessionReply.Applied<>("done"));
    clock.advance(3000);

    assertThat(link.pending(KeepAlive.class)).isEmpty();
  }

  @Test
  void isSafeForATimeThatCountsFromTheRequestAndTheGrantedTtl() {
    var session = client.session();
    clock.advance(1000);
    link.only(Open.class).reply(new SessionReply.Opened<>(ID, 5000, WINDOW));
    session.onStatus(heard::add);

    clock.advance(4450 - 1000 - 1);
    assertThat(heard).containsExactly(SAFE);
    clock.advance(1);
    assertThat(heard).containsExactly(SAFE, JEOPARDY);
  }

  @Test
  void knowsOfJeopardyRightAfterAPauseAndTrustsNoOldReply() {
    var session = open();
    session.onStatus(heard::add);
    clock.advance(3334);
    clock.pause(SAFE_MILLIS);
    assertThat(session.status()).isEqualTo(JEOPARDY);

    confirmRenewal();
    assertThat(session.status()).isEqualTo(JEOPARDY);
    confirmRenewal();

    assertThat(heard).containsExactly(SAFE, JEOPARDY, SAFE);
  }

  @Test
  void revivesWithinTheGracePeriodAndCanBeInJeopardyAgain() {
    var session = open();
    session.onStatus(heard::add);
    clock.advance(SAFE_MILLIS + 44_000);
    confirmRenewal();
    clock.advance(SAFE_MILLIS);

    assertThat(heard).containsExactly(SAFE, JEOPARDY, SAFE, JEOPARDY);
    assertThat(client.session()).isEqualTo(session);
  }

  @Test
  void endsForGoodAfterTheGracePeriod() {
    var session = open();
    session.onStatus(heard::add);
    clock.advance(SAFE_MILLIS + 44_999);
    assertThat(session.status()).isEqualTo(JEOPARDY);

    clock.advance(1);
    confirmRenewal();

    assertThat(heard).containsExactly(SAFE, JEOPARDY, ENDED);
    assertThat(session.end().orElseThrow()).hasMessageContainingAll("grace period", "no reply");
    assertThat(clock.timers()).isZero();
  }

  @Test
  void isFollowedByASessionWithAnotherKeyWhenItHasExpired() {
    var session = open();
    clock.advance(3334);
    link.only(KeepAlive.class).reply(EXPIRED);

    assertThat(rejectionOf(session.exec("a", MINUTE))).isEqualTo(ErrorCodes.NO_SESSION);
    assertThat(client.session()).isNotEqualTo(session);
    assertThat(link.proposals).extracting(it -> it.request().key()).containsExactly(1L, 1L, 2L);
  }

  @Test
  void endsWhenItsRenewalIsRefused() {
    var session = open();
    clock.advance(3334);
    link.only(KeepAlive.class).fail(RefusedException.denied("wrong password"));

    assertThat(session.end().orElseThrow()).hasMessageContaining("wrong password");
  }

  @Test
  void saysWhyItCouldNotBeOpened() {
    var full = client.exec("a");
    link.only(Open.class)
        .reply(new SessionReply.Rejected<>(SessionReply.RejectionCause.TOO_MANY_SESSIONS));
    assertThat(rejectionOf(full)).isEqualTo(ErrorCodes.TOO_MANY_SESSIONS);

    var denied = client.exec("a");
    link.only(Open.class).fail(RefusedException.denied("wrong password"));
    assertThat(failureOf(denied)).isInstanceOf(RefusedException.class);

    var unanswered = client.exec("a", MINUTE);
    clock.advance(45_000);
    assertThat(rejectionOf(unanswered)).isEqualTo(ErrorCodes.NO_SESSION);

    link.hasOtherMembers = false;
    var stopped = client.exec("a");
    link.only(Open.class).fail(rejected(ErrorCodes.STOPPED));
    assertThat(rejectionOf(stopped)).isEqualTo(ErrorCodes.STOPPED);
  }

  @Test
  void goesOnWhenAListenerThrowsOrLeaves() {
    var session = open();
    session.onStatus(
        status -> {
          throw new IllegalStateException("a bug");
        });
    session.onStatus(heard::add).close();
    session.onStatus(heard::add);
    clock.advance(SAFE_MILLIS);

    assertThat(heard).containsExactly(SAFE, SAFE, JEOPARDY);
  }

  @Test
  void endsInAnotherClusterAndRepeatsNothingThere() {
    var session = open();
    var result = client.exec("a");
    link.only(Exec.class).fail(FakeLink.lost());
    link.onOtherCluster.run();
    clock.advance(60_000);

    assertThat(session.end().orElseThrow()).hasMessageContaining("another cluster");
    assertThat(failureOf(result))
        .returns(ErrorCodes.OTHER_CLUSTER, it -> ((PaxosException) it).code());
    assertThat(unknownCodeOf(result)).isEqualTo(ErrorCodes.OTHER_CLUSTER);
    assertThat(link.proposals).hasSize(2);
  }

  @Test
  void isEndedBeforeTheClusterIsAskedToCloseIt() {
    var session = open();
    var closed = client.closeAsync();
    assertThat(session.status()).isEqualTo(ENDED);
    assertThat(closed).isNotDone();

    link.only(Close.class).reply(new SessionReply.Closed<>());
    client.close();

    assertThat(closed).isCompleted();
    assertThat(link.closes).isEqualTo(1);
    assertThat(clock.timers()).isZero();
    assertThat(rejectionOf(client.exec("a"))).isEqualTo(ErrorCodes.STOPPED);
    assertThat(rejectionOf(client.query("a"))).isEqualTo(ErrorCodes.STOPPED);
  }

  @Test
  void closesWithinTwoSecondsAndTellsEachCommandItsOutcome() {
    open();
    var sent = client.exec("a");
    link.only(Exec.class).fail(FakeLink.lost());
    var closed = client.closeAsync();
    clock.advance(2000);

    assertThat(closed).isCompleted();
    assertThat(unknownCodeOf(sent)).isEqualTo(ErrorCodes.STOPPED);
  }

  @Test
  void staysClosedIfItWasStillOpening() {
    var waiting = client.exec("a");
    assertThat(client.closeAsync()).isCompleted();
    link.only(Open.class).reply(new SessionReply.Opened<>(ID, 10_000, WINDOW));

    assertThat(rejectionOf(waiting)).isEqualTo(ErrorCodes.STOPPED);
    assertThat(client.session().status()).isEqualTo(ENDED);
    assertThat(clock.timers()).isZero();
  }
}
