package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards the calls of both sides of a transport, so that a broken one can change any of them. */
class InterceptedTransport implements Transport, Transport.Receiver {

  final Set<NodeId> connected = ConcurrentHashMap.newKeySet();
  private final Transport transport;
  private Identity self;
  private Members members;
  private Receiver receiver;

  InterceptedTransport(Transport transport) {
    this.transport = transport;
  }

  Identity self() {
    return Objects.requireNonNull(self);
  }

  Members members() {
    return Objects.requireNonNull(members);
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException {
    this.self = self;
    this.members = members;
    this.receiver = receiver;
    transport.start(self, members, peers, this);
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
  public void close() {
    transport.close();
  }

  /** Closes the transport behind this one, even if this one is broken and does not. */
  final void closeTarget() {
    transport.close();
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    return Objects.requireNonNull(receiver).receive(from, message);
  }

  @Override
  public void connected(NodeId peer) {
    connected.add(peer);
    Objects.requireNonNull(receiver).connected(peer);
  }

  @Override
  public void confirmed(NodeId peer) {
    Objects.requireNonNull(receiver).confirmed(peer);
  }

  @Override
  public void rejected(NodeId peer, String sentence) {
    Objects.requireNonNull(receiver).rejected(peer, sentence);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    connected.remove(peer);
    Objects.requireNonNull(receiver).disconnected(peer, reason);
  }
}
