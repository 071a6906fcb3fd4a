package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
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
}
