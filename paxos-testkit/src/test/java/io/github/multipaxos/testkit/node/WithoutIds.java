package io.github.multipaxos.testkit.node;

import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;

/**
 * Keeps a new cluster in its first epoch, as an older custom transport does. A test can then count
 * slots and epochs from the start, and knows who leads.
 */
final class WithoutIds extends ForwardingTransport {

  WithoutIds(Transport transport) {
    super(transport);
  }

  @Override
  public boolean exchangesClusterIds() {
    return false;
  }
}
