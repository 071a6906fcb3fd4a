package io.github.multipaxos.examples.local;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Traffic;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiPredicate;

/**
 * A transport that drops selected outgoing messages, as a real network may do with any message at
 * any time.
 */
public final class CuttableTransport implements Transport {

  private static final BiPredicate<NodeId, Message> NONE = (to, message) -> false;
  private static final BiPredicate<NodeId, Message> ALL = (to, message) -> true;

  private final Transport transport;
  private volatile BiPredicate<NodeId, Message> isDropped = NONE;

  /** Wraps a transport. */
  public CuttableTransport(Transport transport) {
    this.transport = transport;
  }

  /** Drops, from now on, all outgoing messages for which the predicate returns true. */
  public void dropIf(BiPredicate<NodeId, Message> isDropped) {
    this.isDropped = isDropped;
  }

  /** Drops all outgoing messages, so that the node appears dead to its peers. */
  public void cut() {
    isDropped = ALL;
  }

  /** Stops dropping messages. */
  public void heal() {
    isDropped = NONE;
  }

  @Override
  public void send(NodeId to, Message message) {
    if (!isDropped.test(to, message)) {
      transport.send(to, message);
    }
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    transport.start(self, members, peers, receiver);
  }

  @Override
  public void setMembers(Members members) {
    transport.setMembers(members);
  }

  @Override
  public void flush() {
    transport.flush();
  }

  @Override
  public void resume() {
    transport.resume();
  }

  @Override
  public Optional<ScheduledExecutorService> eventLoop() {
    return transport.eventLoop();
  }

  @Override
  public Optional<Duration> certificateValidity() {
    return transport.certificateValidity();
  }

  @Override
  public Traffic traffic(NodeId peer) {
    return transport.traffic(peer);
  }

  @Override
  public Optional<ConnectionProblem> problem(NodeId peer) {
    return transport.problem(peer);
  }

  @Override
  public void close() {
    transport.close();
  }
}
