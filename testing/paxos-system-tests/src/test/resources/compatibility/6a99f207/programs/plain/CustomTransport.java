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
    private Receiver receiver;
    private Handshake handshake;
    private final Set<NodeId> calls = new HashSet<>();
    private final Set<NodeId> answers = new HashSet<>();

    QueueTransport(Map<NodeId, QueueTransport> network) {
      this.network = network;
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver) {
      this.self = self;
      this.receiver = receiver;
      handshake = receiver.handshake(self, "", peers);
      network.put(self.node(), this);
      for (QueueTransport other : network.values()) {
        if (other != this) {
          call(other);
          other.call(this);
        }
      }
    }

    private void call(QueueTransport peer) {
      End caller = new End(peer, calls);
      End called = peer.new End(this, peer.answers);
      Meeting meeting = handshake.call(peer.self.node(), caller);
      called.other = meeting;
      caller.other = peer.handshake.answer(called);
      inbox.execute(meeting::begin);
    }

    /** This node's end of a connection. */
    private final class End implements Meeting.Connection {
      private final QueueTransport peer;
      private final Set<NodeId> opened;
      private Meeting other;

      End(QueueTransport peer, Set<NodeId> opened) {
        this.peer = peer;
        this.opened = opened;
      }

      @Override
      public void send(Greeting greeting) {
        byte[] bytes = greeting.toBytes();
        peer.inbox.execute(() -> other.receive(Greeting.fromBytes(bytes)));
      }

      @Override
      public void open(NodeId id, String address) {
        opened.add(id);
        if (calls.contains(id) && answers.contains(id)) {
          connected.put(id, peer);
          receiver.connected(id);
        }
      }

      @Override
      public void close(ConnectionProblem problem) {
        throw new IllegalStateException(problem.reason());
      }

      @Override
      public void execute(Runnable task) {
        inbox.execute(task);
      }
    }

    @Override
    public boolean exchangesClusterIds() {
      return true;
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
