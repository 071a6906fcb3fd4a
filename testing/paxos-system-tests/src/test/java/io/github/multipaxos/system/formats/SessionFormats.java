package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.node.state.NodeFormats;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionCommand.Close;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionCommand.Plain;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionReply.Closed;
import io.github.multipaxos.session.SessionReply.KeptAlive;
import io.github.multipaxos.session.SessionReply.Opened;
import io.github.multipaxos.session.SessionReply.Rejected;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import io.github.multipaxos.session.SessionReply.ResultDropped;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The commands, the snapshot and the hashes of sessions. Their replies are only hashed. */
final class SessionFormats {

  private static final SessionLimits LIMITS = new SessionLimits(1 << 20, 10, 8, 90_000);
  private static final SessionId FIRST = new SessionId(40, 0);
  private static final SessionId SECOND = new SessionId(40, 1);

  private SessionFormats() {}

  static List<Format> all() {
    return List.of(commands(), snapshot(), hashes());
  }

  private static Format commands() {
    return new Format("session-command", number("SessionCodec", "VERSION"))
        .covering(SessionCommand.class)
        .values(
            SessionCommand.codec(Codec.strings()),
            new Plain<>("plain"),
            new Open<>(60_000),
            new Exec<>(SECOND, 7, 5, "once"),
            new KeepAlive<>(SECOND),
            new Close<>(SECOND));
  }

  private static Format snapshot() {
    return new Format("session-snapshot", number("SessionSnapshot", "FORMAT"))
        .example("sessions", () -> Values.bytesOf(filled().snapshot()), SessionFormats::continues);
  }

  private static int number(String owner, String constant) {
    return Format.number(Format.beside(SessionMachine.class, owner), constant);
  }

  private static SessionMachine<String, String> empty() {
    return new SessionMachine<>(new Concatenation(), Codec.strings(), LIMITS);
  }

  /** Returns sessions with an acknowledged result, a kept one, and one that is too long to keep. */
  private static SessionMachine<String, String> filled() {
    SessionMachine<String, String> machine = empty();
    machine.apply(new Open<>(60_000), new Moment(40, TIME_MILLIS));
    machine.apply(new Open<>(30_000), new Moment(40, TIME_MILLIS));
    machine.apply(new Exec<>(FIRST, 1, 0, "a"), new Moment(41, TIME_MILLIS + 1));
    machine.apply(new Exec<>(FIRST, 2, 1, "b"), new Moment(42, TIME_MILLIS + 2));
    machine.apply(new Exec<>(FIRST, 4, 1, " is too long"), new Moment(43, TIME_MILLIS + 3));
    return machine;
  }

  private static void continues(byte[] snapshot) throws IOException {
    SessionMachine<String, String> machine = empty();
    machine.restore(new ByteArrayInputStream(snapshot));

    assertThat(machine.tableDigest()).isEqualTo(filled().tableDigest());
    assertThat(machine.sessions()).isEqualTo(2);
    Moment later = new Moment(44, TIME_MILLIS + 45_000);
    assertThat(
            List.of(
                machine.apply(new Exec<>(FIRST, 1, 0, "a"), later),
                machine.apply(new Exec<>(FIRST, 2, 1, "b"), later),
                machine.apply(new Exec<>(FIRST, 4, 1, " is too long"), later),
                machine.apply(new Exec<>(FIRST, 3, 1, "!"), later),
                machine.apply(new KeepAlive<>(SECOND), later)))
        .containsExactly(
            new Rejected<>(RejectionCause.ALREADY_ACKNOWLEDGED),
            new Applied<>("ab"),
            new ResultDropped<>(),
            new Applied<>("ab is too long!"),
            new Rejected<>(RejectionCause.EXPIRED));
  }

  /** The digest's version is the application's, so only the library's number can cover it. */
  private static Format hashes() {
    List<SessionReply<String>> replies =
        new ArrayList<>(
            List.of(
                new Applied<>("ab"),
                new ResultDropped<>(),
                new Opened<>(SECOND, 60_000, 8),
                new KeptAlive<>(),
                new Closed<>()));
    for (RejectionCause cause : RejectionCause.values()) {
      replies.add(new Rejected<>(cause));
    }
    return new Format("session-hash", NodeFormats.HASH_VERSION)
        .covering(SessionReply.class)
        .containing(replies)
        .computed("replies", () -> NodeFormats.hashesOf(replies))
        .computed("digest", () -> Codec.longs().encode(filled().digest()));
  }
}
