package io.github.multipaxos.commit;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.PostgresProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A PostgreSQL server of its own, on a loopback port. It never syncs, as only processes die. */
final class Postgres implements Database {

  private final Path directory = newDirectory();
  private final PostgresProcess server;
  private final Thread atExit = new Thread(this::remove);

  Postgres(Path programs) {
    server = new PostgresProcess(programs, directory, "--shared_buffers=16MB", "--fsync=off");
    Runtime.getRuntime().addShutdownHook(atExit);
    try {
      server.initialize("test", "unused", "trust");
      start();
    } catch (IOException | RuntimeException e) {
      close();
      throw new IllegalStateException("could not start PostgreSQL from " + programs, e);
    }
  }

  /** The server's user must be able to reach it, which a private java.io.tmpdir prevents. */
  private static Path newDirectory() {
    try {
      return PostgresProcess.isRoot()
          ? Files.createTempDirectory(Path.of("/tmp"), "database")
          : Databases.newDirectory();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String url() {
    return server.url() + "?user=test&sslmode=disable";
  }

  @Override
  public long prepared() {
    return number("SELECT count(*) FROM pg_prepared_xacts");
  }

  @Override
  public void crash() {
    try {
      server.stop();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void start() {
    try {
      server.start();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Copies the files of the idle server, as the state that a standby has reached. */
  void replicate() throws IOException {
    if (Child.start(new ProcessBuilder("cp", "-a", "data", "standby").directory(directory.toFile()))
            .awaitExit()
        != 0) {
      throw new IOException("could not copy " + directory);
    }
  }

  /** Replaces the server by that standby, which begins a new timeline. */
  void failOver() throws IOException {
    crash();
    Path data = directory.resolve("data");
    Databases.delete(data);
    Files.move(directory.resolve("standby"), data);
    // A hot standby would accept read-only connections before its promotion, and so end start().
    Files.writeString(
        data.resolve("postgresql.auto.conf"), "restore_command = 'false'\nhot_standby = off\n");
    Files.createFile(data.resolve("recovery.signal"));
    start();
  }

  private void remove() {
    try {
      crash();
    } finally {
      Databases.delete(directory);
    }
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    remove();
  }
}
