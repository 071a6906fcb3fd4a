package io.github.multipaxos.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.system.formats.Format;
import io.github.multipaxos.system.formats.Values;
import io.github.multipaxos.table.Table;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What a {@link TableMachine} stores about the calls of {@code onSessionEnd} that have thrown. */
public final class EndedSessionsFormat {

  private static final SessionId CLOSED = new SessionId(3, 1);
  private static final SessionId EXPIRED = new SessionId(4, 0);

  private EndedSessionsFormat() {}

  record State(Table<SessionId, Boolean> ends) {}

  /** In slot 5, it asks for a retry for a closed session, and fails for an expired one. */
  static final class Desk extends TableMachine<State, String, String> {
    @Override
    public String apply(String command, Moment at) {
      return command;
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      if (at.slot() == 5) {
        RefusedException refusal = new RefusedException("not now");
        throw hasExpired ? refusal : refusal.withRetryAfter(Duration.ofSeconds(1));
      }
      state().ends().put(session, hasExpired);
    }
  }

  public static List<Format> all() {
    return List.of(
        new Format("ended-sessions")
            .example(
                "snapshot", () -> Values.bytesOf(waiting().snapshot()), EndedSessionsFormat::goOn)
            .computed("digest", () -> String.valueOf(waiting().digest()).getBytes(UTF_8)));
  }

  private static ServedMachine<State, String, String> served() {
    Desk desk = new Desk();
    return new ServedMachine<>(desk, MachineTypes.of(desk));
  }

  private static ServedMachine<State, String, String> waiting() {
    var desk = served();
    desk.onSessionEnd(CLOSED, false, new Moment(5, Values.TIME_MILLIS, 1));
    desk.onSessionEnd(EXPIRED, true, new Moment(5, Values.TIME_MILLIS, 1));
    return desk;
  }

  private static void goOn(byte[] snapshot) throws IOException {
    var desk = served();
    desk.restore(new ByteArrayInputStream(snapshot));
    long due = Values.TIME_MILLIS + 1000;
    assertThat(desk.nextDeadlineMillis()).isEqualTo(due);

    desk.onTime(new Moment(6, due, 2));
    assertThat(desk.liveState().ends()).isEqualTo(Map.of(CLOSED, false));
    desk.onTime(new Moment(7, due, 2));
    assertThat(desk.liveState().ends()).isEqualTo(Map.of(CLOSED, false, EXPIRED, true));
  }
}
