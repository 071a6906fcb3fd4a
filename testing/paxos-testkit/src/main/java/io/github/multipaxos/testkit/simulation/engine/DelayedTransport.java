package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the messages and connection events of each peer in order, after the {@link Delays} of
 * its link. The handshake itself takes no time. A link without delays works as if this class were
 * not there, and so never reports that a peer is gone.
 */
final class DelayedTransport extends ForwardingTransport {

  /** What is on its way from one peer. */
  private static final class Incoming {
    int count;
    long lastArrivalNanos;
  }

  private final Driver driver;
  private final Map<NodeId, Incoming> incoming = new HashMap<>();

  /** What waits for the node's back-pressure to end. Each item returns false to renew that. */
  private final Queue<BooleanSupplier> arrived = new ArrayDeque<>();

  private @Nullable NodeId id;
  private volatile boolean isPaused;
  private volatile boolean isClosed;

  DelayedTransport(Driver driver, Transport transport) {
    super(transport);
    this.driver = driver;
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    id = self.node();
    super.start(self, members, peers, receiver);
  }

  private NodeId id() {
    return Objects.requireNonNull(id, "the transport has not been started");
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    return carry(from, () -> super.receive(from, message));
  }

  @Override
  public void connected(NodeId peer) {
    report(peer, () -> super.connected(peer));
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    report(
        peer,
        () -> {
          super.disconnected(peer, reason);
          redial(peer);
        });
  }

  /** The refusal of a new connection takes a round trip. */
  private void redial(NodeId peer) {
    long roundTrip = driver.delays().roundTripNanos(id(), peer);
    if (roundTrip > 0) {
      driver.after(
          roundTrip,
          () -> {
            if (!isClosed && !driver.isRunning(peer)) {
              gone(peer);
            }
          });
    }
  }

  private void report(NodeId peer, Runnable event) {
    carry(
        peer,
        () -> {
          event.run();
          return true;
        });
  }

  private boolean carry(NodeId peer, BooleanSupplier item) {
    Incoming link = incoming.computeIfAbsent(peer, it -> new Incoming());
    long delay = driver.delays().drawLinkNanos(peer, id());
    if (delay == 0 && link.count == 0 && !isPaused) {
      return item.getAsBoolean();
    }
    link.count++;
    link.lastArrivalNanos = Math.max(link.lastArrivalNanos, driver.nanos() + delay);
    driver.after(
        link.lastArrivalNanos - driver.nanos(),
        () -> {
          arrived.add(
              () -> {
                link.count--;
                return item.getAsBoolean();
              });
          deliver();
        });
    return true;
  }

  private void deliver() {
    while (!isClosed && !isPaused && !arrived.isEmpty()) {
      isPaused = true; // the node may resume before it returns false
      if (arrived.remove().getAsBoolean()) {
        isPaused = false;
      }
    }
  }

  @Override
  public void resume() {
    super.resume();
    if (isPaused) {
      isPaused = false;
      driver.execute(this::deliver);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    super.close();
  }
}
