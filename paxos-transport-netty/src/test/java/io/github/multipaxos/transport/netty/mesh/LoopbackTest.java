package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

class LoopbackTest {

  private static List<Integer> ports(int count) {
    return Stream.generate(Loopback::freePort).limit(count).toList();
  }

  @Test
  void returnsDistinctPortsEvenIfNobodyListensOnThem() {
    assertThat(ports(300)).doesNotHaveDuplicates();
  }

  @Test
  void staysBelowTheEphemeralRange() {
    assertThat(ports(10)).allMatch(port -> port >= 10_000 && port <= 32_767);
  }

  @Test
  @EnabledIfSystemProperty(named = "multipaxos.loopback.fork", matches = ".*")
  void staysInTheRangeOfItsFork() {
    int size = (32_768 - 10_000) / 16;
    int first = 10_000 + Integer.getInteger("multipaxos.loopback.fork") % 16 * size;

    assertThat(ports(size + 1)).allMatch(port -> port >= first && port < first + size);
  }

  @Test
  void skipsAPortInUse() throws IOException {
    int next = Loopback.freePort() + 1;
    try (ServerSocket taken = new ServerSocket(next, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(ports(2)).doesNotContain(taken.getLocalPort());
    } catch (BindException usedByAnotherProcess) {
      assertThat(ports(2)).doesNotContain(next);
    }
  }
}
