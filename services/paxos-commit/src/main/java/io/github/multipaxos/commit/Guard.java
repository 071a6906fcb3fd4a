package io.github.multipaxos.commit;

import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the database's transaction of a branch has ended while the application was at work.
 * It asks the database only around a statement that could do that, and if the application has the
 * driver's own objects.
 */
final class Guard {

  /**
   * The connection has broken (also 25S03 of MariaDB's driver, 57P0 of PostgreSQL and 90… of H2),
   * or the database has rolled back. A driver that goes on does so in another transaction.
   */
  private static final Pattern FATAL =
      Pattern.compile("(08|40|XA1).*|25S03|57P0.|90067|90098|90121");

  private final JdbcLink link;
  private volatile String transactionId = "";
  private volatile boolean isExposed;
  private volatile boolean isNameless; // it had failed before it was first asked for its id
  private volatile @Nullable SQLException loss;
  private volatile Verdict.@Nullable State damage;

  /** A statement that may commit, from when it is sent until the database has told its effect. */
  private volatile String unsettled = "";

  Guard(JdbcLink link) {
    this.link = link;
  }

  /** Returns why the branch is gone. */
  @Nullable SQLException loss() {
    return loss;
  }

  /** Returns what became of the work, if the branch is gone and it was not simply rolled back. */
  Optional<Verdict.State> damage() {
    boolean isSettled = unsettled.isEmpty(); // read first, because it is cleared last
    Verdict.State known = damage;
    return Optional.ofNullable(known != null || isSettled ? known : Verdict.State.HEURISTIC_HAZARD);
  }

  /** The application gets an object by which it can end the transaction unseen. */
  void expose() throws SQLException {
    isExposed = true;
    if (transactionId.isEmpty()) {
      compare("");
    }
  }

  /** Returns whether the statement must be watched, or throws if the branch is gone. */
  boolean before(String sql) throws SQLException {
    checkDriver("");
    boolean isWatched = link.mayEnd(sql);
    if (isWatched && transactionId.isEmpty()) {
      compare("");
    }
    throwIfLost();
    if (isWatched && unsettled.isEmpty() && mayCommit(sql)) {
      unsettled = sql;
    }
    return isWatched;
  }

  private boolean mayCommit(String sql) {
    return !SqlText.isRollback(sql)
        && !(transactionId.isEmpty() && SqlText.isSingle(sql))
        && SqlText.statements(sql).anyMatch(it -> link.mayEnd(it) && !SqlText.isHarmless(it));
  }

  /** Follows a statement, also one that has failed. */
  void after(String sql, boolean isWatched) {
    try {
      checkDriver(sql);
      SQLException known = loss;
      if (known != null) {
        if (XaErrors.isRolledBack(known) && SqlText.isSingle(unsettled) && SqlText.hasEnd(sql)) {
          unsettled = ""; // the database has refused the commit
        }
      } else if (isWatched && SqlText.isRollback(sql)) {
        lose(sql); // also with AND CHAIN, and in a transaction that could not tell its id
      } else if (isWatched && SqlText.isRollbackToSavepoint(sql) && SqlText.isSingle(sql)) {
        onRollbackToSavepoint();
      } else if (isWatched || (isExposed && transactionId.isEmpty())) {
        compare(sql);
      }
    } catch (SQLException e) {
      fail(e);
    }
  }

  /** H2 has no id while there is no change. */
  void onRollbackToSavepoint() throws SQLException {
    isNameless = false;
    if (!transactionId.isEmpty() && "".equals(link.transactionId())) {
      transactionId = "";
    }
  }

  void onFailure(SQLException failure) {
    if (FATAL.matcher(String.valueOf(failure.getSQLState())).matches()
        && !link.maySurvive(failure)) {
      fail(failure);
    }
  }

  /** Throws if the branch is gone. The application has finished. */
  void check() throws SQLException {
    checkDriver("");
    if (loss == null && isExposed) {
      compare("");
    }
    throwIfLost();
  }

  private void throwIfLost() throws SQLException {
    SQLException known = loss;
    if (known != null) {
      throw known;
    }
  }

  private void checkDriver(String sql) throws SQLException {
    if (loss != null) {
      return;
    } else if (link.hasReconnected()) {
      fail(new SQLException("the connection has broken, and the driver has reconnected", "08006"));
    } else if (link.hasEnded()) {
      lose(sql);
    }
  }

  private void compare(String sql) throws SQLException {
    String now;
    try {
      now = link.transactionId();
    } catch (SQLException e) {
      onFailure(e);
      throw e;
    }
    if (now == null) {
      isNameless = transactionId.isEmpty();
    } else if (transactionId.isEmpty() && (!isNameless || SqlText.isRollbackToSavepoint(sql))) {
      transactionId = now;
    } else if (!now.equals(transactionId)) {
      lose(sql);
    }
    if (now != null || SqlText.isSingle(unsettled)) { // of several, a later one may have failed
      unsettled = "";
    }
  }

  /** Notes an end by a statement, or by the driver's own objects if {@code sql} is empty. */
  private void lose(String sql) {
    Fate fate = Fate.UNRECORDED;
    try {
      if (!transactionId.isEmpty()) {
        fate = link.fateOfOwn(transactionId);
      }
    } catch (SQLException e) {
      Threads.LOG.debug("could not ask how a transaction has ended", e);
    }
    // What follows a rollback in the same text runs in autocommit.
    boolean isRolledBack =
        fate == Fate.ROLLED_BACK
            ? SqlText.isSingle(sql)
            : SqlText.isRollback(sql) || (transactionId.isEmpty() && SqlText.isSingle(sql));
    if (fate == Fate.COMMITTED) {
      damage = Verdict.State.HEURISTIC_COMMIT;
    } else if (!isRolledBack && (isExposed || !sql.isEmpty())) {
      damage = Verdict.State.HEURISTIC_HAZARD;
    } else if (fate == Fate.ROLLED_BACK && SqlText.isSingle(unsettled)) {
      unsettled = "";
    }
    fail(
        new SQLException(
            (sql.isEmpty() ? "a call of the driver" : "a statement")
                + " has ended the database's transaction; leave that to the Transaction",
            "2D000"));
  }

  private void fail(SQLException why) {
    link.spoil();
    if (loss == null) {
      loss = why;
    }
  }
}
