package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;

/** The Netty transport keeps every promise of its interface, over real sockets. */
class NettyTransportConformanceTest implements TransportConformance {

  @Override
  public Members newMembers(int count) {
    return Loopback.members(count);
  }

  @Override
  public Transport newTransport() {
    return NettyTransport.create();
  }

  /** 16 MiB that wait, 16 MiB encoded, and what the system buffers on both sides. */
  @Override
  public long maxBufferedBytes() {
    return 64L << 20;
  }
}
