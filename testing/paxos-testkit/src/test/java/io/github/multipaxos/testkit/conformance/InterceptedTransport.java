package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The base of broken transports. Records the arguments of the start and the connected peers. */
class InterceptedTransport extends ForwardingTransport {

  final Set<NodeId> connected = ConcurrentHashMap.newKeySet();
  private Identity self;
  private Members members;

  InterceptedTransport(Transport transport) {
    super(transport);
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
    super.start(self, members, peers, receiver);
  }

  /** Closes the transport behind this one, even if this one is broken and does not. */
  final void closeTarget() {
    super.close();
  }

  @Override
  public void connected(NodeId peer) {
    connected.add(peer);
    super.connected(peer);
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    connected.remove(peer);
    super.disconnected(peer, reason);
  }
}
