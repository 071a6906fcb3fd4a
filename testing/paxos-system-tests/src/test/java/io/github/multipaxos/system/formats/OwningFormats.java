package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.node.state.NodeFormats;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionCommand.Close;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionCommand.Plain;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionReply.KeptAlive;
import io.github.multipaxos.session.SessionReply.Rejected;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import io.github.multipaxos.session.SessionReply.ResultDropped;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The commands, the snapshot and the hashes of sessions that own things. */
final class OwningFormats {

  private static final SessionLimits LIMITS = new SessionLimits(1 << 20, 100, 8, 90_000);
  private static final SessionId FIRST = new SessionId(40, 0);
  private static final SessionId SECOND = new SessionId(40, 1);
  private static final long KEY = 0x8102030405060708L;

  /** The snapshot begins with "OWN" and the digit of its number. */
  private static final int OWN_0 = 0x4f574e30;

  private OwningFormats() {}

  private record Owner(Concatenation text) implements OwningStateMachine<String, String> {
    @Override
    public String apply(String command, Moment at) {
      return text.apply(command, at);
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      text.apply("-" + session.index(), at);
    }

    @Override
    public long digest() {
      return text.digest();
    }

    @Override
    public Snapshot snapshot() {
      return text.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      text.restore(in);
    }
  }

  static List<Format> all() {
    return List.of(requests(), wideRequests(), snapshot(), wideSnapshot(), hashes());
  }

  private static int number(String owner, String constant) {
    return Format.number(Format.beside(OwningSessions.class, owner), constant);
  }

  private static Format requests() {
    Codec<SessionRequest<String>> codec = SessionRequest.codec(Codec.strings());
    return new Format("session-request", number("SessionCodec", "VERSION"))
        .value("Tick", codec, SessionRequest.tick())
        .value("Plain", codec, SessionRequest.of(0, new Plain<>("plain")))
        .value("Open", codec, SessionRequest.of(KEY, new Open<>(60_000)))
        .value("Exec", codec, SessionRequest.of(KEY, new Exec<>(SECOND, 7, 5, "once")))
        .value("KeepAlive", codec, SessionRequest.of(KEY, new KeepAlive<>(SECOND)))
        .value("Close", codec, SessionRequest.of(KEY, new Close<>(SECOND)));
  }

  private static Format snapshot() {
    return new Format(
            "owning-snapshot",
            number("OwningSessions", "FORMAT") - OWN_0,
            number("SessionSnapshot", "FORMAT"))
        .example("sessions", () -> Values.bytesOf(filled().snapshot()), OwningFormats::continues);
  }

  private static Format wideRequests() {
    return new Format("wide-request", number("SessionCodec", "VERSION"))
        .value("Exec", SessionRequest.codec(Codec.strings()), wide(500, "once"));
  }

  private static SessionRequest<String> wide(long sequence, String command) {
    return SessionRequest.wide(KEY, new Exec<>(FIRST, sequence, 0, command));
  }

  /** Has results that are too large to store, of more commands than a session has entries for. */
  private static Format wideSnapshot() {
    return new Format(
            "owning-snapshot",
            number("OwningSessions", "FORMAT") - OWN_0,
            number("SessionSnapshot", "WIDE_FORMAT"))
        .example(
            "wide",
            () -> {
              OwningSessions<String, String> machine = filled();
              for (int sequence = 3; sequence <= 21; sequence += 2) {
                machine.apply(wide(sequence, "w".repeat(100)), new Moment(42, TIME_MILLIS + 9000));
              }
              return Values.bytesOf(machine.snapshot());
            },
            snapshot -> {
              OwningSessions<String, String> machine = empty();
              machine.restore(new ByteArrayInputStream(snapshot));
              Moment at = new Moment(43, TIME_MILLIS + 9000);

              assertThat(machine.apply(wide(21, "w"), at).reply()).isEqualTo(new ResultDropped<>());
              assertThat(machine.apply(wide(20, "x"), at).reply())
                  .isEqualTo(new Applied<>("a" + "w".repeat(1000) + "x"));
            });
  }

  private static OwningSessions<String, String> empty() {
    return new OwningSessions<>(new Owner(new Concatenation()), Codec.strings(), LIMITS);
  }

  /** Returns two sessions, of which the second has 100 ms left after a step of the wall clocks. */
  private static OwningSessions<String, String> filled() {
    OwningSessions<String, String> machine = empty();
    machine.apply(SessionRequest.of(KEY, new Open<>(60_000)), new Moment(40, TIME_MILLIS));
    machine.apply(SessionRequest.of(2, new Open<>(600)), new Moment(40, TIME_MILLIS));
    machine.apply(exec(KEY, 1, "a"), new Moment(41, TIME_MILLIS + 9000));
    return machine;
  }

  private static SessionRequest<String> exec(long key, long sequence, String command) {
    return SessionRequest.of(key, new Exec<>(FIRST, sequence, 0, command));
  }

  private static void continues(byte[] snapshot) throws IOException {
    OwningSessions<String, String> machine = empty();
    machine.restore(new ByteArrayInputStream(snapshot));

    long expiry = TIME_MILLIS + 9100;
    assertThat(machine.nextDeadlineMillis()).isEqualTo(expiry);
    assertThat(
            List.of(
                machine.apply(exec(KEY, 1, "a"), new Moment(42, expiry - 1)).reply(),
                machine.apply(exec(2, 2, "?"), new Moment(42, expiry - 1)).reply(),
                machine.apply(exec(KEY, 2, "b"), new Moment(42, expiry - 1)).reply(),
                machine.apply(exec(KEY, 3, "c"), new Moment(43, expiry)).reply()))
        .containsExactly(
            new Applied<>("a"),
            new Rejected<>(RejectionCause.EXPIRED),
            new Applied<>("ab"),
            new Applied<>("ab-1c"));
  }

  private static Format hashes() {
    List<SessionResponse<String>> responses =
        List.of(
            new SessionResponse<>(41, new Applied<>("ab")),
            new SessionResponse<>(42, new KeptAlive<>()));
    return new Format("owning-hash", NodeFormats.HASH_VERSION)
        .computed("responses", () -> NodeFormats.hashesOf(responses))
        .computed("digest", () -> Codec.longs().encode(filled().digest()));
  }
}
