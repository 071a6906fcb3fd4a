package io.github.multipaxos.benchmarks.overload;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import java.util.concurrent.TimeUnit;

/** Holds each message back on the event loop, so that a round trip takes 80 ms. */
final class LongLine extends ForwardingTransport {

  private static final long ONE_WAY_MILLIS = 40;

  LongLine(Transport transport) {
    super(transport);
  }

  @Override
  public void send(NodeId to, Message message) {
    Runnable send =
        () -> {
          super.send(to, message);
          super.flush();
        };
    var _ = eventLoop().orElseThrow().schedule(send, ONE_WAY_MILLIS, TimeUnit.MILLISECONDS);
  }
}
