package io.github.multipaxos.operations;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;

/**
 * Node 1 of a cluster of three that cannot work: a node of another cluster listens at the address
 * of node 2, and nothing listens at that of node 3.
 */
public final class MisconfiguredCluster implements AutoCloseable {

  private final PaxosNode<Long, Long> node;
  private final PaxosNode<Long, Long> stranger;

  /** Starts the two nodes, with real connections. */
  public MisconfiguredCluster() throws IOException {
    String members = Loopback.members(3).toString();
    node = start("shop", 1, members);
    stranger = start("store", 2, members);
  }

  private static PaxosNode<Long, Long> start(String cluster, int id, String members)
      throws IOException {
    return PaxosNode.builder(new Total(), Codec.longs())
        .cluster(cluster)
        .self(id)
        .members(members)
        .log(MemoryLog.threaded(new MemoryDisk()))
        .transport(NettyTransport.create())
        .start();
  }

  /** Returns node 1. */
  public PaxosNode<Long, Long> node() {
    return node;
  }

  @Override
  public void close() {
    node.close();
    stranger.close();
  }
}
