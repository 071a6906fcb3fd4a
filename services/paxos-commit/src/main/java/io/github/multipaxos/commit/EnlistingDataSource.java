package io.github.multipaxos.commit;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/**
 * A database of an {@link AtomicCommit} as a pool whose connections take part in the transaction of
 * the calling thread. All connections of one transaction share one branch. Without a transaction, a
 * connection is an ordinary one, in auto-commit mode. Thread-safe; use one for each database.
 *
 * <p>A connection that you got before a transaction does not join it, and refuses statements while
 * the transaction is active. When a connection returns to the pool, the pool rolls back any
 * uncommitted work on it. Before a transaction reuses a connection, the pool tests it, and replaces
 * it if the database does not answer within two seconds.
 *
 * <p>If you call a setter such as {@code setSchema}, the pool replaces that connection instead of
 * reusing it, so your change affects nobody else. For a database other than PostgreSQL, MariaDB or
 * MySQL, it also replaces a connection whose isolation level it had to change. But the pool does
 * not notice a setting that you change with SQL, such as {@code SET search_path}. That setting
 * stays in effect for the connection's next user.
 */
public final class EnlistingDataSource implements DataSource {

  private static final Pattern LOGIN =
      Pattern.compile("(?i)(?<=[?&])(user|password)=[^&]*&?|;(user|password)=[^;]*");
  private static final Pattern SPOILS = Pattern.compile("abort|set(?!AutoCommit|Savepoint).*");

  private final JakartaTransactions transactions;
  private final JdbcResource resource;
  private final int maxConnections;
  private final long maxWaitNanos;
  private final Semaphore free;

  /**
   * Creates a pool. Its connections are closed with the {@code AtomicCommit}.
   *
   * @param resource the name under which the builder got the {@code XADataSource}
   * @param maxConnections how many it lends at once; the resolver has another one
   * @param maxWait how long {@link #getConnection()} waits for a free one
   */
  public EnlistingDataSource(
      JakartaTransactions transactions, String resource, int maxConnections, Duration maxWait) {
    if (!(transactions.coordinator().resource(resource) instanceof JdbcResource database)) {
      throw new IllegalArgumentException(
          "'" + resource + "' is not an XADataSource; give the builder one under this name");
    } else if (maxConnections < 1) {
      throw new IllegalArgumentException("maxConnections must be positive, was " + maxConnections);
    } else if (Objects.requireNonNull(maxWait, "maxWait").isNegative()) {
      throw new IllegalArgumentException("maxWait must not be negative, was " + maxWait);
    }
    this.transactions = transactions;
    this.resource = database;
    this.maxConnections = maxConnections;
    this.maxWaitNanos = TimeUnit.NANOSECONDS.convert(maxWait);
    this.free = new Semaphore(maxConnections, true);
  }

  /**
   * Returns a connection, which the caller must close.
   *
   * @throws SQLTransientConnectionException if all connections stay in use
   */
  @Override
  public Connection getConnection() throws SQLException {
    if (transactions.coordinator().threads().isStopped()) {
      throw new SQLException(
          "the AtomicCommit of " + this + " is closed; close it after its users", "08003");
    }
    JakartaTransaction transaction = transactions.current();
    return transaction == null ? outside() : inside(transaction);
  }

  /** Always throws, because all connections have the user of the {@code XADataSource}. */
  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("set the user in the XADataSource of " + this);
  }

  private Connection inside(JakartaTransaction transaction) throws SQLException {
    boolean hasPlace = transaction.holds(this);
    long left = transaction.deadlineNanos() - System.nanoTime();
    if (!hasPlace && left > 0) { // a late one is refused below, with the true cause
      reserve(Math.min(maxWaitNanos, left));
      transaction.hold(this, free::release);
    }
    try {
      return Loan.of(transaction.plain().connection(resource.name()), new Loan.Lender() {});
    } catch (IllegalStateException e) {
      throw new SQLException(e.getMessage(), "08003", e);
    }
  }

  private Connection outside() throws SQLException {
    reserve(maxWaitNanos);
    try {
      JdbcLink link = resource.takeForBranch();
      if (link.wasPooled() && !answers(link)) {
        resource.discard(link, transactions.coordinator().threads());
        link = resource.take();
      }
      return Loan.of(link.connection(), new Local(link));
    } catch (Throwable e) {
      free.release();
      throw e;
    }
  }

  private boolean answers(JdbcLink link) {
    try {
      link.probe(
          () -> {
            if (!link.tryLeaveBranches((int) JdbcLink.SILENCE.toSeconds())) {
              throw new SQLException("the connection has broken while it was idle", "08006");
            }
          },
          JdbcLink.SILENCE,
          transactions.coordinator().threads());
      return true;
    } catch (SQLException | XAException | RuntimeException e) {
      return false;
    }
  }

  private void reserve(long waitNanos) throws SQLException {
    try {
      // A free connection is lent also to an interrupted thread, which may have to clean up.
      if ((!free.hasQueuedThreads() && free.tryAcquire())
          || free.tryAcquire(waitNanos, TimeUnit.NANOSECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for a connection of " + this, "08001", e);
    }
    throw new SQLTransientConnectionException(
        "all "
            + maxConnections
            + " connections of "
            + this
            + " were in use for "
            + TimeUnit.NANOSECONDS.toMillis(waitNanos)
            + " ms; raise the maximum, or look for connections that are not closed. A suspended"
            + " transaction keeps its connection",
        "08001");
  }

  /** Lends a link for work outside of transactions, and takes it back as it was. */
  private final class Local implements Loan.Lender {
    private final JdbcLink link;

    Local(JdbcLink link) {
      this.link = link;
    }

    @Override
    public void beforeCall(Object target, String method) throws SQLException {
      if (method.startsWith("execute") && transactions.current() != null) {
        throw new SQLException(
            "this connection to '"
                + resource.name()
                + "' was taken outside of the transaction, and would commit alone; get another",
            "25000");
      } else if (target instanceof Connection && SPOILS.matcher(method).matches()) {
        link.spoil();
      }
    }

    @Override
    public void takeBack() {
      boolean isSound = false;
      try {
        link.connection().setAutoCommit(false); // SQL may have begun a transaction all the same
        link.connection().rollback();
        link.connection().setAutoCommit(true);
        link.connection().clearWarnings();
        isSound = true;
      } catch (SQLException | RuntimeException e) {
        Threads.LOG.debug("could not reset a connection", e);
      } finally {
        link.release(isSound);
        free.release();
      }
    }
  }

  /**
   * Returns the URL of the {@code XADataSource}, without user and password. From this and the next
   * two, Spring Boot derives a data source for migrations that have a user of their own.
   *
   * @throws IllegalStateException if the {@code XADataSource} does not tell it
   */
  public String getUrl() {
    String url = resource.setting("getUrl", "getURL");
    String told = url == null ? null : LOGIN.matcher(url).replaceAll("").replaceFirst("[?&]$", "");
    if (told == null || told.contains("=***")) { // MariaDB's mask for the password of a key store
      throw new IllegalStateException(
          "the XADataSource of "
              + this
              + (told == null ? " has no getUrl()" : " hides a password in its URL")
              + "; give the migrations a URL or a data source of their own, as with"
              + " spring.flyway.url");
    }
    return told;
  }

  /** Returns the user of the {@code XADataSource}, or null if it tells none. */
  public @Nullable String getUsername() {
    return resource.setting("getUser", "getUsername");
  }

  /** Returns the password of the {@code XADataSource}, or null if it tells none. */
  public @Nullable String getPassword() {
    return resource.setting("getPassword");
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  @Override
  public void setLogWriter(@Nullable PrintWriter writer) throws SQLException {
    throw new SQLFeatureNotSupportedException("set the log writer in the XADataSource");
  }

  @Override
  public int getLoginTimeout() {
    return 0;
  }

  @Override
  public void setLoginTimeout(int seconds) throws SQLException {
    throw new SQLFeatureNotSupportedException("set the login timeout in the XADataSource");
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException("this library logs through SLF4J");
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (!isWrapperFor(type)) {
      throw new SQLException(this + " is no " + type.getName());
    }
    return type.cast(this);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type.isInstance(this);
  }

  @Override
  public String toString() {
    return "data source '" + resource.name() + "'";
  }
}
