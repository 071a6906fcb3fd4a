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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses the directories and the backup that commit 8ac17231 wrote with idempotency keys, an index
 * and tables on disk. The checks are in the frozen {@code StoredBank}, which throws if one fails.
 */
class StoredKeysTest {

  private static URLClassLoader loader;

  @TempDir private Path directory;

  @BeforeAll
  static void compile(@TempDir Path classes) throws IOException {
    String classPath = System.getProperty("java.class.path");
    loader = FrozenPrograms.compile(classPath, classes, "writers/keys/StoredBank").onThisRelease();
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @BeforeEach
  void unpack() throws IOException {
    Sample.at("8ac17231/directories/keys.zip").unpackInto(directory);
  }

  @Test
  void opensTheClusterWithItsRowsAndTheFirstOutcomeOfEachKey() throws Exception {
    run("continueCluster");
  }

  @Test
  @Tag("full")
  void restoresTheBackupWithItsRowsAndTheFirstOutcomeOfEachKey() throws Exception {
    String backup = directory.resolve("bank.backup").toString();
    String to = "--to=" + directory.resolve("restored");

    assertThat(
            Commands.paxos()
                .execute("restore", backup, "--group=main", "--host=1", to, "--cluster=bank-2"))
        .isZero();

    run("continueRestored");
  }

  private void run(String method) throws ReflectiveOperationException {
    loader.loadClass("StoredBank").getMethod(method, Path.class).invoke(null, directory);
  }
}
