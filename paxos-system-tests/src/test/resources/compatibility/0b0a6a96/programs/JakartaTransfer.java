import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.EnlistingDataSource;
import io.github.multipaxos.commit.JakartaTransactions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyTransport;
import jakarta.transaction.*;
import java.nio.file.Path;
import java.sql.*;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/**
 * Moves money between two H2 databases through Jakarta Transactions. Arguments: an empty directory,
 * and members, of which it runs the first.
 */
public class JakartaTransfer {
  private static final Duration LONG = Duration.ofMinutes(1);

  public static void main(String[] args) throws Exception {
    try (Coordination coordination =
            Coordination.start(
                ClientOptions.defaults().withTtl(LONG).withTimeout(LONG),
                node ->
                    node.self(1)
                        .members(args[1].split(",")[0])
                        .log(FileLog.in(Path.of(args[0], "log")))
                        .transport(NettyTransport.create()));
        AtomicCommit commit =
            AtomicCommit.builder(coordination)
                .resource("east", database(Path.of(args[0], "east")))
                .resource("west", database(Path.of(args[0], "west")))
                .start()) {
      JakartaTransactions transactions = new JakartaTransactions(commit, LONG);
      DataSource east = new EnlistingDataSource(transactions, "east", 2, LONG);
      DataSource west = new EnlistingDataSource(transactions, "west", 2, LONG);
      for (DataSource database : List.of(east, west)) {
        execute(database, "CREATE TABLE account (balance INT) AS SELECT 100");
      }
      run(transactions, transactions, transactions, east, west);
    }
  }

  private static void run(
      UserTransaction user,
      TransactionManager manager,
      TransactionSynchronizationRegistry registry,
      DataSource east,
      DataSource west)
      throws Exception {
    List<Object> calls = new ArrayList<>();
    user.begin();
    registry.registerInterposedSynchronization(
        new Synchronization() {
          @Override
          public void beforeCompletion() {
            calls.add("before");
          }

          @Override
          public void afterCompletion(int status) {
            calls.add(status);
          }
        });
    move(east, west, 30);
    Check.equal("the balance inside", 70, balance(east, ""));
    Transaction suspended = manager.suspend();
    Check.equal("the balance outside", 100, balance(east, ""));
    manager.resume(suspended);
    user.commit();
    Check.equal("the calls", List.of("before", Status.STATUS_COMMITTED), calls);

    user.begin();
    move(east, west, 1);
    user.rollback();

    user.begin();
    move(east, west, 2);
    user.setRollbackOnly();
    try {
      user.commit();
      throw new IllegalStateException("a marked transaction has committed");
    } catch (RollbackException expected) {
      Check.equal("the status", Status.STATUS_NO_TRANSACTION, user.getStatus());
    }
    // The lock of the row waits for a branch that has not ended.
    Check.equal("the balance in the east", 70, balance(east, " FOR UPDATE"));
    Check.equal("the balance in the west", 130, balance(west, " FOR UPDATE"));
  }

  private static JdbcDataSource database(Path file) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:" + file.toAbsolutePath() + ";LOCK_TIMEOUT=60000");
    return database;
  }

  private static void move(DataSource from, DataSource to, int amount) throws SQLException {
    execute(from, "UPDATE account SET balance = balance - " + amount);
    execute(to, "UPDATE account SET balance = balance + " + amount);
  }

  private static void execute(DataSource database, String sql) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static int balance(DataSource database, String lock) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT balance FROM account" + lock)) {
      row.next();
      return row.getInt(1);
    }
  }
}
