package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.port.OpenPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's readiness probe also works for a program that passes no settings to the server. */
class ClientPortProbeTest {

  private final InetAddress local = InetAddress.getLoopbackAddress();

  @Test
  void awaitsAServerOfTheLibraryOnThePortThatTheEnvironmentNames() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, local)) {
      int port = other.getLocalPort();
      ClientPortProbe probe = probeOf(port);
      assertThat(probe.holdsBack("serving", local)).as("beside another listener").isTrue();

      OpenPorts.add(new InetSocketAddress(local, port));
      assertThat(probe.holdsBack("serving", local)).isFalse();
      assertThat(probe.holdsBack("serving", InetAddress.ofLiteral("192.0.2.1")))
          .as("at the address of a pod, beside a server on loopback")
          .isTrue();

      OpenPorts.remove(new InetSocketAddress(local, port));
      assertThat(probe.holdsBack("serving", local)).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "serving, true",
    "serving=, true",
    "serving=true, true",
    "Serving=TRUE, true",
    "t=7&serving=1, true",
    "serving=false, false",
    "t=7, false",
    "'', false"
  })
  void readsTheParameterAsAFlag(String query, boolean isAsked) {
    assertThat(probeOf(1).holdsBack(query, local)).isEqualTo(isAsked);
  }

  @Test
  void awaitsNothingIfTheVariableIsMissingOrInvalid() {
    assertThat(new ClientPortProbe(Map.of()).holdsBack("serving", local)).isFalse();
    assertThat(new ClientPortProbe(Map.of("PAXOS_SERVE_LISTEN", "?")).holdsBack("serving", local))
        .isFalse();
  }

  private static ClientPortProbe probeOf(int port) {
    return new ClientPortProbe(Map.of("PAXOS_SERVE_LISTEN", "0.0.0.0:" + port));
  }
}
