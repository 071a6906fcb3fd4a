package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // captures the log
class ConnectTimeoutTest {

  private static final int MORE_THAN_THE_BACKLOG = 8;

  /** Linux does not answer further attempts while a socket's backlog is full. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void endsAnAttemptThatNobodyAnswers() throws Exception {
    Members members = Loopback.members(2);
    NettyOptions options = NettyOptions.builder().connectTimeout(Duration.ofMillis(123)).build();
    List<SocketChannel> waiting = new ArrayList<>();
    try (LogCapture log = LogCapture.begin();
        ServerSocket silent =
            new ServerSocket(TestMembers.port(members, 2), 1, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < MORE_THAN_THE_BACKLOG; i++) {
        waiting.add(connecting(silent));
      }

      try (TestNode one = TestNode.start(members, options, 1, 1)) {
        await()
            .atMost(Duration.ofSeconds(60))
            .until(() -> !log.lines("timed out after 123 ms").isEmpty());
        assertThat(one.isConnected(2)).isFalse();
      }
    } finally {
      for (SocketChannel channel : waiting) {
        channel.close();
      }
    }
  }

  private static SocketChannel connecting(ServerSocket to) throws IOException {
    SocketChannel channel = SocketChannel.open();
    channel.configureBlocking(false);
    channel.connect(new InetSocketAddress(to.getInetAddress(), to.getLocalPort()));
    return channel;
  }
}
