import io.github.multipaxos.*;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The quick start of the README. Arguments: an empty directory, and three members. */
public class QuickStart {
  public static void main(String[] args) throws Exception {
    String members = args[1];
    List<Counter> counters = new ArrayList<>();
    List<PaxosNode<Long, Long>> nodes = new ArrayList<>();
    try {
      for (int id = 1; id <= 3; id++) {
        Path data = Path.of(args[0], "node-" + id);
        Counter counter = new Counter();
        PaxosNode<Long, Long> node =
            PaxosNode.builder(counter, Codec.longs())
                .self(id) // 1, 2 or 3
                .members(members) // 1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003
                .log(FileLog.in(data)) // this node's own data directory
                .transport(NettyTransport.create())
                .start();
        counters.add(counter);
        nodes.add(node);
      }
      while (!nodes.stream().allMatch(node -> node.status().health().isReady())) {
        Thread.sleep(10);
      }
      for (int i = 0; i < 3; i++) {
        long sum = nodes.get(i).propose(5L).join();
        Check.equal("the sum", 5 * (i + 1), sum);
      }
      for (int i = 0; i < 3; i++) {
        Counter counter = counters.get(i);
        long now = nodes.get(i).read(Consistency.LINEARIZABLE, counter::total).join();
        Check.equal("the total", 15, now);
      }
    } finally {
      nodes.forEach(PaxosNode::close);
    }
  }
}
