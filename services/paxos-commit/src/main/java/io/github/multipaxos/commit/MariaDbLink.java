package io.github.multipaxos.commit;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A connection to MariaDB, by its own driver or by MySQL's. The server refuses statements that
 * would end a branch; but both drivers can be told to reconnect, and then go on outside of it.
 */
final class MariaDbLink extends JdbcLink {

  private static final String SERVER =
      "SHOW GLOBAL VARIABLES WHERE Variable_name IN"
          + " ('datadir', 'hostname', 'port', 'server_id', 'server_uid', 'server_uuid')";

  /** How long a call may outlast its transaction. */
  private static final int GRACE_MILLIS = 3000;

  private static final int CLOSE_MILLIS = 500;
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  private final String database;
  private final String serverId;
  private final String identityWithHost;
  private final boolean isMariaDb;
  private final boolean isOwnDriver;
  private final int networkTimeout;
  private final Callable<Object> session;
  private final @Nullable Object firstSession;

  MariaDbLink(Opened opened) throws SQLException {
    super(opened, describeWithoutHost(opened.connection()));
    if (String.valueOf(connection().getMetaData().getURL()).contains("transactionReplay=true")) {
      throw new SQLException(
          "the driver would repeat a branch on another connection; remove transactionReplay from"
              + " its URL",
          "55000");
    }
    Map<String, String> server = new TreeMap<>();
    try (Statement statement = connection().createStatement();
        ResultSet rows = statement.executeQuery(SERVER)) {
      while (rows.next()) {
        server.put(rows.getString(1), rows.getString(2));
      }
    }
    this.database = server.isEmpty() ? identity() : Link.identityOf(server.toString());
    this.serverId = server.getOrDefault("server_id", "0");
    this.identityWithHost = Link.identityOf(describe(connection()));
    this.isMariaDb = ask(connection(), "SELECT version()").contains("MariaDB");
    this.isOwnDriver = connection().getMetaData().getDriverName().startsWith("MariaDB");
    this.networkTimeout = connection().getNetworkTimeout();
    this.session = sessionOf(connection(), isOwnDriver ? "getContext" : "getId");
    this.firstSession = currentSession();
  }

  /** MySQL's driver appends the client's host to the user. */
  private static String describeWithoutHost(Connection connection) throws SQLException {
    String description = describe(connection);
    return connection.getMetaData().getDriverName().startsWith("MySQL")
        ? description.replaceFirst("@[^@ ]*$", "")
        : description;
  }

  private static Callable<Object> sessionOf(Connection connection, String getter) {
    try {
      Connection driver = connection.unwrap(Connection.class);
      Method method = driver.getClass().getMethod(getter);
      return () -> method.invoke(driver);
    } catch (ReflectiveOperationException | SQLException e) {
      return () -> "unknown";
    }
  }

  private @Nullable Object currentSession() {
    try {
      return session.call();
    } catch (Exception closed) {
      return null;
    }
  }

  @Override
  boolean hasReconnected() {
    return firstSession != null && !firstSession.equals(currentSession());
  }

  /** MySQL's driver gives a wait for a lock the SQLState of a deadlock. */
  @Override
  boolean maySurvive(SQLException failure) {
    return failure.getErrorCode() == LOCK_WAIT_TIMEOUT;
  }

  /** What is known of the server, and of the branch, holds only for the first session. */
  private void checkSession() throws XAException {
    if (hasReconnected()) {
      throw XaErrors.failure(new SQLException("the connection has broken", "08006"));
    }
  }

  @Override
  public String database() {
    return database;
  }

  @Override
  public boolean isKnownAs(String identity) {
    return super.isKnownAs(identity) || identity.equals(identityWithHost);
  }

  /** A replica must have another id than its primary. */
  @Override
  public String timeline() {
    return serverId;
  }

  /**
   * Turns autocommit off, so that nothing commits after a reconnection. It stays off in the pool,
   * which saves two round trips.
   */
  @Override
  public void start(BranchId branch, Mode mode, long deadlineNanos)
      throws SQLException, XAException {
    limitWaits(deadlineNanos);
    setAutoCommit(connection(), false);
    // For the next transaction. Of the two drivers, only MySQL's passes setReadOnly to the server.
    new Mode(mode.isolation(), mode.isReadOnly() && !isOwnDriver).declare(connection());
    xa().start(branch, XAResource.TMNOFLAGS);
    checkSession();
  }

  /** MariaDB's driver can break a call only through the server, which may be what hangs. */
  @Override
  public void limitWaits(long deadlineNanos) throws SQLException {
    if (isOwnDriver) {
      long left = TimeUnit.NANOSECONDS.toMillis(Math.max(0, deadlineNanos - System.nanoTime()));
      int most = networkTimeout == 0 ? Integer.MAX_VALUE : networkTimeout;
      connection().setNetworkTimeout(Runnable::run, (int) Math.min(most, left + GRACE_MILLIS));
    }
  }

  @Override
  void leaveBranches() throws SQLException {
    super.leaveBranches();
    if (isOwnDriver) {
      connection().setNetworkTimeout(Runnable::run, networkTimeout);
    }
  }

  @Override
  public Optional<Receipt> beforePrepare() {
    return Optional.of(new Receipt(database, serverId));
  }

  @Override
  public Fate fateOf(Receipt receipt) {
    return receipt.timeline().equals(serverId) ? Fate.UNRECORDED : Fate.DOUBTFUL;
  }

  @Override
  public Set<BranchId> scan() throws XAException {
    Set<BranchId> found = super.scan();
    checkSession();
    return found;
  }

  @Override
  public void commit(BranchId branch) throws XAException {
    try {
      super.commit(branch);
    } catch (XAException e) {
      // MariaDB's answer for a branch that has changed nothing, once its connection is closed.
      if (!isMariaDb || e.errorCode != XAException.XA_RBROLLBACK) {
        throw e;
      }
    }
  }

  @Override
  public Optional<Sighting.Kind> obstacle(Exception failure) {
    return Optional.of(Sighting.Kind.ATTACHED).filter(any -> XaErrors.isMissing(failure));
  }

  @Override
  void close() {
    try {
      if (!isOwnDriver) { // MySQL's driver waits for a rollback, also from a silent server
        connection().setNetworkTimeout(Runnable::run, CLOSE_MILLIS);
      }
    } catch (SQLException | RuntimeException e) {
      Threads.LOG.debug("could not limit the closing of a connection", e);
    }
    closeClient(connection());
    super.close();
  }

  /**
   * In some releases of MariaDB's driver, neither closing an XAConnection nor aborting its
   * connection closes the socket. The server would keep the branch from everybody else.
   */
  static void closeClient(Connection connection) {
    callClient(connection, "close", new Class<?>[0]);
  }

  private static void callClient(
      Connection connection, String name, Class<?>[] types, Object... arguments) {
    try {
      Connection driver = connection.unwrap(Connection.class);
      if (driver.getClass().getName().startsWith("org.mariadb.")) {
        Method client = driver.getClass().getMethod("getClient");
        client.getReturnType().getMethod(name, types).invoke(client.invoke(driver), arguments);
      }
    } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
      Threads.LOG.debug("could not {} a connection of MariaDB's driver", name, e);
    }
  }

  @Override
  public void abort() {
    spoil();
    Executor here = Runnable::run;
    callClient(connection(), "abort", new Class<?>[] {Executor.class}, here);
    closeClient(connection());
    super.abort();
  }
}
