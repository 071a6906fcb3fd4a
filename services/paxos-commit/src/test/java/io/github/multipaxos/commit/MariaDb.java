package io.github.multipaxos.commit;

import static io.github.multipaxos.commit.LockCluster.eventually;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.ProcessSuspension;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server of the installed MariaDB, on a loopback port. */
final class MariaDb implements Database {

  /** The shell ends the server when its stdin is closed, so the server never outlives this JVM. */
  private static final String SCRIPT =
      "trap '' HUP INT TERM; \"$@\" & read -r line; kill -KILL $! 2>/dev/null; wait";

  private final Path program;
  private final Path directory = Databases.newDirectory();
  private final int port = Loopback.freePort();
  private Child shell;

  MariaDb(Path program) {
    this.program = program;
    try {
      Files.createDirectories(directory.resolve("data/test"));
      start();
    } catch (IOException | RuntimeException e) {
      close();
      throw new IllegalStateException("could not start " + program, e);
    }
  }

  static Optional<Path> program() {
    String places = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
    return Stream.of(places.split(File.pathSeparator, -1))
        .map(it -> Path.of(it, "mariadbd").toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst();
  }

  @Override
  public String url() {
    return url("mariadb");
  }

  /** Returns the URL for a driver, such as {@code mysql} or {@code mariadb:sequential}. */
  String url(String scheme) {
    return "jdbc:" + scheme + "://127.0.0.1:" + port + "/test?user=test&sslMode=DISABLED";
  }

  @Override
  public long prepared() {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("XA RECOVER")) {
      long count = 0;
      while (rows.next()) {
        count++;
      }
      return count;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void start() {
    start(1);
  }

  /** Starts it without accounts, which spares the installation of the system's tables. */
  void start(int serverId) {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh"));
    command.addAll(
        List.of(
            program.toString(),
            "--no-defaults",
            "--datadir=" + directory.resolve("data"),
            "--tmpdir=" + directory,
            "--socket=socket",
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--server-id=" + serverId,
            "--skip-grant-tables",
            "--skip-name-resolve",
            "--character-set-server=utf8mb4",
            "--innodb-buffer-pool-size=16M",
            "--innodb-log-file-size=8M"));
    if (PostgresProcess.isRoot()) {
      command.add("--user=root");
    }
    try {
      shell =
          Child.start(
              new ProcessBuilder(command)
                  .redirectErrorStream(true)
                  .redirectOutput(directory.resolve("output").toFile()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    eventually().until(() -> shell.output().matches("(?s).*(ready for connections|Aborting).*"));
    if (shell.output().contains("Aborting")) {
      throw new IllegalStateException(shell.output());
    }
  }

  ProcessSuspension freeze() throws IOException {
    return ProcessSuspension.of(shell.process().children().findFirst().orElseThrow());
  }

  @Override
  public void crash() {
    try {
      if (shell != null) {
        shell.process().getOutputStream().close();
        shell.process().onExit().join();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    crash();
    Databases.delete(directory);
  }
}
