package io.github.multipaxos.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.session.SessionCommand.Close;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionCommand.Plain;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionReply.Opened;
import io.github.multipaxos.session.SessionReply.Rejected;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OwningSessionsTest {

  private static final long KEY = 77;
  private static final long HOUR = 3_600_000;
  private static final SessionReply<String> EXPIRED = new Rejected<>(RejectionCause.EXPIRED);

  private final Owner owner = new Owner();
  private final OwningSessions<String, String> sessions = around(owner);
  private long slot;
  private long millis = 1_700_000_000_000L;

  /** Records its calls, which are no part of its state. */
  private static final class Owner implements OwningStateMachine<String, String> {
    final List<String> calls = new ArrayList<>();
    final Tally tally = new Tally();
    long deadline = Timers.NONE;

    @Override
    public String apply(String command, Moment at) {
      calls.add(command);
      return tally.apply(command, at);
    }

    @Override
    public String apply(String command, SessionId session, Moment at) {
      return apply(command + " of " + session, at);
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      calls.add((hasExpired ? "expired " : "closed ") + session);
    }

    @Override
    public void onTime(Moment at) {
      if (deadline <= at.timeMillis()) {
        deadline = Timers.NONE;
        calls.add("due");
      }
    }

    @Override
    public long nextDeadlineMillis() {
      return deadline;
    }

    @Override
    public long digest() {
      return 1L + tally.applied();
    }

    @Override
    public Snapshot snapshot() {
      return tally.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      tally.restore(in);
    }
  }

  private static OwningSessions<String, String> around(Owner owner) {
    return new OwningSessions<>(owner, Codec.strings(), SessionLimits.defaults());
  }

  private SessionReply<String> apply(long key, SessionCommand<String> command) {
    var response = sessions.apply(SessionRequest.of(key, command), new Moment(++slot, millis));
    assertThat(response.slot()).isEqualTo(slot);
    return response.reply();
  }

  private SessionId open(long ttlMillis) {
    return ((Opened<String>) apply(KEY, new Open<>(ttlMillis))).session();
  }

  private void tickAfter(long passed) {
    millis += passed;
    sessions.apply(SessionRequest.tick(), new Moment(++slot, millis));
  }

  private static InputStream streamOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return new ByteArrayInputStream(out.toByteArray());
  }

  @Test
  void appliesACommandOnceAndNamesItsSession() {
    SessionId id = open(1000);
    SessionReply<String> first = apply(KEY, new Exec<>(id, 1, 0, "take"));

    assertThat(apply(KEY, new Exec<>(id, 1, 0, "take"))).isEqualTo(first);
    assertThat(apply(0, new Plain<>("plain"))).isEqualTo(new Applied<>("plain#2"));
    assertThat(owner.calls).containsExactly("take of " + id, "plain");
  }

  @Test
  void ticksUntilASilentSessionExpiresAtItsTtl() {
    assertThat(sessions.nextDeadlineMillis()).isEqualTo(Timers.NONE);
    SessionId id = open(900);

    List<Long> waits = new ArrayList<>();
    while (sessions.nextDeadlineMillis() != Timers.NONE && waits.size() < 9) {
      long wait = sessions.nextDeadlineMillis() - millis;
      waits.add(wait);
      tickAfter(wait);
    }

    assertThat(waits).containsExactly(250L, 250L, 250L, 150L);
    assertThat(owner.calls).containsExactly("expired " + id);
  }

  @Test
  void chargesHalfASecondForAnOutageHoweverManyCommandsItsSlotHas() {
    open(1000);
    tickAfter(HOUR);
    sessions.apply(SessionRequest.tick(), new Moment(slot, millis));

    tickAfter(499);
    assertThat(sessions.sessions()).isEqualTo(1);
    tickAfter(1);
    assertThat(sessions.sessions()).isZero();
  }

  @Test
  void renewsByTheSessionClock() {
    SessionId id = open(600);
    tickAfter(HOUR);
    apply(KEY, new KeepAlive<>(id));
    tickAfter(HOUR);
    apply(KEY, new Exec<>(id, 1, 0, "x"));
    tickAfter(HOUR);

    assertThat(sessions.nextDeadlineMillis()).isEqualTo(millis + 100);
  }

  @Test
  void letsNoOtherKeyUseRenewOrCloseASession() {
    SessionId id = open(600);
    apply(KEY, new Exec<>(id, 1, 0, "secret"));
    tickAfter(500);

    assertThat(apply(KEY + 1, new Exec<>(id, 1, 0, "secret"))).isEqualTo(EXPIRED);
    assertThat(apply(KEY + 1, new KeepAlive<>(id))).isEqualTo(EXPIRED);
    assertThat(apply(KEY + 1, new Close<>(id))).isEqualTo(EXPIRED);
    tickAfter(100);
    assertThat(owner.calls).containsExactly("secret of " + id, "expired " + id);
    assertThat(SessionRequest.of(KEY, new Close<>(id)).toString()).doesNotContain("" + KEY);
  }

  @Test
  void reportsEachEndOnceAndBeforeTheCommandOfItsSlot() {
    SessionId closed = open(100);
    SessionId expired = open(100);
    apply(KEY, new Close<>(closed));
    assertThat(apply(KEY, new Close<>(closed))).isEqualTo(EXPIRED);
    millis += 100;
    apply(0, new Plain<>("next"));

    assertThat(apply(KEY, new Exec<>(expired, 1, 0, "late"))).isEqualTo(EXPIRED);
    assertThat(apply(KEY, new Close<>(expired))).isEqualTo(EXPIRED);
    assertThat(owner.calls).containsExactly("closed " + closed, "expired " + expired, "next");
  }

  @Test
  void servesTheDeadlinesOfTheWrappedMachineByTheReplicatedClock() {
    owner.deadline = millis + HOUR;
    assertThat(sessions.nextDeadlineMillis()).isEqualTo(millis + HOUR);
    tickAfter(HOUR);

    assertThat(owner.calls).containsExactly("due");
  }

  @Test
  void behavesTheSameAfterASnapshotOfAnyMoment() throws IOException {
    Random random = new Random(31);
    Codec<SessionRequest<String>> codec = SessionRequest.codec(Codec.strings());
    Owner copied = new Owner();
    OwningSessions<String, String> copy = around(copied);
    List<SessionId> ids = new ArrayList<>(List.of(new SessionId(1, 0)));
    for (int step = 0; step < 2000; step++) {
      millis += random.nextInt(20) == 0 ? HOUR : random.nextInt(200);
      Moment at = new Moment(++slot, millis);
      SessionId id = ids.get(Math.max(0, ids.size() - 1 - random.nextInt(4)));
      long key = random.nextInt(2);
      SessionRequest<String> request =
          switch (random.nextInt(6)) {
            case 0 -> SessionRequest.of(key, new Open<>(1 + random.nextInt(3000)));
            case 1 -> SessionRequest.of(key, new KeepAlive<>(id));
            case 2 -> SessionRequest.of(key, new Close<>(id));
            case 3 -> SessionRequest.tick();
            default -> SessionRequest.of(key, new Exec<>(id, 1 + random.nextInt(3), 0, "x"));
          };
      Snapshot before = sessions.snapshot();
      SessionResponse<String> response = sessions.apply(request, at);
      if (random.nextInt(5) == 0) {
        copy = around(copied);
        copy.apply(SessionRequest.of(9, new Open<>(5)), at); // which the snapshot replaces
        copy.restore(streamOf(before));
      }

      assertThat(copy.apply(codec.decode(ByteBuffer.wrap(codec.encode(request))), at))
          .isEqualTo(response);
      assertThat(copy.digest()).isEqualTo(sessions.digest());
      assertThat(copy.sessions()).isEqualTo(sessions.sessions());
      assertThat(copy.nextDeadlineMillis()).isEqualTo(sessions.nextDeadlineMillis());
      if (response.reply() instanceof Opened<String> opened) {
        ids.add(opened.session());
      }
    }

    assertThat(copied.calls).isEqualTo(owner.calls);
    assertThat(owner.calls.stream().filter(it -> !it.startsWith("x")))
        .doesNotHaveDuplicates()
        .hasSize(ids.size() - 1 - sessions.sessions());
  }

  @Test
  void refusesTheDataOfASessionMachine() {
    var plain = new SessionMachine<>(new Tally(), Codec.strings(), SessionLimits.defaults());
    byte[] command = SessionCommand.codec(Codec.strings()).encode(new Plain<>("x"));

    assertThatIOException()
        .isThrownBy(() -> sessions.restore(streamOf(plain.snapshot())))
        .withMessageContaining("new cluster");
    assertThatIOException().isThrownBy(() -> plain.restore(streamOf(sessions.snapshot())));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SessionRequest.codec(Codec.strings()).decode(ByteBuffer.wrap(command)))
        .withMessageContaining("new cluster");
  }
}
