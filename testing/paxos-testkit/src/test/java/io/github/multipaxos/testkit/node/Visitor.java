package io.github.multipaxos.testkit.node;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Stands in for a member that does nothing but connect and disconnect. */
final class Visitor {

  private final Cluster<?> cluster;
  private final NodeId id;
  private Boots boots = Boots.NONE;

  Visitor(Cluster<?> cluster, NodeId id) {
    this.cluster = cluster;
    this.id = id;
  }

  /** Goes only when it has been met: each side notes the other durably first. */
  void comeAndGo() {
    ConnectionLatch receiver =
        new ConnectionLatch(new CountDownLatch(1), new TreeSet<>(cluster.members().ids()));
    Transport transport = cluster.network().newTransport();
    try {
      boots = boots.opened(boots.boot());
      Identity identity = new Identity(new ClusterId(cluster.name()), id, 1, boots);
      transport.start(identity, cluster.members(), new MemoryPeers(), receiver);
      receiver.awaitMeeting();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      transport.close();
    }
  }

  /** Ignores messages, and counts down the latch when a peer connects. */
  private record ConnectionLatch(CountDownLatch connected, SortedSet<NodeId> firstMembers)
      implements LocalNode {

    void awaitMeeting() {
      try {
        if (!connected.await(Observations.MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new AssertionError("timed out waiting for the visitor to meet a peer");
        }
      } catch (InterruptedException e) {
        throw new AssertionError("interrupted while the visitor waited to meet a peer", e);
      }
    }

    @Override
    public boolean receive(NodeId from, Message message) {
      return true;
    }

    @Override
    public void connected(NodeId peer) {
      connected.countDown();
    }

    @Override
    public void disconnected(NodeId peer, String reason) {}
  }
}
