package io.github.multipaxos.commit;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A PostgreSQL server of its own, on a loopback port. It never syncs, as only processes die. */
final class Postgres implements Database {

  /** PostgreSQL refuses to run as root. */
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private static final String USER = "nobody";

  private final Path programs;
  private final Path directory = newDirectory();
  private final Path data = directory.resolve("data");
  private final int port = Loopback.freePort();
  private final Thread atExit = new Thread(this::remove);

  Postgres(Path programs) {
    this.programs = programs;
    Runtime.getRuntime().addShutdownHook(atExit);
    try {
      run(
          "initdb",
          "-D",
          data.toString(),
          "-U",
          "test",
          "-A",
          "trust",
          "-E",
          "UTF8",
          "--no-locale",
          "--no-sync");
      Files.writeString(
          data.resolve("postgresql.auto.conf"),
          """
          listen_addresses = '127.0.0.1'
          port = %d
          unix_socket_directories = ''
          max_prepared_transactions = 100
          shared_buffers = 16MB
          dynamic_shared_memory_type = mmap
          fsync = off
          """
              .formatted(port));
      start();
    } catch (IOException | RuntimeException e) {
      close();
      throw new IllegalStateException("could not start PostgreSQL from " + programs, e);
    }
  }

  /** Returns the directory of initdb and pg_ctl. */
  static Optional<Path> programs() {
    File[] versions = new File("/usr/lib/postgresql").listFiles();
    return Stream.concat(
            Stream.of(versions == null ? new File[0] : versions)
                .sorted(Comparator.reverseOrder())
                .map(it -> it.toPath().resolve("bin")),
            Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(Path::of))
        .filter(
            it ->
                Stream.of("initdb", "pg_ctl", "postgres")
                    .allMatch(name -> Files.isExecutable(it.resolve(name))))
        .findFirst();
  }

  /** The server's user must be able to reach it, which a private java.io.tmpdir prevents. */
  private static Path newDirectory() {
    if (!IS_ROOT) {
      return Databases.newDirectory();
    }
    try {
      Path directory = Files.createTempDirectory(Path.of("/tmp"), "database");
      return Files.setOwner(
          directory,
          directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void run(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=65534", "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    try {
      Path output = directory.resolve("output");
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (process.onExit().join().exitValue() != 0) {
        Path log = directory.resolve("log");
        throw new IllegalStateException(
            command
                + " failed:\n"
                + Files.readString(output)
                + (Files.exists(log) ? Files.readString(log) : ""));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String url() {
    return url("postgres");
  }

  String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=test&sslmode=disable";
  }

  /** Returns the postmaster, whose children serve the connections. */
  @Override
  public OptionalLong pid() {
    try {
      return OptionalLong.of(
          Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public long prepared() {
    return number("SELECT count(*) FROM pg_prepared_xacts");
  }

  @Override
  public void crash() {
    run("pg_ctl", "stop", "-D", data.toString(), "-m", "immediate", "-w");
  }

  @Override
  public void start() {
    run("pg_ctl", "start", "-D", data.toString(), "-l", directory.resolve("log").toString(), "-w");
  }

  private void remove() {
    try {
      if (Files.exists(data.resolve("postmaster.pid"))) {
        crash();
      }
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
