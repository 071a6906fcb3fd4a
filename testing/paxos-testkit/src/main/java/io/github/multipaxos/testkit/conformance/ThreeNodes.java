package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Members;
import java.util.ArrayList;
import java.util.List;

/** Three nodes that can exchange messages. */
record ThreeNodes(List<PeerProbe> peers) implements AutoCloseable {

  static ThreeNodes start(TransportFixture fixture) throws Exception {
    Members members = fixture.newMembers(3);
    ThreeNodes nodes = new ThreeNodes(new ArrayList<>());
    try {
      for (int id = 1; id <= 3; id++) {
        nodes.peers.add(PeerProbe.start(fixture, members, id));
      }
    } catch (Exception | Error e) {
      nodes.close();
      throw e;
    }
    return nodes;
  }

  PeerProbe peer(int id) {
    return peers.get(id - 1);
  }

  /**
   * Sends a message from each node to each other node. It contains the ids of the sender and of the
   * receiver.
   */
  void sendBetweenAllPairs() throws InterruptedException {
    for (PeerProbe sender : peers) {
      for (PeerProbe receiver : peers) {
        if (sender != receiver) {
          sendId(sender, receiver);
        }
      }
    }
  }

  private static void sendId(PeerProbe sender, PeerProbe receiver) throws InterruptedException {
    Message message = SampleMessages.numbered(sender.id(), receiver.id().value());
    receiver.await(
        () -> sender.sendOnce(receiver.id(), message),
        () -> receiver.received().stream().anyMatch(each -> each.message().equals(message)),
        "node " + receiver.id() + " received a message from node " + sender.id());
  }

  @Override
  public void close() {
    peers.forEach(PeerProbe::close);
  }
}
