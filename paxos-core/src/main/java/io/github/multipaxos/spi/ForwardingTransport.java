package io.github.multipaxos.spi;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * A base class for a transport that wraps another one, for example to count, trace or drop
 * messages. It forwards the node's calls to the wrapped transport, and the wrapped transport's
 * calls to the node. Override {@link #send} to intercept outgoing messages and {@link #receive} to
 * intercept incoming ones, and call {@code super} to pass them on.
 *
 * <p>Prefer this class to a wrapper that implements the interfaces directly. Such a wrapper
 * compiles without forwarding the default methods, but the node needs them to detect a lost data
 * directory (rule N13) and a leader that has ended.
 *
 * <p>An overriding method must keep the guarantees of {@link Transport}. In particular, {@code
 * send} and {@code receive} are called by several threads and must neither block nor throw. To drop
 * an incoming message, return true from {@code receive}: false would pause the transport, and the
 * node would not resume it.
 *
 * <p>When the link between two members is broken, their messages are relayed through other members.
 * So to simulate a partition, cut every link between its two sides. If you count or drop messages
 * of one type, also check the message inside a {@code Relayed}. Dropping a member's messages leaves
 * its connection open, so stop a node instead to test your health checks and alerts.
 */
public abstract class ForwardingTransport implements Transport, Transport.Receiver {

  private final Transport transport;
  private volatile @Nullable Receiver receiver;

  /** Wraps a transport that has not been started. Closing the wrapper closes that transport. */
  protected ForwardingTransport(Transport transport) {
    this.transport = Objects.requireNonNull(transport, "transport");
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    synchronized (this) {
      if (this.receiver != null) { // a second node would take over the messages of the first
        throw new IllegalStateException("a transport can be started only once; create another one");
      }
      this.receiver = receiver;
    }
    transport.start(self, members, peers, this);
  }

  @Override
  public void send(NodeId to, Message message) {
    transport.send(to, message);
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
  public Duration redialTime() {
    return transport.redialTime();
  }

  @Override
  public Optional<Duration> certificateValidity() {
    return transport.certificateValidity();
  }

  @Override
  public boolean exchangesClusterIds() {
    return transport.exchangesClusterIds();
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

  @Override
  public Handshake handshake(Identity self, String address, PeerMemory peers) {
    return receiver().handshake(self, address, peers);
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    return receiver().receive(from, message);
  }

  @Override
  public void failed(Throwable error) {
    receiver().failed(error);
  }

  @Override
  public void connected(NodeId peer) {
    receiver().connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    receiver().disconnected(peer, reason);
  }

  @Override
  public void gone(NodeId peer) {
    receiver().gone(peer);
  }

  private Receiver receiver() {
    return Objects.requireNonNull(receiver, "the transport has not been started");
  }
}
