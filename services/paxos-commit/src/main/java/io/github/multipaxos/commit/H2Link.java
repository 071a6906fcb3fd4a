package io.github.multipaxos.commit;

import java.lang.reflect.InvocationTargetException;
import java.sql.SQLException;
import java.sql.Statement;
import javax.transaction.xa.XAException;

/** A connection to H2, which lets any statement end a branch, and commits before DDL. */
final class H2Link extends JdbcLink {

  private static final String IS_ADMIN =
      "SELECT IS_ADMIN FROM INFORMATION_SCHEMA.USERS WHERE USER_NAME = CURRENT_USER";

  /** H2 lists the value in effect beside a stored one, which 2.3 ignores when it opens the file. */
  private static final String WRITE_DELAY =
      "SELECT SETTING_VALUE FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'WRITE_DELAY'"
          + " AND SETTING_VALUE <> '0' AND DATABASE_PATH() IS NOT NULL";

  private final int queryTimeout;
  private volatile boolean isAborted;

  H2Link(Opened opened) throws SQLException {
    super(opened, describe(opened.connection()));
    if (connection().getMetaData().getDatabaseMajorVersion() > 1) {
      requireSafeSettings();
    }
    this.queryTimeout = queryTimeout();
  }

  private void requireSafeSettings() throws SQLException {
    if (!Boolean.parseBoolean(ask(connection(), IS_ADMIN))) {
      throw new SQLException(
          "H2 shows prepared branches only to administrators; connect as one", "28000");
    } else if (!ask(connection(), WRITE_DELAY).isEmpty()) {
      throw new SQLException(
          "H2 delays its writes, so a crash would lose commits; append ;WRITE_DELAY=0 to its URL",
          "55000");
    }
  }

  private int queryTimeout() throws SQLException {
    try (Statement statement = connection().createStatement()) {
      return statement.getQueryTimeout();
    }
  }

  /** The timeout that is set on one statement stays with the connection. */
  @Override
  public void release(boolean isSound) {
    boolean isAsBefore = false;
    try {
      isAsBefore = isSound && queryTimeout() == queryTimeout;
    } catch (SQLException e) {
      Threads.LOG.debug("could not read the query timeout", e);
    }
    super.release(isAsBefore);
  }

  @Override
  boolean hasEnded() throws SQLException {
    return !isAborted && (connection().isClosed() || connection().getAutoCommit());
  }

  @Override
  boolean mayEnd(String sql) {
    return !SqlText.isPlainWork(sql);
  }

  @Override
  String transactionId() throws SQLException {
    return ask(connection(), "SELECT TRANSACTION_ID()");
  }

  /** H2 does nothing, and reports success, unless a scan comes directly before. */
  @Override
  public void rollBackListed(BranchId branch) throws XAException {
    if (scan().contains(branch)) {
      xa().rollback(branch);
    }
  }

  @Override
  void close() {
    if (closeSession()) {
      super.close();
    }
  }

  /** The driver rolls back even a prepared branch when it closes; its session does not. */
  private boolean closeSession() {
    try {
      ((AutoCloseable) ofDriver(connection(), "getSession")).close();
      return true;
    } catch (InvocationTargetException | SQLException | RuntimeException e) {
      Threads.LOG.debug("could not close a session of H2", e);
      return false;
    } catch (Exception e) {
      Threads.LOG.warn("a connection to H2 stays open, because closing it may roll back", e);
      return false;
    }
  }

  @Override
  public void abort() {
    spoil();
    isAborted = true;
    closeSession(); // the driver's abort does nothing
  }
}
