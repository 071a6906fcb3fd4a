package io.github.multipaxos.commit;

import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.h2.tools.Server;

/** An H2 server in this process, on a loopback port, with a database in files. */
final class H2 implements Database {

  static {
    System.setProperty("h2.bindAddress", "127.0.0.1");
  }

  private final Path directory = Databases.newDirectory();
  private final int port = Loopback.freePort();
  private Server server;
  private Connection keepsOpen;

  H2() {
    start();
  }

  @Override
  public String url() {
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/test;LOCK_TIMEOUT=60000;WRITE_DELAY=0";
  }

  @Override
  public long prepared() {
    return number("SELECT count(*) FROM information_schema.in_doubt");
  }

  @Override
  public void start() {
    try {
      server =
          Server.createTcpServer(
                  "-tcpPort",
                  String.valueOf(port),
                  "-tcpDaemon",
                  "-ifNotExists",
                  "-baseDir",
                  directory.toString())
              .start();
      keepsOpen = DriverManager.getConnection(url() + ";TRACE_LEVEL_FILE=0");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void crash() {
    try (Connection last = keepsOpen;
        Statement statement = last.createStatement()) {
      statement.execute("SHUTDOWN IMMEDIATELY");
    } catch (SQLException e) {
      // The shutdown ends this connection too.
    }
    server.stop();
  }

  @Override
  public void close() {
    crash();
    Databases.delete(directory);
  }
}
