package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only Linux has several loopback addresses, and ignores attempts while a backlog is full. */
@EnabledOnOs(OS.LINUX)
class MovedPeerTest {

  private static final NettyOptions PATIENT =
      NettyOptions.builder()
          .connectTimeout(Duration.ofMinutes(10))
          .handshakeTimeout(Duration.ofMinutes(10))
          .build();

  @ParameterizedTest(name = "{0}")
  @CsvSource({"while it connects, 8", "while it waits for the handshake, 0"})
  void leavesASilentAddressThatTheNameHasLost(String when, int backlog) throws Exception {
    int port = Loopback.freePort();
    Members members = Members.parse("1=127.0.0.1:" + Loopback.freePort() + ",2=two:" + port);
    List<SocketChannel> waiting = new ArrayList<>();
    try (ServerSocket old = listen(3, port);
        ServerSocket moved = listen(4, port);
        TestNode receiver = TestNode.join(Loopback.members(1), PATIENT, 1)) {
      for (int i = 0; i < backlog; i++) {
        SocketChannel channel = SocketChannel.open();
        waiting.add(channel);
        channel.configureBlocking(false);
        channel.connect(old.getLocalSocketAddress());
      }
      AtomicInteger lookups = new AtomicInteger();
      Resolver.Lookup names =
          host ->
              new InetAddress[] {(lookups.getAndIncrement() == 0 ? old : moved).getInetAddress()};
      Network one =
          new Network(
              PATIENT,
              TestNode.identity(1, 10, 1),
              members,
              new TestMemory(),
              receiver,
              names,
              null);
      try {
        one.dial();

        try (Socket attempt = moved.accept()) {
          assertThat(attempt.getInputStream().read()).as("a hello").isNotNegative();
          assertThat(one.problem(NodeId.of(2)).orElseThrow().toString())
              .as(when)
              .contains("the name has lost the address 127.0.0.3");
        }
      } finally {
        one.close();
      }
    } finally {
      for (SocketChannel channel : waiting) {
        channel.close();
      }
    }
  }

  private static ServerSocket listen(int host, int port) throws IOException {
    ServerSocket socket =
        new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}));
    socket.setSoTimeout(30_000);
    return socket;
  }
}
