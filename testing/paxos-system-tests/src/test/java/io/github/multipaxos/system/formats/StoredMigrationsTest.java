package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.system.compatibility.FrozenPrograms;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses the directories and the backup that commit a7acbd5f wrote in the middle of a migration, with
 * what the levels 12 and 13 store. The frozen {@code StoredShop} throws if a check of it fails.
 */
class StoredMigrationsTest {

  private static URLClassLoader loader;

  @TempDir private Path directory;

  @BeforeAll
  static void compile(@TempDir Path classes) throws IOException {
    String classPath = System.getProperty("java.class.path");
    loader = FrozenPrograms.compile(classPath, classes, "writers/shop/StoredShop").onThisRelease();
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @BeforeEach
  void unpack() throws IOException {
    Sample.at("a7acbd5f/directories/migrations.zip").unpackInto(directory);
  }

  @Test
  void opensTheClusterWithItsKeysAndFinishesItsMigration() throws Exception {
    run("continueCluster");
  }

  @Test
  @Tag("full")
  void restoresTheBackupAndDeploysAReleaseWithoutTheMigrations() throws Exception {
    String to = "--to=" + directory.resolve("restored-1");

    assertThat(
            Commands.paxos()
                .execute("restore", backup(), "--group=main", "--host=1", to, "--cluster=restored"))
        .isZero();

    run("continueRestored");
  }

  @Test
  void exportsTheSameRowsWithoutThoseOfTheHiddenTables() throws IOException {
    Path export = directory.resolve("again.jsonl");

    assertThat(Commands.paxos().execute("export", backup(), "--to=" + export)).isZero();

    assertThat(rows(export))
        .isNotEmpty()
        .isEqualTo(
            rows(directory.resolve("export.jsonl")).stream()
                .filter(it -> !it.startsWith("{\"table\":\"paxos:"))
                .toList());
  }

  private static List<String> rows(Path export) throws IOException {
    return Files.readAllLines(export).stream().filter(it -> it.startsWith("{\"table\":")).toList();
  }

  private String backup() {
    return directory.resolve("shop.backup").toString();
  }

  private void run(String method) throws ReflectiveOperationException {
    loader.loadClass("StoredShop").getMethod(method, Path.class).invoke(null, directory);
  }
}
