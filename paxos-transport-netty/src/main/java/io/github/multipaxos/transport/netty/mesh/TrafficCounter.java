package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.spi.Traffic;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes exchanged with a peer. Only the event loop updates the counters; any thread may
 * read them.
 */
final class TrafficCounter {

  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong received = new AtomicLong();

  void sent(int bytes) {
    sent.lazySet(sent.get() + bytes); // single writer, so no atomic add is needed
  }

  void received(int bytes) {
    received.lazySet(received.get() + bytes);
  }

  Traffic read() {
    return new Traffic(sent.get(), received.get());
  }
}
