import io.github.multipaxos.*;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.session.*;
import io.github.multipaxos.session.client.*;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A client that repeats a command safely. Arguments: an empty directory, and three members. */
public class SessionClient {
  public static void main(String[] args) throws Exception {
    Duration timeout = Duration.ofMinutes(1);
    List<PaxosNode<SessionCommand<Long>, SessionReply<Long>>> nodes = new ArrayList<>();
    try {
      for (int id = 1; id <= 3; id++) {
        var machine = new SessionMachine<>(new Counter(), Codec.longs(), SessionLimits.defaults());
        nodes.add(
            PaxosNode.builder(machine, SessionCommand.codec(Codec.longs()))
                .self(id)
                .members(args[1])
                .log(FileLog.in(Path.of(args[0], "node-" + id)))
                .transport(NettyTransport.create())
                .start());
      }
      Session<Long, Long> session =
          Session.open(nodes.get(0), Duration.ofMinutes(10), timeout).join();
      Check.equal("the first result", 10, session.exec(10L).join());
      long sequence = session.nextSequence();
      Check.equal("the second result", 15, session.exec(5L).join());

      // The client restarts without the last result, and asks the other nodes in turn.
      AtomicInteger attempts = new AtomicInteger();
      ClusterClient<Long, Long> others =
          (command, limit) -> nodes.get(1 + attempts.getAndIncrement() % 2).propose(command, limit);
      Session<Long, Long> resumed = Session.resume(others, session.id(), sequence, timeout);
      Check.equal("the repeated result", 15, resumed.exec(5L).join());
      Check.equal("the third result", 16, resumed.exec(1L).join());
      resumed.close().join();

      SessionReply<Long> reply = nodes.get(0).propose(new SessionCommand.Plain<>(4L), timeout).join();
      Check.equal("the plain result", 20, ((SessionReply.Applied<Long>) reply).result());
    } finally {
      nodes.forEach(PaxosNode::close);
    }
  }
}
