package io.github.multipaxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionReply.Opened;
import io.github.multipaxos.session.SessionReply.Rejected;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import io.github.multipaxos.session.SessionReply.ResultDropped;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WideRequestsTest {

  /** Room for ten sessions, and for about 50 results beyond their own windows. */
  private static final SessionLimits LIMITS = new SessionLimits(2 * 10 * 1152, 20, 4, 60_000);

  private static final int WIDE = 256;

  private final List<String> applied = new ArrayList<>();
  private final OwningSessions<String, String> sessions = echoing(applied);
  private long slot;

  private static OwningSessions<String, String> echoing(List<String> applied) {
    var echo =
        new OwningStateMachine<String, String>() {
          @Override
          public String apply(String command, Moment at) {
            applied.add(command);
            return command;
          }

          @Override
          public Snapshot snapshot() {
            return out -> {};
          }

          @Override
          public void restore(InputStream in) {}
        };
    return new OwningSessions<>(echo, Codec.strings(), LIMITS);
  }

  private SessionReply<String> apply(SessionRequest<String> request) {
    return sessions.apply(request, new Moment(++slot, 1)).reply();
  }

  private SessionId open() {
    return ((Opened<String>) apply(SessionRequest.of(0, new SessionCommand.Open<>(1000))))
        .session();
  }

  private static SessionRequest<String> wide(SessionId id, long sequence, long acknowledged) {
    String command = id + "/" + sequence + (sequence % 7 == 0 ? "!".repeat(20) : "");
    return SessionRequest.wide(0, new Exec<>(id, sequence, acknowledged, command));
  }

  private static byte[] bytesOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }

  @Test
  void reach64TimesAsFarAsOthersAndShareTheirNumbers() {
    SessionId id = open();
    var tooFar = new Rejected<String>(RejectionCause.TOO_MANY_IN_FLIGHT);
    var narrow = SessionRequest.of(0, new Exec<>(id, WIDE, 0, "once"));

    assertThat(apply(narrow)).isEqualTo(tooFar);
    assertThat(apply(wide(id, WIDE + 1, 0))).isEqualTo(tooFar);
    assertThat(apply(wide(id, WIDE, 0))).isEqualTo(new Applied<>(id + "/256"));
    assertThat(apply(narrow)).isEqualTo(new Applied<>(id + "/256"));
    assertThat(applied).hasSize(1);
  }

  @Test
  void stayWithinTheLimitOfBytesAndLoseTheOldestResultsFirst() throws IOException {
    List<SessionId> ids = new ArrayList<>();
    for (int i = 0; i < LIMITS.maxSessions(); i++) {
      ids.add(open());
      for (int sequence = 1; sequence <= WIDE; sequence++) {
        apply(wide(ids.get(i), sequence, 0));
      }
    }

    assertThat(bytesOf(sessions.snapshot()).length).isLessThan((int) LIMITS.maxBytes() / 4);
    assertThat(apply(wide(ids.get(0), WIDE, 0))).isInstanceOf(ResultDropped.class);
    assertThat(apply(wide(ids.get(9), 1, 0))).isInstanceOf(ResultDropped.class);
    assertThat(apply(wide(ids.get(9), WIDE - 30, 0))).isInstanceOf(Applied.class);
    assertThat(applied).hasSize(10 * WIDE);
  }

  @Test
  void areAppliedOnceInAnyOrderAndAlikeAfterARestore() throws IOException {
    Random random = new Random(1);
    List<SessionId> ids = List.of(open(), open(), open());
    long[] acknowledged = new long[3];
    var restored = echoing(new ArrayList<>());

    for (int step = 0; step < 10_000; step++) {
      if (step % 100 == 0) {
        byte[] snapshot = bytesOf(sessions.snapshot());
        assertThat(step == 0 ? snapshot : bytesOf(restored.snapshot())).isEqualTo(snapshot);
        restored.restore(new ByteArrayInputStream(snapshot));
      }
      int client = random.nextInt(3);
      acknowledged[client] += random.nextInt(20) == 0 ? random.nextInt(30) : 0;
      long sequence = acknowledged[client] + 1 + random.nextInt(100);
      var request = wide(ids.get(client), sequence, acknowledged[client]);
      String command = ((Exec<String>) request.command().orElseThrow()).command();

      var reply = apply(request);

      assertThat(restored.apply(request, new Moment(slot, 1)).reply()).isEqualTo(reply);
      assertThat(reply).isIn(new Applied<>(command), new ResultDropped<>());
      assertThat(applied.lastIndexOf(command)).isNotNegative();
    }
    assertThat(applied).doesNotHaveDuplicates();
  }

  @Test
  void areSkippedAndCheckedLikeTheirOtherForm() {
    Codec<SessionRequest<String>> codec =
        SessionRequest.codec(
            new Codec<>() {
              @Override
              public byte[] encode(String command) {
                return Codec.strings().encode(command);
              }

              @Override
              public String decode(ByteBuffer bytes) {
                return Codec.strings().decode(bytes);
              }

              @Override
              public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
                return bytes -> Optional.of(decode(bytes));
              }
            });
    SessionId id = new SessionId(1, 0);
    byte[] first = codec.encode(SessionRequest.wide(5, new Exec<>(id, 90, 0, "bad")));
    byte[] retry = codec.encode(SessionRequest.of(5, new Exec<>(id, 90, 89, "bad")));

    assertThat(codec.retryKey(ByteBuffer.wrap(first)))
        .isPresent()
        .isEqualTo(codec.retryKey(ByteBuffer.wrap(retry)));
    assertThat(codec.checkAgainst(Set.of()).apply(ByteBuffer.wrap(first))).contains("bad");
  }
}
