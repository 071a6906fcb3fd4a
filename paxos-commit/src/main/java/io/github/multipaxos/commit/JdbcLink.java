package io.github.multipaxos.commit;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** A physical connection, and what must be known of its driver beyond the XA specification. */
final class JdbcLink implements Link {

  /** A scan lists the branches of one database, and only those that the role may finish. */
  private static final String POSTGRES_IDENTITY =
      "SELECT system_identifier || ' ' || d.oid || ' ' || current_user"
          + " FROM pg_control_system(), pg_database d WHERE datname = current_database()";

  private static final String H2_IS_ADMIN =
      "SELECT IS_ADMIN FROM INFORMATION_SCHEMA.USERS WHERE USER_NAME = CURRENT_USER";

  private final XAConnection physical;
  private final XAResource xa;
  private final Connection connection;
  private final Consumer<JdbcLink> pool;
  private final String product;
  private final String identity;
  private final @Nullable Callable<Object> postgresState;
  private volatile boolean isSpoiled;

  private JdbcLink(XAConnection physical, Consumer<JdbcLink> pool) throws SQLException {
    this.physical = physical;
    this.pool = pool;
    // One handle for good: drivers roll back when a handle is closed or replaced.
    this.connection = physical.getConnection();
    this.xa = physical.getXAResource();
    this.product = connection.getMetaData().getDatabaseProductName();
    boolean isPostgres = product.equals("PostgreSQL");
    this.identity =
        Link.identityOf(isPostgres ? describePostgres(connection) : describe(connection));
    this.postgresState = isPostgres ? stateOf(connection) : null;
    if (product.equals("H2")
        && connection.getMetaData().getDatabaseMajorVersion() > 1
        && !Boolean.parseBoolean(ask(connection, H2_IS_ADMIN))) {
      throw new SQLException(
          "H2 shows prepared branches only to administrators; connect as one", "28000");
    }
  }

  static JdbcLink open(XADataSource source, Consumer<JdbcLink> pool) throws SQLException {
    XAConnection physical = source.getXAConnection();
    try {
      return new JdbcLink(physical, pool);
    } catch (SQLException | RuntimeException e) {
      close(physical);
      throw e;
    }
  }

  private static String describe(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    return String.valueOf(database.getURL()).replaceFirst("\\?.*", "")
        + " "
        + connection.getCatalog()
        + " "
        + database.getUserName();
  }

  private static String describePostgres(Connection connection) throws SQLException {
    // A standby has the identifier of its primary, but may not have its branches yet.
    if (ask(connection, "SELECT pg_is_in_recovery()::text").equals("true")) {
      throw new SQLException("the server is a standby; connect to the primary", "25006");
    }
    try {
      return ask(connection, POSTGRES_IDENTITY);
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("42")) { // not allowed, or not there
        return describe(connection);
      }
      throw e;
    }
  }

  private static String ask(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getString(1) : "";
    }
  }

  /** Finds pgjdbc's own record of the transaction's state, which saves a round trip. */
  private static @Nullable Callable<Object> stateOf(Connection connection) {
    try {
      Class<?> type =
          Class.forName(
              "org.postgresql.core.BaseConnection",
              false,
              connection.getMetaData().getClass().getClassLoader());
      Object driver = connection.unwrap(type);
      Method state = type.getMethod("getTransactionState");
      state.invoke(driver);
      return () -> state.invoke(driver);
    } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
      return null;
    }
  }

  Connection connection() {
    return connection;
  }

  /** Keeps the connection from being used again, because a setting of it has changed. */
  void spoil() {
    isSpoiled = true;
  }

  @Override
  public XAResource xa() {
    return xa;
  }

  @Override
  public String identity() {
    return identity;
  }

  /**
   * After a failed statement PostgreSQL takes PREPARE and COMMIT for ROLLBACK, without an error.
   */
  @Override
  public void checkCommittable() throws SQLException {
    if (product.equals("PostgreSQL") && !isKnown("OPEN")) {
      ask(connection, "SELECT 1");
    }
  }

  /** Returns whether the server is known to have no transaction on this connection. */
  boolean isKnownIdle() {
    return isKnown("IDLE");
  }

  private boolean isKnown(String state) {
    try {
      return postgresState != null && postgresState.call().toString().equals(state);
    } catch (Exception e) {
      return false;
    }
  }

  /** H2 does nothing, and reports success, unless a scan comes directly before. */
  @Override
  public void rollBackListed(BranchId branch) throws XAException {
    if (!product.equals("H2") || scan().contains(branch)) {
      xa.rollback(branch);
    }
  }

  @Override
  public void release(boolean isSound) {
    if (isSound && !isSpoiled) {
      pool.accept(this);
      return;
    }
    if (!product.equals("H2") || closeH2Session()) {
      close(physical);
    }
  }

  /** H2's driver rolls back even a prepared branch when it closes; its session does not. */
  private boolean closeH2Session() {
    try {
      Connection driver = connection.unwrap(Connection.class);
      Object session = driver.getClass().getMethod("getSession").invoke(driver);
      ((AutoCloseable) session).close();
      return true;
    } catch (InvocationTargetException | SQLException | RuntimeException e) {
      Threads.LOG.debug("could not close a session of H2", e);
      return false;
    } catch (Exception e) {
      Threads.LOG.warn("a connection to H2 stays open, because closing it may roll back", e);
      return false;
    }
  }

  private static void close(XAConnection physical) {
    try {
      physical.close();
    } catch (SQLException | RuntimeException e) {
      Threads.LOG.debug("could not close a connection", e);
    }
  }

  @Override
  public void abort() {
    spoil();
    if (product.equals("H2")) {
      closeH2Session(); // its abort does nothing
    }
    try {
      connection.abort(Runnable::run);
    } catch (SQLException | RuntimeException e) {
      Threads.LOG.debug("could not abort a connection", e);
    }
  }
}
