package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionRequest;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that sends no ping, and a client with a patience of six hours. */
class ServerConnectionTest {

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private Duration now = Duration.ZERO;
  private long id;
  private final ServerConnection connection =
      new ServerConnection(
          channel,
          new Route(new Address("a", 1), true),
          null,
          new DialOptions(
              List.of(),
              Wire.ToServer.getDefaultInstance(),
              null,
              false,
              false,
              true,
              Duration.ofHours(6).toNanos(),
              SharedThreads.SYSTEM,
              null),
          new Indifferent(),
          () -> now.toNanos() + 1);

  private static final class Indifferent implements ServerConnection.Listener {
    @Override
    public void onWelcome(ServerConnection connection) {}

    @Override
    public void onCluster(ServerConnection connection, Wire.Cluster cluster) {}

    @Override
    public boolean accepts(ServerConnection connection, long floor, long slot) {
      return true;
    }

    @Override
    public void onProgress(ServerConnection connection) {}

    @Override
    public void onClosed(ServerConnection connection, Throwable why) {}
  }

  @BeforeEach
  void welcome() {
    connection.onFrame(
        Wire.ToClient.newBuilder()
            .setWelcome(Wire.Welcome.newBuilder().setMaxPayloadBytes(10))
            .build());
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private void answerEveryHour(int hours, boolean isWide) {
    for (int i = 0; i < hours; i++) {
      var exec = new SessionCommand.Exec<>(new SessionId(1, 0), ++id, 0, "add");
      var request = isWide ? SessionRequest.wide(1, exec) : SessionRequest.of(1, exec);
      connection.start(Call.of(Tally.SERVICE, request, Duration.ofDays(1)), 0, 0);
      pass(1);
      connection.onFrame(
          Wire.ToClient.newBuilder()
              .setReply(Wire.Reply.newBuilder().setId(id).setResult(ByteString.copyFromUtf8("1")))
              .build());
    }
  }

  private void pass(int hours) {
    now = now.plusHours(hours);
    connection.watchOver();
  }

  @Test
  void staysWhileTheResultsOfAWideWindowArrive() {
    answerEveryHour(20, true);
    assertThat(connection.isEnded()).isFalse();

    pass(3);
    pass(0); // its last chance

    assertThat(connection.isEnded()).isTrue();
  }

  @Test
  void leavesAMemberThatLagsAlthoughItAnswersOtherCommands() {
    answerEveryHour(7, false);

    assertThat(connection.isEnded()).isTrue();
  }

  private Call<?> query() {
    Call<?> call = Call.of(Tally.SERVICE, Consistency.LINEARIZABLE, "get", Duration.ofDays(9));
    connection.start(call, 0, 0);
    return call;
  }

  private void reportFirstQuery(long millis) {
    connection.onFrame(
        Wire.ToClient.newBuilder()
            .setRunning(Wire.Running.newBuilder().setId(1).setMillis(millis))
            .build());
  }

  private void missPingsWhileFirstQueryRuns(long millis) {
    pass(6);
    reportFirstQuery(millis);
    pass(0);
  }

  @ParameterizedTest
  @CsvSource({"CLOSING, DEADLINE", "'', QUERY_NOT_REPEATED"})
  void repeatsASlowQueryAfterAGoodbyeOnlyIfTheMemberStopsInGoodOrder(String said, String code) {
    Call<?> running = query();
    reportFirstQuery(5000);

    connection.onFrame(
        Wire.ToClient.newBuilder()
            .setGoodbye(
                Wire.Failure.newBuilder()
                    .setKind(Wire.Failure.Kind.REJECTED)
                    .setReason("STOPPED")
                    .setCode(said))
            .build());

    assertThat(codeOf(running)).isEqualTo(code);
  }

  private static String codeOf(Call<?> call) {
    assertThat(call.result).isCompletedExceptionally();
    return ((PaxosException) Site.failure(call.result)).code();
  }

  @Test
  void awaitsOnlyTheRunningQueryAndThenCloses() {
    Call<?> running = query();
    Call<?> behind = query();
    missPingsWhileFirstQueryRuns(3000);
    assertThat(codeOf(behind)).isEqualTo("DEADLINE");
    for (int i = 0; i < 5; i++) {
      pass(5);
      reportFirstQuery(4000);
    }

    connection.onFrame(
        Wire.ToClient.newBuilder()
            .setReply(Wire.Reply.newBuilder().setId(1).setResult(ByteString.EMPTY))
            .build());

    assertThat(running.result).isCompleted();
    assertThat(connection.isEnded()).isTrue();
  }

  @Test
  void closesAtTheDeadlineOfTheRunningQuery() {
    Call<?> running = query();
    missPingsWhileFirstQueryRuns(3000);

    running.onOverdue();

    assertThat(Site.failure(running.result)).hasMessageContainingAll("3000 ms", "client.timeout");
    assertThat(connection.isEnded()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"999, DEADLINE", "1000, QUERY_NOT_REPEATED"})
  void repeatsOnlyAQuickQueryWhoseReportsEnd(long millis, String code) {
    Call<?> running = query();
    missPingsWhileFirstQueryRuns(millis);
    assertThat(running.result).isNotDone();

    pass(6);
    pass(0);

    assertThat(codeOf(running)).isEqualTo(code);
    assertThat(connection.isEnded()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "999, REJECTED, STOPPED, STOPPED",
    "1000, REJECTED, STOPPED, QUERY_NOT_REPEATED",
    "1000, REJECTED, DEADLINE, QUERY_NOT_REPEATED",
    "1000, UNKNOWN, '', QUERY_NOT_REPEATED",
    "1000, REJECTED, TOO_LARGE, TOO_LARGE",
    "1000, INVALID, '', INVALID"
  })
  void repeatsNoSlowQueryThatFails(
      long millis, Wire.Failure.Kind kind, String reason, String code) {
    Call<?> running = query();
    reportFirstQuery(millis);

    var failure = Wire.Failure.newBuilder().setKind(kind).setReason(reason);
    connection.onFrame(
        Wire.ToClient.newBuilder()
            .setReply(Wire.Reply.newBuilder().setId(1).setFailure(failure))
            .build());

    assertThat(codeOf(running)).isEqualTo(code);
  }
}
