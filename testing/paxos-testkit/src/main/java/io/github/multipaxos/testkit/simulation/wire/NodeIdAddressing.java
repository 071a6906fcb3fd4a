package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.NodeId;
import org.jspecify.annotations.Nullable;

/** Finds peers by their node ids, whatever addresses the member lists contain. */
record NodeIdAddressing(StreamNetwork network, NodeId node) implements Addressing {

  @Override
  public String ownAddress() {
    return "simulated:" + node;
  }

  @Override
  public void listen(StreamTransport transport) {
    network.listen(node, transport);
  }

  @Override
  public void close(StreamTransport transport) {
    network.close(node, transport);
  }

  @Override
  public @Nullable StreamTransport listener(NodeId peer) {
    return network.listener(node, peer);
  }
}
