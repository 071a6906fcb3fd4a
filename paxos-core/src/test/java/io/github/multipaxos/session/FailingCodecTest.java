package io.github.multipaxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionReply.ResultDropped;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** Sessions whose codec of results fails. */
class FailingCodecTest {

  private static final Moment AT = new Moment(1, 1);
  private static final SessionCommand<String> EXEC =
      new SessionCommand.Exec<>(new SessionId(1, 0), 1, 0, "a");
  private static final Codec<String> NO_ENCODING =
      Codec.of(
          it -> {
            throw broken();
          },
          bytes -> "");

  private final Tally tally = new Tally();

  /** Has a digest, without which the sessions have none. */
  private static final class Echo implements StateMachine<String, String> {
    @Override
    public String apply(String command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public long digest() {
      return 1;
    }
  }

  private static RuntimeException broken() {
    return new IllegalStateException("a broken codec");
  }

  private static SessionMachine<String, String> opened(
      StateMachine<String, String> tally, Codec<String> results) {
    var machine = new SessionMachine<>(tally, results, Replicated.LIMITS);
    machine.apply(new SessionCommand.Open<>(1_000), AT);
    return machine;
  }

  @Test
  void applyACommandOnceWhoseResultCannotBeEncoded() throws IOException {
    var machine = opened(tally, NO_ENCODING);

    SessionReply<String> first = machine.apply(EXEC, AT);
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.snapshot().writeTo(snapshot);
    var restored = opened(new Tally(), NO_ENCODING);
    restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));

    assertThat(LostResults.failureOf(first))
        .hasMessageContainingAll("was applied", "a broken codec");
    assertThat(machine.apply(EXEC, AT)).isEqualTo(new ResultDropped<>());
    assertThat(restored.apply(EXEC, AT)).isEqualTo(new ResultDropped<>());
    assertThat(restored.tableDigest()).isEqualTo(machine.tableDigest());
    assertThat(tally.applied()).isOne();
  }

  @Test
  void agreeWithAReplicaWhoseCodecIsCorrected() {
    var broken = opened(new Echo(), NO_ENCODING);
    var corrected = opened(new Echo(), Codec.strings());

    SessionReply<String> lost = broken.apply(EXEC, AT);
    SessionReply<String> kept = corrected.apply(EXEC, AT);

    assertThat(kept).isEqualTo(lost).isEqualTo(new Applied<>("a"));
    assertThat(LostResults.failureOf(kept)).isNull();
    assertThat(corrected.digest())
        .isEqualTo(broken.digest())
        .isNotEqualTo(SessionMachine.NO_DIGEST);
  }

  @Test
  void dropAStoredResultThatCannotBeDecoded() {
    var machine =
        opened(
            tally,
            Codec.of(
                Codec.strings()::encode,
                it -> {
                  throw broken();
                }));
    machine.apply(EXEC, AT);

    SessionReply<String> retried = machine.apply(EXEC, AT);

    assertThat(retried).isEqualTo(new ResultDropped<>());
    assertThat(LostResults.failureOf(retried)).hasMessageContainingAll("decoded", "a broken codec");
    assertThat(tally.applied()).isOne();
  }
}
