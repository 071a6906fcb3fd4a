package io.github.multipaxos.commit;

import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A PostgreSQL server of its own, on a loopback port. It never syncs, as only processes die. */
final class Postgres implements Database {

  private final Site site = newSite();
  private final PostgresProcess server;

  Postgres(Path programs) {
    try {
      server = PostgresProcess.startForTest(site, programs);
    } catch (IOException | InterruptedException | RuntimeException e) {
      site.close();
      throw new IllegalStateException("could not start PostgreSQL from " + programs, e);
    }
  }

  private static Site newSite() {
    try {
      return Site.in(Path.of(System.getProperty("java.io.tmpdir")));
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
    ProcessBuilder copy = new ProcessBuilder("cp", "-a", "data", "standby");
    site.launch("cp", copy.directory(server.directory().toFile())).awaitSuccess();
  }

  /** Replaces the server by that standby, which begins a new timeline. */
  void failOver() throws IOException {
    crash();
    Path data = server.directory().resolve("data");
    Databases.delete(data);
    Files.move(server.directory().resolve("standby"), data);
    // A hot standby would accept read-only connections before its promotion, and so end start().
    Files.writeString(
        data.resolve("postgresql.auto.conf"), "restore_command = 'false'\nhot_standby = off\n");
    Files.createFile(data.resolve("recovery.signal"));
    start();
  }

  @Override
  public void close() {
    site.close();
  }
}
