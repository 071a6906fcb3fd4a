package io.github.multipaxos.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoopbackTest {

  private static List<Integer> ports(int count) {
    return Stream.generate(Loopback::freePort).limit(count).toList();
  }

  @Test
  void returnsDistinctPortsEvenIfNobodyListensOnThem() {
    assertThat(ports(1_000)).doesNotHaveDuplicates();
  }

  @Test
  void skipsPortsInUseAndStaysBelowTheEphemeralRange() throws IOException {
    try (ServerSocket taken =
        new ServerSocket(Loopback.freePort(), 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(ports(23_000)) // more than the range has
          .doesNotContain(taken.getLocalPort())
          .allMatch(port -> port >= 10_000 && port <= 32_767);
    }
  }
}
