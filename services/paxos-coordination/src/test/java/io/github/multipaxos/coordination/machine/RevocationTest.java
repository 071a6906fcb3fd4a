package io.github.multipaxos.coordination.machine;

import static io.github.multipaxos.coordination.machine.Replica.acquire;
import static io.github.multipaxos.coordination.machine.Replica.put;
import static io.github.multipaxos.coordination.machine.Replica.release;
import static io.github.multipaxos.coordination.machine.Replica.value;
import static io.github.multipaxos.coordination.machine.Replica.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.coordination.proto.Granted;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Reply.Status;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RevocationTest {

  private final Replica replica = new Replica();

  private static Request revoke(String name, long token) {
    return Request.newBuilder()
        .setName(name)
        .setRevoke(Request.Revoke.newBuilder().setToken(token))
        .build();
  }

  @Test
  void endsTheTokenAtOnceAndPassesThePermitOnWhenItsHolderHasConfirmed() throws IOException {
    long token = replica.apply(1, acquire("a", waiting(7, 1).setValue("v"))).getToken();
    replica.apply(2, acquire("a", waiting(1, 1)));

    assertThat(replica.apply(3, revoke("", token)).getStatus()).isEqualTo(Status.OK);
    replica.restore(replica.snapshot());

    assertThat(replica.isHeld(token)).isFalse();
    assertThat(replica.apply(1, put("k", value(1).setIfHeld(token))).getStatus())
        .isEqualTo(Status.NOT_HELD);
    Request.Builder leader = Request.newBuilder().setName("a");
    leader.getGetLeaderBuilder();
    assertThat(replica.query(leader).getLeader().getToken()).isZero();
    Request.Builder grants = Request.newBuilder();
    grants.getListGrantsBuilder().setSession("1-0");
    assertThat(replica.query(grants))
        .isEqualTo(
            Reply.newBuilder()
                .addRevoked(Granted.newBuilder().setAcquisition(7).setToken(token))
                .build());
    assertThat(replica.holders("a")).containsExactly("1-0");

    assertThat(replica.apply(1, release("a", 7)).getStatus()).isEqualTo(Status.NOT_HELD);

    assertThat(replica.holders("a")).containsExactly("2-0");
    assertThat(replica.machine.mayRenew(new SessionId(1, 0), new Moment(99, Long.MAX_VALUE)))
        .isTrue();
  }

  @Test
  void needsTheRightTokenAndName() {
    long token = replica.apply(1, acquire("a", waiting(1, 1))).getToken();

    assertThat(replica.apply(2, revoke("b", token)).getStatus()).isEqualTo(Status.NOT_HELD);
    assertThat(replica.apply(2, revoke("a", token + 1)).getStatus()).isEqualTo(Status.NOT_HELD);
    assertThat(replica.isHeld(token)).isTrue();
  }

  @Test
  void keepsTheLockDelayUnlessItIsRevokedToo() {
    long token =
        replica.apply(1, acquire("a", waiting(1, 2).setLockDelayMillis(60_000))).getToken();
    replica.apply(3, revoke("a", token));
    replica.apply(1, release("a", 1));
    replica.apply(1, acquire("a", waiting(1, 2)));
    replica.apply(2, acquire("a", waiting(1, 2)));
    assertThat(replica.holders("a")).containsExactly("1-0", "1-0");

    replica.apply(3, revoke("a", token));
    replica.pass(60_000);

    assertThat(replica.holders("a")).containsExactly("1-0", "2-0");
    assertThat(replica.apply(1, release("a", 1)).getStatus()).isEqualTo(Status.OK);
  }

  @Test
  void waitsForTheCommandVersion() {
    assertThatThrownBy(() -> CoordinationService.SERVICE.check(revoke("", 1), 1))
        .hasMessageContaining("needs command version 2");
    CoordinationService.SERVICE.check(revoke("", 1), replica.machine.newestCommandVersion());
  }

  @Test
  void aHolderThatDoesNotConfirmIsToldThatItsSessionIsOverBeforeThePermitPassesOn() {
    var sessions =
        new OwningSessions<>(
            replica.machine,
            CoordinationService.SERVICE.replies(),
            CoordinationService.SESSION_LIMITS);
    SessionId holder = new SessionId(1, 0);
    SessionId waiter = new SessionId(1, 1);
    apply(sessions, 0, new SessionCommand.Open<>(10_000));
    apply(sessions, 0, new SessionCommand.Open<>(3_600_000));
    apply(sessions, 0, new SessionCommand.Exec<>(holder, 1, 0, acquire("a", waiting(1, 1))));
    apply(sessions, 0, new SessionCommand.Exec<>(waiter, 1, 0, acquire("a", waiting(1, 1))));
    long token = replica.locks("a", "").getLocks(0).getHolders(0).getToken();
    apply(sessions, 0, new SessionCommand.Exec<>(waiter, 2, 0, revoke("", token)));

    for (long millis = 500; millis <= 15_000; millis += 500) {
      assertThat(apply(sessions, millis, new SessionCommand.KeepAlive<>(holder)))
          .isEqualTo(
              millis < 5_000
                  ? new SessionReply.KeptAlive<>()
                  : new SessionReply.Rejected<>(SessionReply.RejectionCause.EXPIRED));
      assertThat(replica.holders("a")).containsExactly(millis < 4_500 + 10_000 ? "1-0" : "1-1");
    }
  }

  private static SessionReply<Reply> apply(
      OwningSessions<Request, Reply> sessions, long millis, SessionCommand<Request> command) {
    return sessions
        .apply(SessionRequest.of(0, command), new Moment(1 + millis, 1_000_000 + millis, 2))
        .reply();
  }
}
