package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.system.compatibility.FrozenPrograms;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses the directories and the backup that a fleet of commit 414d053a wrote with a {@code
 * TableMachine}. The checks are in the frozen {@code StoredBank}, which throws if one fails.
 */
class StoredTablesTest {

  private static URLClassLoader loader;

  @TempDir private Path directory;

  @BeforeAll
  static void compile(@TempDir Path classes) throws IOException {
    String classPath = System.getProperty("java.class.path");
    loader = FrozenPrograms.compile(classPath, classes, "writers/holds/StoredBank").onThisRelease();
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @BeforeEach
  void unpack() throws IOException {
    Sample.at("414d053a/directories/fleet.zip").unpackInto(directory);
  }

  @Test
  void opensTheFleetWholeAndContinues() throws Exception {
    run("continueFleet");
  }

  @Test
  void restoresTheBackupAndContinues() throws Exception {
    String backup = directory.resolve("backup").toString();
    String to = "--to=" + directory.resolve("restored");

    assertThat(
            Commands.paxos()
                .execute("restore", backup, "--all", "--host=1", to, "--cluster=bank-2"))
        .isZero();

    run("continueRestored");
  }

  @Test
  void replaysTheLogAndTheBackupInATestCluster() throws Exception {
    run("replay");
  }

  private void run(String method) throws ReflectiveOperationException {
    loader.loadClass("StoredBank").getMethod(method, Path.class).invoke(null, directory);
  }
}
