package io.github.multipaxos.commit;

import com.mysql.cj.jdbc.MysqlXADataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.xa.PGXADataSource;

/** A database server that a test has started, with one database in it. */
interface Database extends AutoCloseable {

  /** Returns a JDBC URL with all that is needed to log in, also for another process. */
  String url();

  /** Stops the server without letting it finish anything. */
  void crash();

  /** Starts it again, on the same port. */
  void start();

  @Override
  void close();

  static XADataSource source(String url) {
    if (url.startsWith("jdbc:postgresql:")) {
      PGXADataSource source = new PGXADataSource();
      source.setUrl(url);
      return source;
    } else if (url.startsWith("jdbc:mysql:")) {
      MysqlXADataSource source = new MysqlXADataSource();
      source.setUrl(url);
      return source;
    } else if (url.startsWith("jdbc:mariadb:")) {
      try {
        return new MariaDbDataSource(url);
      } catch (SQLException e) {
        throw new IllegalArgumentException(url, e);
      }
    }
    JdbcDataSource source = new JdbcDataSource();
    source.setURL(url);
    return source;
  }

  default XADataSource source() {
    return source(url());
  }

  default Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }

  default void execute(String sql) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  /** Returns the number that a query selects. */
  default long number(String sql) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  /** Returns the number of prepared branches. */
  long prepared();
}
