package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Three nodes in this process, with {@code NettyTransport} and a synced {@code FileLog}.
 *
 * @param <M> the type of the state machines
 */
public final class LocalCluster<M extends StateMachine<byte[], Boolean>> implements AutoCloseable {

  private static final int NODES = 3;
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);

  private final Site site;
  private final List<Node<M>> nodes = new ArrayList<>();

  /**
   * A node of the cluster.
   *
   * @param <M> the type of the state machine
   * @param paxos the running node
   * @param machine its state machine
   * @param threads the threads of the node, its log and its transport
   */
  public record Node<M>(PaxosNode<byte[], Boolean> paxos, M machine, ThreadGroup threads) {

    /** Returns whether this node is the leader. */
    public boolean leads() {
      return paxos.details().role() == Role.LEADER;
    }
  }

  private LocalCluster(Site site) {
    this.site = site;
  }

  /** Starts the nodes in a directory inside {@code parent}, which {@link #close} deletes. */
  public static <M extends StateMachine<byte[], Boolean>> LocalCluster<M> start(
      Path parent, Supplier<M> machines) throws IOException, InterruptedException {
    Members members = Loopback.members(NODES);
    LocalCluster<M> cluster = new LocalCluster<>(Site.in(parent));
    try {
      for (int id = 1; id <= NODES; id++) {
        cluster.add(id, members, machines.get());
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts a node from a new thread group, which all threads that it creates inherit. */
  private void add(int id, Members members, M machine) throws IOException, InterruptedException {
    ThreadGroup threads = new ThreadGroup("node-" + id);
    Site.Maker<PaxosNode<byte[], Boolean>> node =
        () ->
            PaxosNode.builder(machine, CommandCounter.codec())
                .cluster("benchmark")
                .self(id)
                .members(members)
                .config(PaxosConfig.builder().closeTimeout(Duration.ZERO).build())
                .log(FileLog.in(site.directory().resolve("node-" + id)))
                .transport(NettyTransport.create())
                .start();
    FutureTask<PaxosNode<byte[], Boolean>> start =
        new FutureTask<>(() -> site.own(node, PaxosNode::close));
    new Thread(threads, start, "benchmark-start-" + id).start();
    try {
      nodes.add(new Node<>(start.get(), machine, threads));
    } catch (ExecutionException e) {
      throw new IOException("node " + id + " cannot start: " + e.getCause(), e);
    }
  }

  /** Waits for a leader and returns it. */
  public Node<M> awaitLeader() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      for (Node<M> node : nodes) {
        if (node.leads()) {
          return node;
        }
      }
      Thread.sleep(20);
    }
    throw new IOException("no node became leader within " + LEADER_TIMEOUT.toSeconds() + " s");
  }

  /** Returns all nodes but the given one. */
  public List<Node<M>> others(Node<M> node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }

  @Override
  public void close() {
    site.close();
  }
}
