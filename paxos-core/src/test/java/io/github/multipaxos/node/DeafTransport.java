package io.github.multipaxos.node;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.util.ArrayList;
import java.util.List;

/** Keeps the messages that it is asked to send, and never receives any. */
public final class DeafTransport implements Transport {

  private final List<Envelope<Message>> sent = new ArrayList<>();

  public List<Envelope<Message>> sent() {
    return sent;
  }

  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {}

  @Override
  public void setMembers(Members members) {}

  @Override
  public void send(NodeId to, Message message) {
    sent.add(new Envelope<>(to, message));
  }

  @Override
  public void flush() {}

  @Override
  public void resume() {}

  @Override
  public void close() {}
}
