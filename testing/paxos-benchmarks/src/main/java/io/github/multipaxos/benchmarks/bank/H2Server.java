package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** An H2 server in a JVM of its own, which listens on the loopback interface only. */
final class H2Server {

  private H2Server() {}

  /** Starts a server with one database. */
  static Database start(Site site, String name, String table)
      throws IOException, InterruptedException, FailedRunException {
    int port = Loopback.freePort();
    // By default H2 writes a commit up to half a second later, and a killed server forgets it.
    String settings = ";WRITE_DELAY=0;USER=bank;PASSWORD=" + UUID.randomUUID();
    Line serve = Line.of("h2").with("name", name).with("port", port).with("settings", settings);
    Jvm server = new Jvm(site, "h2-" + name, List.of(serve));
    server.start();
    String url = "jdbc:h2:tcp://127.0.0.1:" + port + "/" + name + settings;
    return new Database(name, url, table, server);
  }

  /** Runs in the server. Creates the database itself, so that no client needs that right. */
  static void serve(Path directory, Line request) throws SQLException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    String file = directory.resolve(request.text("name")).toString();
    DriverManager.getConnection("jdbc:h2:" + file + ";DB_CLOSE_DELAY=-1" + request.text("settings"))
        .close();
    org.h2.tools.Server.createTcpServer(
            "-tcpPort", request.text("port"), "-baseDir", directory.toString())
        .start();
  }
}
