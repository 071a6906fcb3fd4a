package io.github.multipaxos.forwarding;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.spi.Transport;
import java.util.SortedSet;

/**
 * Forwards every call to another receiver. A subclass overrides the methods whose behavior it
 * changes, and is passed to {@link ForwardingTransport#start}.
 */
public abstract class ForwardingReceiver implements Transport.Receiver {

  /** The receiver to which calls are forwarded. */
  protected final Transport.Receiver receiver;

  /** Creates a receiver that forwards to the given one. */
  protected ForwardingReceiver(Transport.Receiver receiver) {
    this.receiver = receiver;
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    return receiver.receive(from, message);
  }

  @Override
  public LogPosition position() {
    return receiver.position();
  }

  @Override
  public SortedSet<NodeId> firstMembers() {
    return receiver.firstMembers();
  }

  @Override
  public VoterDirectories directories() {
    return receiver.directories();
  }

  @Override
  public Versions supported() {
    return receiver.supported();
  }

  @Override
  public Versions used() {
    return receiver.used();
  }

  @Override
  public void failed(Throwable error) {
    receiver.failed(error);
  }

  @Override
  public void connected(NodeId peer) {
    receiver.connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    receiver.disconnected(peer, reason);
  }

  @Override
  public void confirmed(NodeId peer) {
    receiver.confirmed(peer);
  }

  @Override
  public void rejected(NodeId peer, String detail) {
    receiver.rejected(peer, detail);
  }
}
