package io.github.multipaxos.testkit.node;

import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;

/** Closes, and throws. */
final class BadlyClosingTransport extends ForwardingTransport {

  BadlyClosingTransport(Transport transport) {
    super(transport);
  }

  @Override
  public void close() {
    super.close();
    throw new IllegalStateException("the transport cannot be closed");
  }
}
