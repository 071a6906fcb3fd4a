package io.github.multipaxos.commit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.StringJoiner;

/**
 * How a transaction runs in each of its databases.
 *
 * @param isolation a level of {@link Connection}; {@code TRANSACTION_NONE} is the data source's
 */
record Mode(int isolation, boolean isReadOnly) {

  private static final Map<Integer, String> LEVELS =
      Map.of(
          Connection.TRANSACTION_READ_UNCOMMITTED, "READ UNCOMMITTED",
          Connection.TRANSACTION_READ_COMMITTED, "READ COMMITTED",
          Connection.TRANSACTION_REPEATABLE_READ, "REPEATABLE READ",
          Connection.TRANSACTION_SERIALIZABLE, "SERIALIZABLE");

  static final Mode USUAL = new Mode(Connection.TRANSACTION_NONE, false);

  Mode {
    if (isolation != Connection.TRANSACTION_NONE && !LEVELS.containsKey(isolation)) {
      throw new IllegalArgumentException(
          "isolation must be a constant TRANSACTION_… of java.sql.Connection, was " + isolation);
    }
  }

  boolean hasIsolation() {
    return isolation != Connection.TRANSACTION_NONE;
  }

  /** Sets it in SQL, which lasts for one transaction and so leaves nothing to reset. */
  void declare(Connection connection) throws SQLException {
    if (equals(USUAL)) {
      return;
    }
    StringJoiner sql = new StringJoiner(", ", "SET TRANSACTION ", "");
    if (hasIsolation()) {
      sql.add("ISOLATION LEVEL " + LEVELS.get(isolation));
    }
    if (isReadOnly) {
      sql.add("READ ONLY");
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql.toString());
    }
  }
}
