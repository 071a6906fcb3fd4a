import io.github.multipaxos.*;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.*;
import java.nio.file.Path;

class Counter implements StateMachine<Long, Long> {
  long total;

  public Long apply(Long amount, Moment at) { // on every replica, in the same order
    return total += amount;
  }
  public Snapshot snapshot() {
    long captured = total; // a copy, because another thread writes the snapshot
    return out -> new DataOutputStream(out).writeLong(captured);
  }
  public void restore(InputStream in) throws IOException {
    total = new DataInputStream(in).readLong();
  }

  public static void main(String[] args) throws Exception {
    var node = PaxosNode.builder(new Counter(), Codec.longs())
        .self(Integer.parseInt(args[0]))
        .members("1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003")
        .log(FileLog.in(Path.of("counter-" + args[0])))
        .transport(NettyTransport.create())
        .start();
    node.whenReady().get(); // the first time, this waits for all three
    System.out.println("added 5, now " + node.propose(5L).get());
    node.awaitStop().ifPresent(why -> { throw new Error(why); }); // serves until Ctrl-C
  }
}
