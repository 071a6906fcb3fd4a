import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.commit.*;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.*;
import java.time.Duration;
import java.util.List;
import javax.transaction.xa.*;
import org.h2.jdbcx.JdbcDataSource;

/**
 * Moves money between two H2 databases in one transaction. Arguments: an empty directory, and
 * members, of which it runs the first.
 */
public class Transfer {
  private static final Duration LONG = Duration.ofMinutes(1);

  public static void main(String[] args) throws Exception {
    JdbcDataSource east = database("east");
    JdbcDataSource west = database("west");
    try (Connection eastern = east.getConnection();
        Connection western = west.getConnection()) {
      for (Connection database : List.of(eastern, western)) {
        execute(database, "CREATE TABLE account (balance INT) AS SELECT 100");
      }
      try (Coordination coordination =
              Coordination.start(
                  ClientOptions.defaults().withTtl(LONG).withTimeout(LONG),
                  node ->
                      node.self(1)
                          .members(args[1].split(",")[0])
                          .log(FileLog.in(Path.of(args[0])))
                          .transport(NettyTransport.create()));
          AtomicCommit commit =
              AtomicCommit.builder(coordination)
                  .resource("east", east)
                  .resource("west", west)
                  .resource("objector", objector())
                  .start()) {
        try (Transaction committed = commit.begin(LONG)) {
          move(committed, 30);
          committed.commit();
        }
        try (Transaction abandoned = commit.begin(LONG)) {
          move(abandoned, 1);
        }
        try (Transaction opposed = commit.begin(LONG)) {
          move(opposed, 2);
          opposed.enlist("objector");
          Check.fails("a vote against", RejectedException.class, opposed::commit);
        }
        Check.equal("the balance in the east", 70, balance(eastern));
        Check.equal("the balance in the west", 130, balance(western));
        List<InDoubt> open = AtomicCommit.inDoubt(coordination).join();
        Check.that("no operator is needed", open.stream().noneMatch(InDoubt::needsOperator));
      }
    }
  }

  private static JdbcDataSource database(String name) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + name + ";LOCK_TIMEOUT=60000");
    return database;
  }

  /** Returns a resource that votes against every transaction. */
  private static XAResource objector() {
    return (XAResource)
        Proxy.newProxyInstance(
            Transfer.class.getClassLoader(),
            new Class<?>[] {XAResource.class},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "prepare" -> throw new XAException(XAException.XA_RBINTEGRITY);
                  case "recover" -> new Xid[0];
                  case "equals", "isSameRM" -> self == arguments[0];
                  case "setTransactionTimeout" -> false;
                  case "hashCode", "getTransactionTimeout" -> 0;
                  case "toString" -> "objector";
                  default -> null;
                });
  }

  private static void move(Transaction transaction, int amount) throws SQLException {
    execute(transaction.connection("east"), "UPDATE account SET balance = balance - " + amount);
    execute(transaction.connection("west"), "UPDATE account SET balance = balance + " + amount);
  }

  private static void execute(Connection database, String sql) throws SQLException {
    try (Statement statement = database.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Waits for the lock of the row, and so for a branch that has not ended. */
  private static int balance(Connection database) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery("SELECT balance FROM account FOR UPDATE")) {
      row.next();
      return row.getInt(1);
    }
  }
}
