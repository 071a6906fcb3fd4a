import io.github.multipaxos.*;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.*;
import io.github.multipaxos.spi.*;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

/** Runs a cluster on a transport of its own. Arguments: an empty directory, and three members. */
public class CustomTransport {
  public static void main(String[] args) throws Exception {
    Map<NodeId, QueueTransport> network = new ConcurrentHashMap<>();
    List<Counter> counters = List.of(new Counter(), new Counter(), new Counter());
    List<PaxosNode<Long, Long>> nodes = new ArrayList<>();
    try {
      for (int id = 1; id <= 3; id++) {
        nodes.add(
            PaxosNode.builder(counters.get(id - 1), Codec.longs())
                .self(id)
                .members(args[1])
                .log(FileLog.in(Path.of(args[0], "node-" + id)))
                .transport(new QueueTransport(network))
                .config(PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build())
                .start());
      }
      for (int i = 0; i < 3; i++) {
        Check.equal("the sum", 5 * (i + 1), nodes.get(i).propose(5L).join());
      }
      nodes.get(0).close(); // the other two are a majority
      Check.equal("the sum of two nodes", 20, nodes.get(1).propose(5L).join());
      long total = nodes.get(2).read(Consistency.LINEARIZABLE, counters.get(2)::total).join();
      Check.equal("the total", 20, total);
    } finally {
      nodes.forEach(PaxosNode::close);
    }
  }

  /** Connects the nodes of one process. Each receives on one thread, from a bounded queue. */
  static final class QueueTransport implements Transport {
    private final Map<NodeId, QueueTransport> network;
    private final Map<NodeId, QueueTransport> connected = new ConcurrentHashMap<>();
    private final Semaphore resumed = new Semaphore(0);
    private final ExecutorService inbox =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(10_000),
            new ThreadPoolExecutor.DiscardPolicy());
    private Identity self;
    private PeerMemory peers;
    private Receiver receiver;

    QueueTransport(Map<NodeId, QueueTransport> network) {
      this.network = network;
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {
      this.self = self;
      this.peers = peers;
      this.receiver = receiver;
      for (QueueTransport other : network.values()) {
        remember(other, () -> other.remember(this, () -> connect(other)));
      }
      network.put(self.node(), this);
    }

    /** Stores the identity of a peer, or rejects a peer that has lost its data. */
    private void remember(QueueTransport peer, Runnable then) {
      Optional<Amnesia> amnesia = peers.of(peer.self.node()).flatMap(it -> it.amnesiaOf(peer.self));
      if (amnesia.isPresent()) {
        peer.peers.reject();
        peer.inbox.execute(() -> peer.receiver.rejected(self.node(), amnesia.get().toString()));
      } else {
        peers.put(KnownPeer.of(peer.self), then);
      }
    }

    private void connect(QueueTransport other) {
      accept(other);
      other.accept(this);
    }

    private void accept(QueueTransport peer) {
      inbox.execute(
          () -> {
            connected.put(peer.self.node(), peer);
            receiver.confirmed(peer.self.node());
            receiver.connected(peer.self.node());
          });
    }

    @Override
    public void setMembers(Members members) {} // every node of the process is connected

    @Override
    public void send(NodeId to, Message message) {
      QueueTransport peer = connected.get(to);
      if (peer != null) {
        peer.inbox.execute(() -> peer.deliver(self.node(), message));
      }
    }

    private void deliver(NodeId from, Message message) {
      resumed.drainPermits();
      if (connected.containsKey(from) && !receiver.receive(from, message)) {
        try {
          resumed.acquire();
        } catch (InterruptedException closed) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    public void flush() {}

    @Override
    public void resume() {
      resumed.release();
    }

    @Override
    public void close() {
      network.remove(self.node());
      inbox.shutdownNow();
      for (QueueTransport peer : connected.values()) {
        peer.inbox.execute(
            () -> {
              peer.connected.remove(self.node());
              peer.receiver.disconnected(self.node(), "closed");
            });
      }
    }
  }
}
