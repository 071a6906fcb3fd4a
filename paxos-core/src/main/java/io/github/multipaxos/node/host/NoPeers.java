package io.github.multipaxos.node.host;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;

/** The transport of a member that never has a peer. It opens no port. */
public final class NoPeers implements Transport {
  @Override
  public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {}

  @Override
  public void setMembers(Members members) {}

  @Override
  public void send(NodeId to, Message message) {}

  @Override
  public void flush() {}

  @Override
  public void resume() {}

  @Override
  public void close() {}
}
