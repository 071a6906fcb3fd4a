package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // a process that another test starts holds a copy of the socket for a moment
class HttpListenerCloseTest {

  /** The loop is still busy with its start when it is told to end. */
  @Test
  void releasesItsPortEveryTime() {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Loopback.freePort());

    for (int round = 0; round < 200; round++) {
      assertThatCode(() -> openAndClose(address)).as("round %d", round).doesNotThrowAnyException();
    }
  }

  private static void openAndClose(InetSocketAddress address) throws IOException {
    try (var listener =
        new HttpListener(
            HttpListener.Kind.STATUS,
            address,
            Optional.empty(),
            Duration.ofSeconds(10),
            Runnable::run)) {
      listener.start(Exchange::abort);
    }
  }
}
