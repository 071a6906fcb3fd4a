package io.github.multipaxos.examples.sockets;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.conformance.TransportConformance;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("full")
class SocketsConformanceTest implements TransportConformance {

  @Override
  public Members newMembers(int count) {
    return Loopback.members(count);
  }

  @Override
  public Transport newTransport() throws IOException {
    return Transport.over(new Sockets());
  }

  /** 16 MiB in the queue, and what the system buffers on both sides. */
  @Override
  public long maxBufferedBytes() {
    return 48L << 20;
  }
}
