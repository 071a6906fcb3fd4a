package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a client keeps while it reaches no server. */
class RemoteLinkTest {

  private static final Duration HOUR = Duration.ofHours(1);

  private final RemoteLink<String, String, String> link =
      new RemoteLink<>(
          Tally.SERVICE,
          new DialOptions(
              List.of(),
              Wire.ToServer.getDefaultInstance(),
              null,
              false,
              false,
              true,
              HOUR.toNanos(),
              host -> {
                throw new AssertionError("the link has not been started");
              },
              null));

  @AfterEach
  void close() {
    link.close();
  }

  private CompletableFuture<?> query(String query, Duration timeout) {
    return link.query(Consistency.LINEARIZABLE, query, timeout);
  }

  @ParameterizedTest
  @CsvSource({"10000, 1", "64, 1048576"})
  void limitsWaitingRequestsButNotKeepAlives(int count, int bytes) {
    String query = "q".repeat(bytes);
    var waiting = IntStream.range(1, count).mapToObj(i -> query(query, HOUR)).toList();
    // One that has timed out gives its room back.
    assertThat(Site.failure(query(query, Duration.ZERO))).hasMessageContaining("no member");
    var last = query(query, HOUR);

    var excess = query("q", Duration.ZERO);
    var keepAlive =
        link.propose(
            SessionRequest.of(7, new SessionCommand.KeepAlive<>(new SessionId(1, 0))),
            Duration.ZERO);

    assertThat(Site.failure(excess)).hasMessageContaining(count + " requests of this client");
    assertThat(Site.failure(keepAlive)).hasMessageContaining("no member");
    assertThat(waiting).noneMatch(CompletableFuture::isDone);
    assertThat(last).isNotDone();
  }
}
