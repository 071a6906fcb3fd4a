package io.github.multipaxos.testkit.node;

import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;

/** An older custom transport, which exchanges no cluster ids. A new cluster stays at level 1. */
final class WithoutIds extends ForwardingTransport {

  WithoutIds(Transport transport) {
    super(transport);
  }

  @Override
  public boolean exchangesClusterIds() {
    return false;
  }
}
