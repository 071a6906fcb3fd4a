package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.Moment;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.OperationsSettings;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that has paxos-operations on its class path, as a fleet of one. */
class ReplicaStatusTest {

  private final String status = "127.0.0.1:" + Loopback.freePort();
  @TempDir private Path data;

  record Total(long value) {}

  static final class Sum extends RecordMachine<Total, Long, Long> {
    Sum() {
      super(new Total(0));
    }

    @Override
    public Long apply(Long command, Moment at) {
      setState(new Total(state().value() + command));
      return state().value();
    }
  }

  private Settings settings() throws IOException {
    Files.createFile(data.resolve(".volume"));
    Map<String, Object> fleet = Map.of("address", Loopback.fleetAddress(1), "self", 0, "size", 1);
    return Settings.of(
        Map.of(
            "fleet",
            fleet,
            "bootstrap",
            true,
            "data",
            data,
            "segment-bytes",
            "1m",
            "max-reconnect",
            "50ms",
            "status.listen",
            status));
  }

  private String get(String path) throws IOException {
    try (InputStream in = URI.create("http://" + status + path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void servesTheStatusUntilItIsClosed() throws IOException {
    try (var replica = Replica.start(new Sum(), settings())) {
      assertThat(replica.propose(2L, Duration.ofMinutes(1)).join()).isEqualTo(2);
      assertThat(get("/groups.txt")).isEqualTo("main\n");
    }

    assertThatIOException().isThrownBy(() -> get("/live"));
  }

  @Test
  void leavesTheAddressToAServerOfTheApplication() throws IOException {
    Settings settings = settings();

    try (var replica = Replica.start(new Sum(), settings);
        var own =
            OperationsServer.start(
                replica.node(), OperationsSettings.from(settings).orElseThrow())) {
      assertThat(own.page()).hasAuthority(status);
      assertThat(get("/status")).contains("\"slots\"").doesNotContain("\"groups\"");
    }
  }
}
