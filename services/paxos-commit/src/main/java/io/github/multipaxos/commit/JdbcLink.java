package io.github.multipaxos.commit;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A physical connection. A subclass has what must be known of a database and its drivers beyond the
 * XA specification.
 */
class JdbcLink implements Link {

  /** How long a connection from the pool may be silent before it is replaced. */
  static final Duration SILENCE = Duration.ofSeconds(2);

  private final XAConnection physical;
  private final XAResource xa;
  private final Connection connection;
  private final Consumer<JdbcLink> pool;
  private final String identity;
  private volatile boolean isSpoiled;
  private volatile boolean wasPooled;

  /** Calls that wait for the server. */
  interface Exchange {
    void run() throws SQLException, XAException;
  }

  /** What every kind of link is made of. */
  record Opened(XAConnection physical, Connection connection, Consumer<JdbcLink> pool) {}

  JdbcLink(Opened opened, String description) throws SQLException {
    this.physical = opened.physical();
    this.connection = opened.connection();
    this.pool = opened.pool();
    this.xa = physical.getXAResource();
    this.identity = Link.identityOf(description);
  }

  static JdbcLink open(XADataSource source, Consumer<JdbcLink> pool) throws SQLException {
    XAConnection physical = source.getXAConnection();
    Connection connection = null;
    try {
      // One handle for good: drivers roll back when a handle is closed or replaced.
      connection = physical.getConnection();
      setAutoCommit(connection, true);
      Opened opened = new Opened(physical, connection, pool);
      return switch (connection.getMetaData().getDatabaseProductName()) {
        case "PostgreSQL" -> new PostgresLink(opened);
        case "MariaDB", "MySQL" -> new MariaDbLink(opened);
        case "H2" -> new H2Link(opened);
        default -> new JdbcLink(opened, describe(connection));
      };
    } catch (SQLException | RuntimeException | Error e) {
      if (connection != null) {
        MariaDbLink.closeClient(connection);
      }
      close(physical);
      throw e;
    }
  }

  static String describe(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    return String.valueOf(database.getURL()).replaceFirst("\\?.*", "")
        + " "
        + connection.getCatalog()
        + " "
        + database.getUserName();
  }

  /** Returns the first value that a query selects; empty if there is none, or it is null. */
  static String ask(Connection connection, String query, String... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      try (ResultSet row = statement.executeQuery()) {
        String value = row.next() ? row.getString(1) : null;
        return value == null ? "" : value;
      }
    }
  }

  static void setAutoCommit(Connection connection, boolean isOn) throws SQLException {
    if (connection.getAutoCommit() != isOn) { // some drivers would ask the server anyway
      connection.setAutoCommit(isOn);
    }
  }

  /** Calls a method of the driver's own connection, whose class this module cannot name. */
  static Object ofDriver(Connection connection, String getter)
      throws SQLException, ReflectiveOperationException {
    Connection driver = connection.unwrap(Connection.class);
    return driver.getClass().getMethod(getter).invoke(driver);
  }

  final Connection connection() {
    return connection;
  }

  /** Keeps the connection from being used again, because a setting of it has changed. */
  final void spoil() {
    isSpoiled = true;
  }

  @Override
  public final XAResource xa() {
    return xa;
  }

  @Override
  public final String identity() {
    return identity;
  }

  /** JDBC sets the level for good, and its flag for reading only is a hint that may reroute. */
  @Override
  public void start(BranchId branch, Mode mode, long deadlineNanos)
      throws SQLException, XAException {
    if (mode.hasIsolation() && connection.getTransactionIsolation() != mode.isolation()) {
      spoil();
      connection.setTransactionIsolation(mode.isolation());
    }
    xa.start(branch, XAResource.TMNOFLAGS);
  }

  final boolean wasPooled() {
    return wasPooled;
  }

  /**
   * Starts a branch if the connection answers in time. The start stays on the caller's thread, as
   * wrappers of a data source may expect.
   */
  void startPooled(Exchange start, Duration limit, Executor threads)
      throws SQLException, XAException {
    probe(
        () -> {
          if (!connection.isValid(0)) {
            throw new SQLException("the connection has broken while it was idle", "08006");
          }
        },
        limit,
        threads);
    start.run();
  }

  /**
   * Makes the first calls after a time in the pool, in which a firewall may have forgotten the
   * connection. If it throws, they may still hang, and the link must be discarded.
   */
  void probe(Exchange first, Duration limit, Executor threads) throws SQLException, XAException {
    CompletableFuture<@Nullable Throwable> failure = new CompletableFuture<>();
    threads.execute( // not every driver has a timeout that works
        () -> {
          try {
            first.run();
            failure.complete(null);
          } catch (SQLException | XAException | RuntimeException | Error e) {
            failure.complete(e);
          }
        });
    if (!Threads.await(failure, Threads.after(limit))) {
      throw new SQLTimeoutException("a connection from the pool did not answer", "08006");
    }
    Throwable thrown = failure.join();
    if (thrown instanceof SQLException e) {
      throw e;
    } else if (thrown instanceof XAException e) {
      throw e;
    } else if (thrown instanceof RuntimeException e) {
      throw e;
    } else if (thrown instanceof Error e) {
      throw e;
    }
  }

  /** Readies a pooled connection for work outside a branch. */
  void leaveBranches() throws SQLException {
    setAutoCommit(connection, true);
  }

  /** Does {@link #leaveBranches} if the server answers in time, and returns whether it has. */
  final boolean tryLeaveBranches(int seconds) {
    try {
      limitWaits(Threads.after(Duration.ofSeconds(seconds))); // MariaDB's isValid has no limit
      if (!connection.isValid(seconds)) {
        return false;
      }
      leaveBranches();
      return true;
    } catch (SQLException | RuntimeException e) {
      return false;
    }
  }

  /** Returns whether the driver knows that the database's transaction has ended. Asks no server. */
  boolean hasEnded() throws SQLException {
    return false;
  }

  /** Returns whether the driver has replaced the connection by another. Asks no server. */
  boolean hasReconnected() {
    return false;
  }

  /**
   * Returns whether a branch may outlive a failure whose SQLState says that it is rolled back. If
   * it does not, the server must refuse further work and the commit.
   */
  boolean maySurvive(SQLException failure) {
    return false;
  }

  /** Returns whether the database may let a statement end its transaction. */
  boolean mayEnd(String sql) {
    return false;
  }

  /**
   * Returns the id of the database's transaction: empty if it has none that is worth one, and null
   * if that cannot be told.
   */
  @Nullable String transactionId() throws SQLException {
    return null;
  }

  /** Returns how a transaction of this connection has ended. */
  Fate fateOfOwn(String transactionId) throws SQLException {
    return Fate.UNRECORDED;
  }

  @Override
  public void release(boolean isSound) {
    if (isSound && !isSpoiled) {
      wasPooled = true;
      pool.accept(this);
    } else {
      close();
    }
  }

  /** Closes the connection, and leaves a prepared branch as it is. */
  void close() {
    close(physical);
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
    try {
      connection.abort(Runnable::run);
    } catch (SQLException | RuntimeException e) {
      Threads.LOG.debug("could not abort a connection", e);
    }
  }
}
