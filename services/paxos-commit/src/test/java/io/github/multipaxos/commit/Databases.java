package io.github.multipaxos.commit;

import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Two database servers: PostgreSQL if it is installed, and otherwise H2. */
record Databases(Database first, Database second) implements AutoCloseable {

  /** Starts both. {@code -Dcommit.database=h2} chooses H2 where there is PostgreSQL. */
  static Databases start() {
    Optional<Path> programs = PostgresProcess.programs();
    if (programs.isEmpty() || "h2".equals(System.getProperty("commit.database"))) {
      System.out.println(
          "These tests run on H2, not on PostgreSQL. For that, install it: initdb must be in"
              + " /usr/lib/postgresql/*/bin or in the PATH.");
      return of(H2::new);
    }
    return of(() -> new Postgres(programs.get()));
  }

  static Databases of(Supplier<Database> server) {
    CompletableFuture<Database> second = CompletableFuture.supplyAsync(server);
    Database first;
    try {
      first = server.get();
    } catch (RuntimeException e) {
      second.thenAccept(Database::close).exceptionally(also -> null).join();
      throw e;
    }
    try {
      return new Databases(first, second.join());
    } catch (RuntimeException e) {
      first.close();
      throw e;
    }
  }

  boolean arePostgres() {
    return first instanceof Postgres;
  }

  static Path newDirectory() {
    try {
      return Files.createTempDirectory("database");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void delete(Path directory) {
    try {
      TemporaryDirectory.remove(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      first.close();
    } finally {
      second.close();
    }
  }
}
