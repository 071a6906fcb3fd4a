package io.github.multipaxos.forwarding;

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

/**
 * Forwards every call to another transport. A subclass overrides the methods whose behavior it
 * changes, for example to count messages, or to drop some in a test.
 *
 * <p>Extend this class instead of implementing the interface, so that the interface's default
 * methods are forwarded too.
 */
public abstract class ForwardingTransport implements Transport {

  /** The transport that receives the calls. */
  protected final Transport transport;

  /** Creates a transport that forwards to the given one. */
  protected ForwardingTransport(Transport transport) {
    this.transport = transport;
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
  public void send(NodeId to, Message message) {
    transport.send(to, message);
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
