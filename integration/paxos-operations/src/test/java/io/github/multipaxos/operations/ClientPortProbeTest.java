package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The chart's readiness probe also works for a program that passes no settings to the server. */
class ClientPortProbeTest {

  private final InetAddress local = InetAddress.getLoopbackAddress();

  @Test
  void awaitsThePortThatTheEnvironmentNames() throws IOException {
    try (Socket bound = new Socket();
        ServerSocket open = new ServerSocket(0, 1, local)) {
      bound.bind(new InetSocketAddress(local, 0)); // Nobody listens on this port.

      assertThat(probeOf(bound.getLocalPort()).holdsBack("serving", local)).isTrue();
      assertThat(probeOf(bound.getLocalPort()).holdsBack("", local)).isFalse();
      assertThat(probeOf(open.getLocalPort()).holdsBack("serving", local)).isFalse();
    }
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
