package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** Owning sessions that get most commands as wide requests, so that a retry may change its form. */
final class WideSessions implements StateMachine<SessionCommand<String>, SessionReply<String>> {

  private final OwningSessions<String, String> sessions =
      new OwningSessions<>(new DuplicateDetector(), Codec.strings(), SessionTrial.LIMITS);

  @Override
  public SessionReply<String> apply(SessionCommand<String> command, Moment at) {
    SessionRequest<String> request =
        command instanceof SessionCommand.Exec<String> exec && at.slot() % 8 != 0
            ? SessionRequest.wide(0, exec)
            : SessionRequest.of(0, command);
    return sessions.apply(request, at).reply();
  }

  @Override
  public Snapshot snapshot() {
    return sessions.snapshot();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    sessions.restore(in);
  }

  @Override
  public long digest() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try {
      snapshot().writeTo(all);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Arrays.hashCode(all.toByteArray());
  }
}
