package io.github.multipaxos.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.junit.jupiter.api.Test;

/** Holds the snippets of docs/use/commit.md, and the example of {@link JakartaTransactions}. */
class CommitPageTest {

  @Test
  void writesToBothDatabases() throws Exception {
    var patient = ClientOptions.defaults().withTimeout(LockCluster.LONG).withTtl(LockCluster.LONG);
    try (Coordination locks = Coordination.start(patient, ClusterFixture::alone);
        Connection first = DriverManager.getConnection("jdbc:h2:mem:page-orders");
        Connection second = DriverManager.getConnection("jdbc:h2:mem:page-stock")) {
      update(first, "CREATE TABLE purchases (item VARCHAR)");
      update(second, "CREATE TABLE reserved (item VARCHAR)");
      XADataSource orders = Database.source("jdbc:h2:mem:page-orders");
      XADataSource stock = Database.source("jdbc:h2:mem:page-stock");
      Duration timeout = LockCluster.LONG;

      AtomicCommit commit =
          AtomicCommit.builder(locks).resource("orders", orders).resource("stock", stock).start();
      try (commit) {
        try (Transaction tx = commit.begin(timeout)) {
          update(tx.connection("orders"), "INSERT INTO purchases VALUES ('hat')");
          update(tx.connection("stock"), "INSERT INTO reserved VALUES ('hat')");
          tx.commit();
        }
      }

      assertThat(update(first, "DELETE FROM purchases")).isOne();
      assertThat(update(second, "DELETE FROM reserved")).isOne();
    }
  }

  private static int update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  /** This snippet is only compiled, because the module has no message broker. */
  static List<Object> withoutSpringBoot(
      Coordination locks, XADataSource xaDataSource, XAConnectionFactory xaConnectionFactory) {
    var builder = AtomicCommit.builder(locks).resource("orders", xaDataSource);
    EnlistingConnectionFactory.addResource(builder, "queue", xaConnectionFactory);
    AtomicCommit commit = builder.start();

    var manager = new JakartaTransactions(commit, Duration.ofSeconds(60));
    DataSource orders = new EnlistingDataSource(manager, "orders", 10, Duration.ofSeconds(30));
    ConnectionFactory queue = new EnlistingConnectionFactory(manager, "queue");
    return List.of(orders, queue);
  }
}
