import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.*;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.commit.*;
import io.github.multipaxos.coordination.*;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.*;
import java.nio.file.Path;
import java.sql.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippets of docs/use/locks.md and docs/use/commit.md. */
class LocksTest {
  private final Duration timeout = Duration.ofMinutes(1);
  private final List<Long> tokens = new CopyOnWriteArrayList<>();

  @Test
  void locksElectsAndCommits(@TempDir Path data) throws Exception {
    try (var member = Coordination.start(ClientOptions.defaults().withTimeout(timeout).withTtl(timeout),
            node -> node.self(1).members("1=127.0.0.1:7001").log(FileLog.in(data.resolve("log"))).transport(NettyTransport.create()));
        var server = ClientServer.builder(member.endpoint().orElseThrow()).port(0).start();
        var remote = connect(Settings.of(Map.of("servers", "127.0.0.1:" + server.port(), "client.ttl", "1m", "client.timeout", "1m")))) {
      bill(member);
      bill(remote);
      assertTrue(tokens.get(0) < tokens.get(1));
      elect(remote);
      configure(remote);
      XADataSource orders = database(data.resolve("orders"), "purchases");
      XADataSource stock = database(data.resolve("stock"), "reserved");
      buy(member, orders, stock);
      assertEquals(1, update(orders.getXAConnection().getConnection(), "DELETE FROM purchases"));
      assertEquals(1, update(stock.getXAConnection().getConnection(), "DELETE FROM reserved"));
    }
  }

  private Coordination connect(Settings settings) throws Exception {
    var client = RemoteClient.builder(CoordinationService.SERVICE).settings(settings).start();
    Coordination locks = Coordination.over(client);
    return locks;
  }

  private void bill(Coordination locks) {
    try (Permit permit = locks.lock("billing").acquire(timeout).join().orElseThrow()) {
      writeInvoices(permit.token());
    }
  }

  private void writeInvoices(long token) { tokens.add(token); }

  private void elect(Coordination locks) {
    List<String> leaders = new CopyOnWriteArrayList<>();
    Election election = locks.election("invoices");
    Registration candidacy = election.campaign("a:8080", grant -> writeInvoices(grant.token()));
    Registration watch = election.watch(leader -> leader.ifPresent(it -> leaders.add(it.value())));
    await().atMost(timeout).until(() -> leaders.contains("a:8080") && tokens.size() > 2);
    candidacy.close();
    watch.close();
  }

  private void configure(Coordination locks) {
    Config<String> config = locks.config(Codec.strings());
    config.put("rate", "5").join();

    Map<String, String> workers = new ConcurrentHashMap<>();
    Registration watch = config.watch("workers/", (key, entry) ->
        entry.ifPresentOrElse(it -> workers.put(key, it.value()), () -> workers.remove(key)));
    Registration worker = config.register("workers/7", "a:8080");
    await().atMost(timeout).until(() -> workers.equals(Map.of("workers/7", "a:8080")));
    worker.close();
    await().atMost(timeout).until(workers::isEmpty);
    watch.close();
  }

  private void buy(Coordination locks, XADataSource orders, XADataSource stock) throws Exception {
    AtomicCommit commit = AtomicCommit.builder(locks)
        .resource("orders", orders)
        .resource("stock", stock)
        .start();
    try (Transaction tx = commit.begin(timeout)) {
      update(tx.connection("orders"), "INSERT INTO purchases VALUES ('hat')");
      update(tx.connection("stock"), "INSERT INTO reserved VALUES ('hat')");
      tx.commit();
    }
    commit.close();
  }

  private static XADataSource database(Path file, String table) throws SQLException {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:" + file.toAbsolutePath() + ";WRITE_DELAY=0;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
    update(database.getConnection(), "CREATE TABLE " + table + " (item VARCHAR)");
    return database;
  }

  private static int update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }
}
