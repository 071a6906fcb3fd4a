package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // captures the log
class AcceptErrorsTest {

  @Test
  void keepsNettyFromLoggingOnTheEventLoop() {
    RateLimitedLog log =
        new RateLimitedLog(
            AsyncLogger.of(NettyTransport.class), Duration.ofSeconds(30), System::nanoTime);
    EmbeddedChannel channel = new EmbeddedChannel(new AcceptErrors(NodeId.of(1), log));
    try (LogCapture capture = LogCapture.begin()) {
      channel.pipeline().fireExceptionCaught(new IOException("Too many open files"));

      channel.checkException(); // throws what reached Netty
      assertThat(capture.lines("Too many open files")).hasSize(1);
    }
  }
}
