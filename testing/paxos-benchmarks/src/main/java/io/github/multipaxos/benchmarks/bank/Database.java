package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.xa.PGXADataSource;

/** One of the two databases of a {@link Bank}, with a table of accounts that only this run uses. */
public final class Database {

  static final String POSTGRES = "jdbc:postgresql:";
  static final long OPENING_BALANCE = 1_000_000;

  private static final Set<String> LOCKED = Set.of("55P03", "HYT00"); // PostgreSQL's, H2's
  private static final int DROP_ATTEMPTS = 5;

  /** pgjdbc logs a malformed URL with its password. Loggers are held weakly, hence the field. */
  private static final Logger DRIVER_LOG = Logger.getLogger("org.postgresql");

  static {
    DRIVER_LOG.setLevel(Level.OFF);
  }

  private final String name;
  private final String url;
  private final String table;
  private final @Nullable Server server;
  private @Nullable Connection connection;

  Database(String name, String url, String table, @Nullable Server server) {
    this.name = name;
    this.url = url;
    this.table = table;
    this.server = server;
  }

  /** Returns whether the driver understands a URL of PostgreSQL, and no password is in its host. */
  static boolean isPostgresUrl(String url) {
    try {
      DriverManager.getDriver(url);
    } catch (SQLException e) {
      return false;
    }
    return url.startsWith(POSTGRES)
        && url.split("\\?", 2)[0].chars().noneMatch(c -> "@=;&".indexOf(c) >= 0);
  }

  static XADataSource dataSource(String url) {
    if (url.startsWith(POSTGRES)) {
      PGXADataSource source = new PGXADataSource();
      source.setUrl(url);
      return source;
    }
    JdbcDataSource source = new JdbcDataSource();
    String[] parts = url.split(";USER=|;PASSWORD=", 3); // it takes neither from a URL
    source.setURL(parts[0]);
    source.setUser(parts[1]);
    source.setPassword(parts[2]);
    return source;
  }

  String url() {
    return url;
  }

  String table() {
    return table;
  }

  /** Returns the server, which the bank must have started itself. */
  public Server server() {
    return Objects.requireNonNull(server, "the server belongs to somebody else");
  }

  private Connection connect() throws SQLException {
    Properties defaults = new Properties();
    if (url.startsWith(POSTGRES)) {
      defaults.setProperty("loginTimeout", "30");
      defaults.setProperty("socketTimeout", "60");
    }
    return DriverManager.getConnection(url, defaults);
  }

  private synchronized List<String> query(String sql) throws SQLException {
    if (connection == null || !connection.isValid(0)) {
      connection = connect();
    }
    return run(connection, sql);
  }

  private static List<String> run(Connection on, String sql) throws SQLException {
    List<String> column = new ArrayList<>();
    try (Statement statement = on.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          column.add(rows.getString(1));
        }
      }
    }
    return column;
  }

  /** Checks that the database answers and can prepare enough transactions. */
  void check(int prepared) throws FailedRunException {
    try {
      query("SELECT 1");
      if (url.startsWith(POSTGRES)) {
        int most = Integer.parseInt(query("SHOW max_prepared_transactions").get(0));
        if (most < prepared) {
          throw new FailedRunException(
              String.format(
                  Locale.ROOT,
                  "%s has max_prepared_transactions = %d, and this run needs %d; run ALTER SYSTEM"
                      + " SET max_prepared_transactions = 100 and restart the server",
                  this,
                  most,
                  prepared));
        }
      }
    } catch (SQLException e) {
      throw new FailedRunException(
          "cannot connect to " + this + "; check its URL, user and password: " + e.getMessage());
    }
  }

  Database createTable(int accounts) throws IOException {
    try {
      query(
          "CREATE TABLE "
              + table
              + " (id INT PRIMARY KEY, balance BIGINT NOT NULL); INSERT INTO "
              + table
              + " VALUES "
              + IntStream.range(0, accounts)
                  .mapToObj(id -> "(" + id + ", " + OPENING_BALANCE + ")")
                  .collect(Collectors.joining(", ")));
      return this;
    } catch (SQLException e) {
      throw new IOException(
          "cannot create a table in " + this + "; use a user who may: " + e.getMessage(), e);
    }
  }

  /**
   * Removes the table from somebody else's server. An interrupted run leaves prepared transactions
   * that would block that; they are told from all others by having changed a row of the table.
   */
  synchronized void dropTable() throws IOException {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      // The server was killed or restarted, which has closed it too.
    }
    for (int attempt = 1; server == null; attempt++) {
      try (Connection own = connect()) {
        run(own, "SET lock_timeout = '2s'");
        for (String id :
            run(
                own,
                "SELECT quote_literal(gid) FROM pg_prepared_xacts WHERE transaction IN (SELECT xmax FROM "
                    + table
                    + ")")) {
          run(own, "ROLLBACK PREPARED " + id);
        }
        run(own, "DROP TABLE " + table);
        return;
      } catch (SQLException e) {
        if (attempt == DROP_ATTEMPTS || !LOCKED.contains(String.valueOf(e.getSQLState()))) {
          throw new IOException(
              "the table "
                  + table
                  + " remains in "
                  + this
                  + "; roll back its transactions in pg_prepared_xacts, and drop it: "
                  + e.getMessage(),
              e);
        }
      }
    }
  }

  /** Returns whether another transaction has locked the row of an account. */
  public boolean isLocked(int account) throws SQLException {
    try {
      query("SELECT id FROM " + table + " WHERE id = " + account + " FOR UPDATE NOWAIT");
      return false;
    } catch (SQLException e) {
      if (LOCKED.contains(String.valueOf(e.getSQLState()))) {
        return true;
      }
      throw e;
    }
  }

  /** Returns what an account has gained since it was opened. */
  public long gain(int account) throws SQLException {
    return Long.parseLong(query("SELECT balance FROM " + table + " WHERE id = " + account).get(0))
        - OPENING_BALANCE;
  }

  long sum() throws SQLException {
    return Long.parseLong(query("SELECT SUM(balance) FROM " + table).get(0));
  }

  /** Returns the ids of all prepared transactions of the server. */
  public List<String> prepared() throws SQLException {
    return query(
        url.startsWith(POSTGRES)
            ? "SELECT gid FROM pg_prepared_xacts"
            : "SELECT transaction_name FROM information_schema.in_doubt");
  }

  /** Returns the product and its version. */
  String product() throws SQLException {
    return url.startsWith(POSTGRES)
        ? "PostgreSQL " + query("SHOW server_version").get(0).split(" ", 2)[0]
        : "H2 " + query("SELECT H2VERSION()").get(0);
  }

  /** Names the database, without the part of its URL that may have a password. */
  @Override
  public String toString() {
    return "the " + name + " database (" + url.split("[?;]", 2)[0] + ")";
  }
}
