package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the status port of a host that an application builds itself. */
class HostStatusPortTest {

  private final String address = "127.0.0.1:" + Loopback.freePort();
  @TempDir private Path directory;

  private Settings settings() {
    return Settings.of(
        Map.of(
            "id", 1, "members", Loopback.members(1), "data", directory, "status.listen", address));
  }

  private int codeOf(String path) throws IOException {
    var connection =
        (HttpURLConnection) URI.create("http://" + address + path).toURL().openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  @Test
  @SuppressWarnings("try") // The host is reached through its port.
  void opensAndClosesWithTheHost() throws IOException {
    try (var _ = PaxosHost.builder().settings(settings()).start()) {
      assertThat(codeOf("/live")).isEqualTo(200);
      assertThat(codeOf("/ready")).as("without a group").isEqualTo(503);
    }
    assertThatIOException().isThrownBy(() -> codeOf("/live"));
  }

  @Test
  void passesToAnApplicationThatServesTheSameSettings() throws IOException {
    Settings settings = settings();
    try (PaxosHost host = PaxosHost.builder().settings(settings).start()) {
      HostOperations.serve(host, settings).run();

      assertThatIOException().isThrownBy(() -> codeOf("/live"));
    }
  }
}
