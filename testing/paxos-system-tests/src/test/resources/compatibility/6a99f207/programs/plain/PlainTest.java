import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.*;
import io.github.multipaxos.client.*;
import io.github.multipaxos.client.member.*;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.*;
import io.github.multipaxos.watch.Feed;
import java.io.*;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/use/plain.md. */
class PlainTest {
  private static Settings member(String data) {
    return Settings.of(Map.of("id", 1, "members", Loopback.members(1), "data", data, "operation-timeout", "1m"));
  }

  @Test
  void countsOnANodeWithSettings() throws Exception {
    Settings settings = member("counter");
    Counter counter = new Counter();
    var machine = counter;
    PaxosNode<Long, Long> node = PaxosNode.builder(machine, Codec.longs())
        .settings(settings)
        .log(FileLog.from(settings))
        .transport(NettyTransport.create(NettyOptions.defaults().with(settings)))
        .start();
    long sum = node.propose(5L).join(); // from any node; applied once, on every replica
    long now = node.read(Consistency.LINEARIZABLE, counter::total).join(); // from any node
    assertEquals(5, sum);
    assertEquals(5, now);
    node.close();
  }

  @Test
  void restoresRecords() throws Exception {
    for (boolean isFirst : new boolean[] {true, false}) {
      Settings settings = member("jobs");
      try (var node = PaxosNode.builder(new JobQueue(), JobQueue.COMMANDS).settings(settings)
          .log(FileLog.from(settings)).transport(NettyTransport.create()).start()) {
        assertEquals(isFirst, node.propose(new JobCommand.Submit("mail", 1)).join());
        node.snapshot().join();
      }
    }
  }

  static class Served implements ServiceMachine<Long, Long, Long> {
    private final Counter counter = new Counter();
    private final Feed<Long> feed = Feed.retaining(1 << 20, event -> 8);

    public Feed<Long> feed() { return feed; }
    public Long apply(Long amount, Moment at) { return counter.apply(amount, at); }
    public Long query(Long query, Moment at) { return counter.total(); }
    public Snapshot snapshot() { return counter.snapshot(); }
    public void restore(InputStream in) throws IOException { counter.restore(in); }
  }

  @Test
  void servesRemoteClients() throws Exception {
    Settings settings = Settings.of(Map.of("serve.listen", "127.0.0.1:7101")).or(member("service"));
    var machine = new Served();
    Service<Long, Long, Long> service =
        Service.of("counter", Codec.longs(), Codec.longs(), Codec.longs())
            .withValidator(amount -> {
              if (amount < 0) throw new IllegalArgumentException("the amount is negative");
            });

    var host = PaxosHost.builder().settings(settings).start();
    var endpoint = Endpoint.start(service, machine, host.main());
    var server = ClientServer.builder(endpoint).settings(settings).start();
    var options = ClientOptions.defaults().withTimeout(java.time.Duration.ofMinutes(1));
    try (host; server; var client = RemoteClient.builder(service).seeds("127.0.0.1:7101").options(options).start()) {
      assertEquals(5, client.exec(5L).join());
      assertInstanceOf(RefusedException.class, assertThrows(Exception.class, client.exec(-1L)::join).getCause());
    }
  }
}
