package io.github.multipaxos.testkit.node;

import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.proxy.Decorator;

/** Closes, and throws. */
final class BadlyClosingTransport extends Decorator<Transport> {

  BadlyClosingTransport(Transport transport) {
    super(transport);
  }

  public void close() {
    target.close();
    throw new IllegalStateException("the transport cannot be closed");
  }
}
